using Interview.Data.Hiring.Assessing;
using Interview.Data.Learning;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Predict;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Upgrades;

/// <summary>
/// Regrades the correct numbers that formats 1 and 2 graded as wrong. Learners get the points. A candidate's answer is
/// only flagged, because their team decides.
/// </summary>
internal sealed class Step01NumericAnswers(QuestionSnapshots snapshots) : IUpgradeStep
{
    private const int UnrepairedVersion = 0;
    private const int RepairedVersion = 1;

    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        var unrepaired = db.Contents.Where(content => content.ReaderVersion == UnrepairedVersion);
        if (!await unrepaired.AnyAsync(cancel))
        {
            return;
        }

        await using var transaction = await db.Database.BeginTransactionAsync(cancel);
        var questions = await LoadNumericQuestions(db, cancel);
        foreach (var misgraded in await ListMisgraded(db, questions, cancel))
        {
            if (misgraded.IsFromCandidate)
            {
                await Flag(db, misgraded, cancel);
            }
            else
            {
                await Replace(db, misgraded, cancel);
            }
        }

        await unrepaired.ExecuteUpdateAsync(
            rows => rows.SetProperty(row => row.ReaderVersion, RepairedVersion), cancel);
        await transaction.CommitAsync(cancel);
    }

    /// <summary>
    /// Loads the questions that accept typed numbers, by hash. Parses only texts that name such a kind.
    /// </summary>
    private async Task<Dictionary<string, Question>> LoadNumericQuestions(InterviewDb db, CancellationToken cancel)
    {
        var contents = await db.Contents
            .Where(content => content.ReaderVersion == UnrepairedVersion)
            .Where(content => content.Source.Contains("numeric")
                || content.Source.Contains("cloze")
                || content.Source.Contains("predict"))
            .Select(content => new { content.QuestionId, content.Hash })
            .ToListAsync(cancel);
        var questions = new Dictionary<string, Question>(StringComparer.Ordinal);
        foreach (var content in contents)
        {
            var question = await snapshots.Load(db, content.QuestionId, content.Hash, cancel);
            if (question is NumericQuestion or ClozeQuestion or PredictQuestion)
            {
                questions[content.Hash] = question;
            }
        }

        return questions;
    }

    private static async Task<List<MisgradedAnswer>> ListMisgraded(
        InterviewDb db, Dictionary<string, Question> questions, CancellationToken cancel)
    {
        var hashes = questions.Keys.ToList();
        var wrong =
            from attempt in db.Attempts
            where attempt.Score < 1 && hashes.Contains(attempt.ContentHash)
            from session in db.Sessions.Where(session => session.Id == attempt.SessionId).DefaultIfEmpty()
            select new { Attempt = attempt, Mode = (QuizMode?)session.Mode, Quiz = (string?)session.Quiz };
        var found = new List<MisgradedAnswer>();
        await foreach (var row in wrong.AsAsyncEnumerable().WithCancellation(cancel))
        {
            var attempt = row.Attempt;
            if (Regrade(questions[attempt.ContentHash], attempt) is not { } regraded)
            {
                continue;
            }

            var mode = row.Mode ?? QuizMode.SingleTry;
            var credit = FirstTry.ToPoints(regraded.Score, attempt.Try, attempt.Hints, mode == QuizMode.Exam);
            if (credit > attempt.Score)
            {
                var isFromCandidate =
                    row.Quiz?.StartsWith(GradedAttempts.QuizSlugPrefix, StringComparison.Ordinal) == true;
                var corrected = attempt with { Response = regraded.Response, Score = credit };
                found.Add(new MisgradedAnswer(corrected, mode, isFromCandidate));
            }
        }

        return [.. found.OrderByDescending(misgraded => misgraded.Corrected.Try)];
    }

    /// <summary>
    /// Returns null for a response that the question doesn't accept, such as when the learner gave up.
    /// </summary>
    private static (string Response, double Score)? Regrade(Question snapshot, AttemptRow attempt)
    {
        var question = snapshot.Draw(unchecked((ulong)attempt.Seed));
        try
        {
            var response = question.Reread(attempt.Response);
            return (response, question.GradeAnswer(response).Score);
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    private static Task<int> Flag(InterviewDb db, MisgradedAnswer misgraded, CancellationToken cancel) => db.Attempts
        .Where(attempt => attempt.Id == misgraded.Corrected.Id)
        .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Reread, misgraded.Corrected.Response), cancel);

    /// <summary>
    /// Replaces a misgraded attempt. In practice mode, only the last try counts, so the corrected attempt is also
    /// appended if the last try scored lower.
    /// </summary>
    private static async Task Replace(InterviewDb db, MisgradedAnswer misgraded, CancellationToken cancel)
    {
        var corrected = misgraded.Corrected;
        await AnswerRevision.Update(db, corrected.UserId);
        await db.Attempts.Where(attempt => attempt.Id == corrected.Id).ExecuteDeleteAsync(cancel);
        await AttemptLog.Add(db, corrected);
        if (misgraded.Mode != QuizMode.Practice)
        {
            return;
        }

        var last = await db.Attempts
            .Where(attempt => attempt.SessionId == corrected.SessionId && attempt.Index == corrected.Index)
            .OrderByDescending(attempt => attempt.Try)
            .FirstAsync(cancel);
        if (last.Score < corrected.Score)
        {
            await AttemptLog.Add(
                db,
                corrected with { Id = Guid.CreateVersion7(last.At), Try = last.Try + 1, At = last.At, TookMs = null });
        }
    }

    /// <summary>A corrected attempt and the kind of session it came from.</summary>
    private sealed record MisgradedAnswer(AttemptRow Corrected, QuizMode Mode, bool IsFromCandidate);
}
