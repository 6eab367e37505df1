using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Changes a live interview after it was set up, and logs each change.</summary>
public sealed class LiveInterviewControls(TeamAuthorizer authorizer)
{
    /// <summary>Clears the candidate's screen, and tells them that the interview is over.</summary>
    public Task<Result<Done>> End(Guid user, Guid teamId, Guid interview, CancellationToken cancel = default) =>
        authorizer.Write(
            user, teamId, TeamRight.Read, context => Change(context, interview, row => End(context, row)), cancel);

    /// <summary>Cancels an interview for good. Submitted scorecards stay, and the others are no longer due.</summary>
    public Task<Result<Done>> Cancel(Guid user, Guid teamId, Guid interview, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Review, context => Change(context, interview, async row =>
        {
            var records = await CandidateIdentity.ListRecords(context, row.CandidateId);
            await DecisionEvents.PublishChanges(context, records, () =>
                Query(context, row)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(other => other.CanceledAt, context.Now)));
            await context.WriteAuditEntry(TeamAction.CanceledInterview, row.CandidateId);
            return new Done();
        }), cancel);

    /// <summary>Gives the candidate a new link. The old one stops working.</summary>
    public Task<Result<Done>> ReplaceLink(
        Guid user, Guid teamId, Guid interview, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Review, context => Change(context, interview, async row =>
        {
            var key = LinkKey.Generate();
            await Query(context, row).ExecuteUpdateAsync(rows => rows.SetProperty(other => other.Key, key));
            await context.WriteAuditEntry(TeamAction.ReplacedInterviewLink, row.CandidateId);
            return new Done();
        }), cancel);

    /// <summary>Sets the interviewers. Members who have submitted a scorecard always stay on the panel.</summary>
    public Task<Result<Done>> SetPanel(
        Guid user, Guid teamId, Guid interview, IReadOnlyList<Guid> panel, CancellationToken cancel = default) =>
        authorizer.Write(
            user,
            teamId,
            TeamRight.Review,
            context => Change(context, interview, row => SetPanel(context, row, [.. panel.Distinct()])),
            cancel);

    /// <summary>Runs a change if the member can control the interview, and it wasn't canceled.</summary>
    internal static async Task<Result<Done>> Change(
        TeamContext context, Guid interview, Func<LiveInterviewRow, Task<Result<Done>>> change)
    {
        await context.Lock();
        var found = await LiveInterviewPanels.QueryControlled(context).SingleOrDefaultAsync(row => row.Id == interview);
        if (found is null)
        {
            return new Refusal.NotFound();
        }

        if (found.CanceledAt is not null)
        {
            return new TeamRefusal.InterviewCanceled();
        }

        return await change(found);
    }

    internal static async Task<Result<Done>> End(TeamContext context, LiveInterviewRow interview)
    {
        if (interview.EndedAt is null)
        {
            await Query(context, interview)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.EndedAt, context.Now));
            await context.WriteAuditEntry(TeamAction.EndedInterview, interview.CandidateId);
        }

        return new Done();
    }

    internal static IQueryable<LiveInterviewRow> Query(TeamContext context, LiveInterviewRow interview) =>
        context.Db.LiveInterviews.Where(row => row.Id == interview.Id);

    private static async Task<Result<Done>> SetPanel(TeamContext context, LiveInterviewRow interview, List<Guid> chosen)
    {
        var submitters = await context.Db.Scorecards
            .Where(card => card.InterviewId == interview.Id)
            .Select(card => card.MemberId)
            .ToListAsync();
        var after = submitters.Union(chosen).ToList();
        if (after.Count == 0 || !await LiveInterviewPanels.AreAllMembers(context, chosen))
        {
            return new TeamRefusal.InvalidPanel();
        }

        var rows = context.Db.PanelMembers.Where(row => row.InterviewId == interview.Id);
        var before = await rows.Select(row => row.MemberId).ToListAsync();
        if (before.ToHashSet().SetEquals(after))
        {
            return new Done();
        }

        var added = after.Except(before).ToList();
        await rows.Where(row => !after.Contains(row.MemberId)).ExecuteDeleteAsync();
        LiveInterviewPanels.Add(context, interview.Id, added);

        // The log outlives accounts, so it has counts instead of addresses.
        var detail = $"{added.Count} added, {before.Except(after).Count()} removed";
        await context.WriteAuditEntry(TeamAction.ChangedPanel, interview.CandidateId, detail);
        return new Done();
    }
}
