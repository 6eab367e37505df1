using Interview.Data.Emails;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>Finds a person's latest decision for a role, whichever stage made it.</summary>
/// <remarks>
/// A role's stages are one invitation to a test, and the interviews that <see cref="InterviewTestMatcher"/> gives it.
/// Reopened decisions and canceled interviews don't count. Nothing here is cached, because a decision in another record
/// doesn't change a test's <see cref="CohortVersion"/>.
/// </remarks>
internal static class LatestDecisions
{
    /// <summary>Loads the latest decisions, by record. It skips interviews that a viewer can't open.</summary>
    /// <param name="records">The team's records. Those without a test are left out.</param>
    public static async Task<Dictionary<Guid, LatestDecision>> Load(
        TeamContext context, IQueryable<CandidateRow> records, CancellationToken cancel)
    {
        var db = context.Db;
        var withoutTest = context.QueryAllAssessments().Where(row => row.IsInterviewOnly)
            .Join(db.Candidates, assessment => assessment.Id, row => row.AssessmentId, (_, row) => row.Id);
        var related = records.Select(row => row.Id).Concat(withoutTest);
        var decided = db.LiveInterviews
            .Where(row => related.Contains(row.CandidateId))
            .Where(row => row.Decision != Decision.Open || row.SentDecision != null);
        var testIds = await InterviewTestMatcher.Match(context, decided, cancel);
        var interviews = (await QueryInterviews(db, decided).ToListAsync(cancel))
            .Where(stage => testIds.ContainsKey(stage.Id))
            .ToLookup(stage => testIds[stage.Id]);
        var tests = await QueryTests(db, records).ToListAsync(cancel);
        return tests.ToDictionary(test => test.Id, test => ChooseLatest([.. interviews[test.Id], test]));
    }

    /// <summary>Replaces the decisions on a test with the latest ones, unless the member has to wait.</summary>
    /// <param name="records">At least the records of <paramref name="results"/>.</param>
    public static async Task<List<RankedCandidate>> Apply(
        TeamContext context,
        IEnumerable<RankedCandidate> results,
        IQueryable<CandidateRow> records,
        CancellationToken cancel)
    {
        var decisions = await Load(context, records, cancel);
        return [.. results.Select(result => Apply(result, decisions.GetValueOrDefault(result.Id)))];
    }

    /// <summary>Returns the IDs of these tests and interviews whose role's latest decision is another one.</summary>
    public static async Task<HashSet<Guid>> ListOverruled(
        TeamContext context, IEnumerable<Guid> records, IEnumerable<Guid> interviews, Decision decision)
    {
        if (decision == Decision.Open)
        {
            return [];
        }

        var interviewRows = context.Db.LiveInterviews.Where(row => interviews.Contains(row.Id));
        var testsByStage = await InterviewTestMatcher.Match(context, interviewRows, CancellationToken.None);
        foreach (var record in records)
        {
            testsByStage[record] = record;
        }

        var tests = testsByStage.Values.ToList();
        var latest = await Load(
            context, context.Db.Candidates.Where(row => tests.Contains(row.Id)), CancellationToken.None);
        return
        [
            .. from stage in testsByStage
               where latest.TryGetValue(stage.Value, out var found) && found.Decision != decision
               select stage.Key,
        ];
    }

    /// <summary>Loads the latest decision for each test and interview of a role that has a decided interview.</summary>
    /// <remarks>
    /// Interviews without a test are for one role if they're in one record. A test comes first, so that it keeps a
    /// decision that an upgrade also gave to its interview.
    /// </remarks>
    public static async Task<Dictionary<Guid, LatestDecision>> LoadByStage(
        TeamContext context, IQueryable<LiveInterviewRow> interviews, CancellationToken cancel)
    {
        var decided = interviews.Where(row => row.Decision != Decision.Open || row.SentDecision != null);
        var testIds = await InterviewTestMatcher.MatchWithNextStage(context, decided, cancel);
        var ids = testIds.Values.ToList();
        var tests = QueryTests(context.Db, context.Db.Candidates.Where(row => EF.Parameter(ids).Contains(row.Id)));
        List<Stage> stages =
            [.. await tests.ToListAsync(cancel), .. await QueryInterviews(context.Db, decided).ToListAsync(cancel)];
        var pairs =
            from role in stages.GroupBy(stage => testIds.GetValueOrDefault(stage.Id, stage.Record))
            let latest = ChooseLatest([.. role])
            from stage in role
            select KeyValuePair.Create(stage.Id, latest);
        return pairs.ToDictionary();
    }

