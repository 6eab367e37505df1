using Interview.Data.Hiring.People;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Determines who interviews, and whose scorecard is missing.</summary>
/// <remarks>Until an interviewer submits theirs, they see neither the other scorecards nor the decision.</remarks>
internal static class LiveInterviewPanels
{
    public static Task<bool> Includes(TeamContext context, Guid interview) =>
        context.Db.PanelMembers.AnyAsync(row => row.InterviewId == interview && row.MemberId == context.User);

    /// <summary>Queries the interviews whose link the member can see and whose screen they can control.</summary>
    public static IQueryable<LiveInterviewRow> QueryControlled(TeamContext context)
    {
        if (context.Role.Allows(TeamRight.Review))
        {
            return context.QueryInterviews();
        }

        return context.QueryInterviews().Where(
            row =>
                context.Db.PanelMembers.Any(member => member.InterviewId == row.Id && member.MemberId == context.User));
    }

    /// <summary>Queries the interviewers who haven't submitted, apart from those who have left the team.</summary>
    public static IQueryable<PanelMemberRow> QueryMissing(TeamContext context) => context.Db.PanelMembers
        .Where(row => context.Db.Members.Any(
            member => member.TeamId == context.TeamId && member.UserId == row.MemberId))
        .Where(row => !context.Db.Scorecards.Any(
            card => card.InterviewId == row.InterviewId && card.MemberId == row.MemberId));

    /// <summary>Queries the interviews for which <see cref="LiveInterview.IsFinished"/> is true.</summary>
    public static IQueryable<LiveInterviewRow> QueryFinished(TeamContext context)
    {
        var missing = QueryMissing(context);
        return context.QueryInterviews()
            .Where(row => row.CanceledAt == null && !missing.Any(member => member.InterviewId == row.Id))
            .Where(row => context.Db.Scorecards.Any(card => card.InterviewId == row.Id));
    }

    /// <summary>Lists all records of the people whom the member still has to score.</summary>
    /// <remarks>Code that shows a decision must hide it for these, so that it can't sway a scorecard.</remarks>
    public static Task<HashSet<Guid>> ListUnscoredCandidates(TeamContext context, CancellationToken cancel) =>
        ListCandidates(
            context,
            QueryMissing(context).Where(row => row.MemberId == context.User).Select(row => row.InterviewId),
            cancel);

    /// <summary>Lists the records of the people for whom any interviewer has yet to submit a scorecard.</summary>
    public static Task<HashSet<Guid>> ListAwaitingScorecard(TeamContext context, CancellationToken cancel) =>
        ListCandidates(context, QueryMissing(context).Select(row => row.InterviewId), cancel);

    public static async Task<bool> AreAllMembers(TeamContext context, List<Guid> ids)
    {
        var members = context.Db.Members.Where(row => row.TeamId == context.TeamId);
        return await members.CountAsync(row => ids.Contains(row.UserId)) == ids.Count;
    }

    /// <summary>Adds interviewers. The caller saves them.</summary>
    public static void Add(TeamContext context, Guid interview, IEnumerable<Guid> members) =>
        context.Db.PanelMembers.AddRange(members.Select(
            member => new PanelMemberRow { InterviewId = interview, MemberId = member, AddedAt = context.Now }));

    private static async Task<HashSet<Guid>> ListCandidates(
        TeamContext context, IQueryable<Guid> owed, CancellationToken cancel)
    {
        var candidates = await context.QueryInterviews()
            .Where(row => row.CanceledAt == null && owed.Contains(row.Id))
            .Select(row => row.CandidateId)
            .ToListAsync(cancel);
        if (candidates.Count == 0)
        {
            return [];
        }

        return [.. await CandidateIdentity.ListRecords(context, candidates)];
    }
}
