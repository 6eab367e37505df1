using System.Text.Json;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Members;

/// <summary>Which assessments viewers see. New viewers see none until an owner gives them some.</summary>
public sealed class GivenAssessments
{
    /// <summary>An empty assessment list, as stored in a member's row.</summary>
    internal const string EmptyJson = "[]";

    private readonly TeamAuthorizer _authorizer;

    internal GivenAssessments(TeamAuthorizer authorizer)
    {
        _authorizer = authorizer;
    }

    /// <summary>Says what a viewer sees; false for any other member.</summary>
    /// <param name="user">Who says it.</param>
    /// <param name="organization">The organization.</param>
    /// <param name="member">The viewer.</param>
    /// <param name="assessments">Null for all, now and later, and for the team's questions, too.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<bool> Give(
        Guid user,
        Guid organization,
        Guid member,
        IReadOnlyList<Guid>? assessments,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Manage, async work =>
        {
            var own = work.Db.Members.Where(
                row => row.OrganizationId == organization && row.UserId == member && row.Role == TeamRole.Viewer);
            if (await own.SingleOrDefaultAsync() is not { } viewer)
            {
                return false;
            }

            var titles = await work.QueryAssessments().ToDictionaryAsync(row => row.Id, row => row.Terms.Title);
            var given = assessments?.Where(titles.ContainsKey).Distinct().Order().ToList();
            var json = given is null ? null : JsonSerializer.Serialize(given);
            await own.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Assessments, json));
            return json == viewer.Assessments || await work.WriteAuditEntry(
                TeamAct.GaveAssessments,
                member,
                new AuditDetails
                {
                    Before = DescribeAssessments(GetVisibleIds(viewer)),
                    After = DescribeAssessments(given),
                });

            string DescribeAssessments(IReadOnlyList<Guid>? ids) =>
                ids is null ? "All" : ids.Count == 0 ? "None" : string.Join(", ", ids.Select(id => titles[id]));
        }, cancel);

    /// <summary>
    /// The only assessments a member can see. Null means all, as it does for other roles and API keys.
    /// </summary>
    internal static IReadOnlyList<Guid>? GetVisibleIds(MemberRow? member) =>
        member is { Role: TeamRole.Viewer, Assessments: { } json }
            ? JsonSerializer.Deserialize<List<Guid>>(json)
            : null;
}
