using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.People;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Connects a live interview with what its candidate has been asked before.</summary>
/// <remarks>An interview stores no answers, so deleting a candidate's answers takes them off its screen, too.</remarks>
public sealed class TestAnswers(GradedAttempts attempts, WrittenAnswers written)
{
    /// <summary>Picks the questions of an interview about a test. Returns none unless the test is finished.</summary>
    internal async Task<List<LiveInterviewItem>> Pick(
        TeamContext context, CandidateRow record, CancellationToken cancel)
    {
        // The answers of a reopened attempt can still change.
        if (record.ReopenedMinutes is not null)
        {
            return [];
        }

        var picked = TestAnswerPicker.Pick((await Load(context.Db, record, context.Now, cancel))?.Items ?? []);
        var asked = await context.Db.SessionItems.Where(row => row.SessionId == record.SessionId)
            .ToDictionaryAsync(row => row.Index, cancel);
        var items = picked.ConvertAll(answer =>
        {
            var row = asked[answer.Index];
            var seed = TestAnswerPicker.FindOtherNumbers(answer) ?? answer.Question.Seed;
            return new LiveInterviewItem(
                answer.Section, row.QuestionId, row.ContentHash, seed, answer.Question.Title, Points: 1, Criteria: 1)
            {
                TestIndex = answer.Index,
            };
        });

        // One question with a run is asked by changing it, so that an interview has each way of asking.
        var run = picked.Index().Reverse()
            .Where(entry => items[entry.Index].Seed == entry.Item.Question.Seed)
            .Select(entry => (
                entry.Index,
                Change: RunChange.Find(entry.Item.Question, InterviewRun.FindScenario(entry.Item.Question))))
            .FirstOrDefault(entry => entry.Change is not null);
        if (run.Change is not null)
        {
            items[run.Index] = items[run.Index] with { RunChange = run.Change };
        }

        return items;
    }

    /// <summary>Adds the answers that an interview talks through, and marks the questions that aren't new.</summary>
    internal async Task<LiveInterviewKit> AddTo(
        LiveInterviewKit kit, TeamContext context, LiveInterviewRow interview, CancellationToken cancel)
    {
        var ids = await CandidateIdentity.ListRecords(context, interview.CandidateId);
        var records = context.Db.Candidates.Where(row => ids.Contains(row.Id) || row.Id == interview.CandidateId);
        var blind = await written.ListBlindCandidates(context, records, cancel);
        var rows = await records.ToListAsync(cancel);
        var items = kit.Questions.Select(entry => entry.Item).Index().ToList();
        if (!items.Exists(entry => entry.Item.TestIndex is not null))
        {
            // Another test's questions could tell a blind grader whose answers they have.
            var known = rows.FindAll(
                row =>
                    row.Id == interview.CandidateId || (context.CanSee(row.AssessmentId) && !blind.Contains(row.Id)));
            return kit with { Seen = await RepeatedQuestions.List(context.Db, interview, known, cancel) };
        }

        var record = rows.Single(row => row.Id == interview.CandidateId);
        if (await Load(context.Db, record, context.Now, cancel) is not { } attempt)
        {
            return kit;
        }

        var answers =
            from entry in items
            join answer in attempt.Items on entry.Item.TestIndex equals answer.Index
            select KeyValuePair.Create(entry.Index, ToAnswer(answer, blind.Contains(record.Id)));
        return kit with { Answers = answers.ToImmutableDictionary() };
    }

    /// <summary>Returns the candidate's answer to an interview's question in their test, or null.</summary>
    internal async Task<string?> FindResponse(
        InterviewDb db,
        LiveInterviewRow interview,
        LiveInterviewItem item,
        DateTimeOffset now,
        CancellationToken cancel)
    {
        if (item.TestIndex is null)
        {
            return null;
        }

        var record = await db.Candidates.SingleAsync(row => row.Id == interview.CandidateId, cancel);
        var attempt = await Load(db, record, now, cancel);
        return attempt?.Items.FirstOrDefault(answer => answer.Index == item.TestIndex)?.Response;
    }

    private static TestAnswer ToAnswer(AttemptItem item, bool isBlind)
    {
        if (isBlind && item.TakesGrades)
        {
            return new TestAnswer(item with { Score = null, Grades = [] }, MissedPoint: null);
        }

        var missed = Enumerable.Range(0, item.Grades.IsEmpty ? 0 : item.Rubric.Length)
            .Except(item.Grades.SelectMany(grade => grade.Grade.Found));
        return new TestAnswer(item, missed.Select(point => (int?)point).FirstOrDefault());
    }

    private async Task<GradedAttempt?> Load(
        InterviewDb db, CandidateRow record, DateTimeOffset now, CancellationToken cancel)
    {
        if (record.SessionId is not { } session)
        {
            return null;
        }

        var test = await db.Assessments.SingleAsync(row => row.Id == record.AssessmentId, cancel);
        return (await attempts.Load(db, test, session, now, cancel)).SingleOrDefault();
    }
}