    private static RankedCandidate Apply(RankedCandidate result, LatestDecision? latest)
    {
        if (latest is null || result.IsForReader || result.NeedsScorecard)
        {
            return result;
        }

        return result with
        {
            Decision = latest.Decision,
            DecidedInterview = latest.InterviewTitle,
            SentDecision = latest.SentDecision,
        };
    }

    /// <summary>The first stage wins a tie. An upgrade gives an interview the same decision ID as its test.</summary>
    private static LatestDecision ChooseLatest(List<Stage> stages)
    {
        var sent = stages.Where(stage => stage.Email is not (EmailState.Refused or EmailState.GivenUp))
            .MaxBy(stage => stage.SentAt)?.Sent;
        var latest = stages.Where(stage => stage.Decision != Decision.Open).MaxBy(stage => stage.DecisionId);
        if (latest is null)
        {
            return new LatestDecision(Decision.Open, InterviewId: null, InterviewTitle: null, sent);
        }

        var interviewId = latest.InterviewTitle is null ? (Guid?)null : latest.Id;
        return new LatestDecision(latest.Decision, interviewId, latest.InterviewTitle, sent);
    }

    /// <summary>A decision that came back with the undo of a correction or an update is as old as before.</summary>
    private static IQueryable<Stage> QueryTests(InterviewDb db, IQueryable<CandidateRow> records) =>
        from row in records
        where db.Assessments.Any(assessment => assessment.Id == row.AssessmentId && !assessment.IsInterviewOnly)
        select new Stage(
            row.Id,
            row.Id,
            null,
            row.Decision,
            db.Decisions.Where(entry => entry.CandidateId == row.Id && entry.Decision == row.Decision)
                .Where(entry => !db.AuditEntries.Any(undo => undo.AssessmentId == row.AssessmentId
                    && undo.CandidateNumber == null
                    && (undo.Action == TeamAction.UndidCorrection || undo.Action == TeamAction.UndidTestUpdate)
                    && undo.At == entry.At))
                .OrderByDescending(entry => entry.Id)
                .Select(entry => (Guid?)entry.Id)
                .FirstOrDefault(),
            row.SentDecision,
            row.DecisionSentAt,
            row.DecisionEmailState);

    private static IQueryable<Stage> QueryInterviews(InterviewDb db, IQueryable<LiveInterviewRow> interviews) =>
        from row in interviews
        join set in db.QuestionSets on row.SetId equals set.Id
        orderby row.Id descending
        select new Stage(
            row.Id,
            row.CandidateId,
            set.Title,
            row.CanceledAt == null ? row.Decision : Decision.Open,
            db.InterviewDecisions.Where(entry => entry.InterviewId == row.Id)
                .OrderByDescending(entry => entry.Id)
                .Select(entry => (Guid?)entry.Id)
                .FirstOrDefault(),
            row.SentDecision,
            row.DecisionSentAt,
            row.DecisionEmailState);

    /// <summary>A test or an interview.</summary>
    /// <param name="DecisionId">Orders a person's decisions: see <see cref="DecisionIds"/>.</param>
    private sealed record Stage(
        Guid Id,
        Guid Record,
        string? InterviewTitle,
        Decision Decision,
        Guid? DecisionId,
        Decision? Sent,
        DateTimeOffset? SentAt,
        EmailState? Email);
}
