using Interview.Data.Hiring.People;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Determines who interviews, and whose scorecard is missing.</summary>
/// <remarks>Until an interviewer submits theirs, they see neither the other scorecards nor the decision.</remarks>
internal static class LiveInterviewPanels
{
    public static Task<bool> Includes(TeamContext work, Guid interview) =>
        work.Db.PanelMembers.AnyAsync(row => row.InterviewId == interview && row.MemberId == work.User);

    /// <summary>Queries the interviews whose link the member can see and whose screen they can control.</summary>
    public static IQueryable<LiveInterviewRow> QueryControlled(TeamContext work)
    {
        if (work.Role.Allows(TeamRight.Review))
        {
            return work.QueryInterviews();
        }

        return work.QueryInterviews().Where(
            row => work.Db.PanelMembers.Any(member => member.InterviewId == row.Id && member.MemberId == work.User));
    }

    /// <summary>Queries the interviewers who haven't submitted, apart from those who have left the team.</summary>
    public static IQueryable<PanelMemberRow> QueryMissing(TeamContext work) => work.Db.PanelMembers
        .Where(row => work.Db.Members.Any(
            member => member.TeamId == work.TeamId && member.UserId == row.MemberId))
        .Where(row => !work.Db.Scorecards.Any(
            card => card.InterviewId == row.InterviewId && card.MemberId == row.MemberId && card.Content != null));

    /// <summary>Queries the interviews for which <see cref="LiveInterview.IsFinished"/> is true.</summary>
    public static IQueryable<LiveInterviewRow> QueryFinished(TeamContext work)
    {
        var missing = QueryMissing(work);
        return work.QueryInterviews()
            .Where(row => row.CanceledAt == null && !missing.Any(member => member.InterviewId == row.Id))
            .Where(row => work.Db.Scorecards.Any(card => card.InterviewId == row.Id && card.Content != null));
    }

    /// <summary>Lists all records of the people whom the member still has to score.</summary>
    /// <remarks>Code that shows a decision must hide it for these, so that it can't sway a scorecard.</remarks>
    public static Task<HashSet<Guid>> ListUnscoredCandidates(TeamContext work, CancellationToken cancel) =>
        ListCandidates(
            work, QueryMissing(work).Where(row => row.MemberId == work.User).Select(row => row.InterviewId), cancel);

    /// <summary>Lists the records of the people for whom any interviewer has yet to submit a scorecard.</summary>
    public static Task<HashSet<Guid>> ListAwaitingScorecard(TeamContext work, CancellationToken cancel) =>
        ListCandidates(work, QueryMissing(work).Select(row => row.InterviewId), cancel);

    public static async Task<bool> AreAllMembers(TeamContext work, List<Guid> ids)
    {
        var members = work.Db.Members.Where(row => row.TeamId == work.TeamId);
        return await members.CountAsync(row => ids.Contains(row.UserId)) == ids.Count;
    }

    /// <summary>Adds interviewers. The caller saves them.</summary>
    public static void Add(TeamContext work, Guid interview, IEnumerable<Guid> members) =>
        work.Db.PanelMembers.AddRange(members.Select(
            member => new PanelMemberRow { InterviewId = interview, MemberId = member, AddedAt = work.Now }));

    private static async Task<HashSet<Guid>> ListCandidates(
        TeamContext work, IQueryable<Guid> owed, CancellationToken cancel)
    {
        var candidates = await work.QueryInterviews()
            .Where(row => row.CanceledAt == null && owed.Contains(row.Id))
            .Select(row => row.CandidateId)
            .ToListAsync(cancel);
        if (candidates.Count == 0)
        {
            return [];
        }

        return [.. await CandidateIdentity.ListRecords(work, candidates)];
    }
}
