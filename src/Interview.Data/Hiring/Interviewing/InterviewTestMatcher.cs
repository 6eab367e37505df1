using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Finds the test that's for the same role as an interview.</summary>
/// <remarks>
/// That's the test whose record has the interview. An interview in a record of its own, as after a merge, goes with one
/// of the person's tests: one with the same set, or else the latest. An invitation that came after the interview's
/// first decision is a new application, and doesn't count.
/// </remarks>
internal static class InterviewTestMatcher
{
    /// <summary>Returns the ID of the test's record for each of a team's interviews that has one.</summary>
    public static Task<Dictionary<Guid, Guid>> Match(
        TeamContext context, IQueryable<LiveInterviewRow> interviews, CancellationToken cancel) =>
        Match(context, interviews, includesNextStage: false, cancel);

    /// <summary>Also matches an interview that the person passed with a test that they were invited to later.</summary>
    public static Task<Dictionary<Guid, Guid>> MatchWithNextStage(
        TeamContext context, IQueryable<LiveInterviewRow> interviews, CancellationToken cancel) =>
        Match(context, interviews, includesNextStage: true, cancel);

    private static async Task<Dictionary<Guid, Guid>> Match(
        TeamContext context, IQueryable<LiveInterviewRow> interviews, bool includesNextStage, CancellationToken cancel)
    {
        var found = await (
            from row in interviews
            join record in context.Db.Candidates on row.CandidateId equals record.Id
            join assessment in context.Db.Assessments on record.AssessmentId equals assessment.Id
            let decidedAt = context.Db.InterviewDecisions.Where(entry => entry.InterviewId == row.Id)
                .Min(entry => (DateTimeOffset?)entry.At)
            select new { row.Id, row.CandidateId, row.SetId, row.Decision, assessment.IsInterviewOnly, decidedAt })
            .ToListAsync(cancel);
        var matches = found.Where(row => !row.IsInterviewOnly).ToDictionary(row => row.Id, row => row.CandidateId);
        if (matches.Count == found.Count)
        {
            return matches;
        }

        var tests = await LoadTestsByRecord(context, cancel);
        foreach (var interview in found.Where(row => row.IsInterviewOnly))
        {
            var allowsLater = includesNextStage && interview.Decision == Decision.Advance;
            var best = tests[interview.CandidateId]
                .Where(test => allowsLater || DecisionIds.GetTime(test.Id) <= (interview.decidedAt ?? context.Now))
                .MaxBy(test => (test.SetId == interview.SetId, test.Id < interview.Id, test.IsStarted, test.Id));
            if (best is not null)
            {
                matches.Add(interview.Id, best.Id);
            }
        }

        return matches;
    }

    /// <summary>Loads a person's tests for each of their records, if they have several records.</summary>
    private static async Task<ILookup<Guid, Test>> LoadTestsByRecord(TeamContext context, CancellationToken cancel)
    {
        var connected = CandidateIdentity.QueryConnected(context);
        var tests = await (
            from row in connected
            join assessment in context.Db.Assessments on row.AssessmentId equals assessment.Id
            where !assessment.IsInterviewOnly
            select new Test(row.Id, assessment.SetId, row.SessionId != null))
            .ToDictionaryAsync(test => test.Id, cancel);
        var pairs =
            from person in await CandidateIdentity.ListPeople(context, connected)
            from record in person.Where(id => !tests.ContainsKey(id))
            from test in person.Where(tests.ContainsKey)
            select (Record: record, Test: tests[test]);
        return pairs.ToLookup(pair => pair.Record, pair => pair.Test);
    }

    private sealed record Test(Guid Id, Guid SetId, bool IsStarted);
}
