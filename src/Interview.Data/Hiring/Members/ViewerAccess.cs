using System.Text.Json;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Members;

/// <summary>Controls which assessments viewers can see. New viewers see none until an owner grants access.</summary>
public sealed class ViewerAccess(TeamAuthorizer authorizer)
{
    /// <summary>An empty assessment list, as stored in a member's row.</summary>
    internal const string EmptyJson = "[]";

    /// <summary>Sets the assessments that a viewer can see.</summary>
    /// <param name="member">The viewer.</param>
    /// <param name="assessments">
    /// The assessment IDs, or null for all current and future assessments plus the team's questions.
    /// </param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> SetAssessments(
        Guid user,
        Guid teamId,
        Guid member,
        IReadOnlyList<Guid>? assessments,
        CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Manage, async context =>
        {
            var viewerQuery = context.Db.Members.Where(
                row => row.TeamId == teamId && row.UserId == member && row.Role == TeamRole.Viewer);
            var viewer = await viewerQuery.SingleOrDefaultAsync();
            if (viewer is null)
            {
                return new Refusal.NotFound();
            }

            var titles = await context.QueryAssessments().ToDictionaryAsync(row => row.Id, row => row.Terms.Title);
            var granted = assessments?.Where(titles.ContainsKey).Distinct().Order().ToList();
            var json = granted is null ? null : JsonSerializer.Serialize(granted);
            await viewerQuery.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Assessments, json));
            if (json == viewer.Assessments)
            {
                return new Done();
            }

            await context.WriteAuditEntry(
                TeamAction.GaveAssessments,
                member,
                new AuditDetails
                {
                    Before = DescribeAssessments(GetVisibleIds(viewer)),
                    After = DescribeAssessments(granted),
                });
            return new Done();

            string DescribeAssessments(IReadOnlyList<Guid>? ids) => ids switch
            {
                null => "All",
                [] => "None",
                _ => string.Join(", ", ids.Select(id => titles[id])),
            };
        }, cancel);

    /// <summary>
    /// Returns the only assessments a member can see. Null means all, as it does for other roles and API keys.
    /// </summary>
    internal static IReadOnlyList<Guid>? GetVisibleIds(MemberRow? member)
    {
        if (member?.Role != TeamRole.Viewer || member.Assessments is null)
        {
            return null;
        }

        return JsonSerializer.Deserialize<List<Guid>>(member.Assessments);
    }
}
