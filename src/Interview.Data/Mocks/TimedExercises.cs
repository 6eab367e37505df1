using Interview.Data.Code;
using Interview.Data.Model;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>
/// Runs timed exercises: mock interviews based on an exercise. The first stage is writing the code, and the second is a
/// follow-up question.
/// </summary>
public sealed class TimedExercises(
    MockSessions sessions,
    CodeAttempts attempts,
    IJudgeQueue queue,
    IQuestionSource bank,
    IDbContextFactory<InterviewDb> contexts)
{
    /// <summary>The maximum number of attempts per session.</summary>
    internal const int MaxAttempts = 100;

    /// <summary>
    /// Judges the candidate's code, and records the attempt in the session and in their answer history.
    /// </summary>
    /// <param name="user">The candidate.</param>
    /// <param name="id">The session.</param>
    /// <param name="typed">The code.</param>
    /// <returns>An error message if the code wasn't judged; otherwise, null.</returns>
    public async Task<string?> Submit(Guid user, Guid id, string typed, CancellationToken cancel = default)
    {
        const string Closed = "This timed exercise doesn't accept any more attempts.";
        var session = await sessions.Find(user, id, cancel);
        if (session is null)
        {
            return Closed;
        }

        var exercise = bank.FindExercise(session);
        if (exercise is null || !AcceptsAttempts(session))
        {
            return Closed;
        }

        var reading = exercise.Read(typed);
        if (reading.Response is not { } code)
        {
            return reading.Problem;
        }

        if (IsSameAsLastAttempt(session, code))
        {
            return "That's the code of your last attempt. Change it first.";
        }

        var attempt = await queue.Run(user, stop => Judge(exercise, code, stop), cancel);
        if (attempt is null)
        {
            return "The judge is busy. Try again in a moment.";
        }

        await attempts.Record(user, exercise, code, attempt.Verdict.ToVerdict(), cancel);
        var added = await sessions.Add(
            user, id, current => IsSameAsLastAttempt(current, code) ? [] : [new CodeJudged(attempt)], cancel);
        return added is Done ? null : Closed;
    }

    /// <summary>Returns the IDs of a user's timed exercises that have a passing attempt.</summary>
    /// <param name="user">The candidate or the interviewer.</param>
    public async Task<IReadOnlySet<Guid>> ListSolvedIds(Guid user, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await MockSeats.QueryForUser(db, user)
            .Where(row => db.MockEvents.Any(eventRow => eventRow.SessionId == row.Id
                && eventRow.Kind == MockEventKind.Judged
                && eventRow.Text.StartsWith(MockEventFormat.PassedPrefix)))
            .Select(row => row.Id)
            .ToHashSetAsync(cancel);
    }

    private static bool AcceptsAttempts(MockSession session)
    {
        var blank = new CodingAttempt(AttemptVerdict.Unknown, "", "", Line: null, Run: [], Mistake: null);
        return MockRules.FindRefusal(session, new CodeJudged(blank)) is null;
    }

    private static bool IsSameAsLastAttempt(MockSession session, string code) =>
        session.Events.OfType<CodeJudged>().LastOrDefault()?.Attempt.Code == code;

    private static CodingAttempt Judge(CodeQuestion exercise, string code, CancellationToken cancel)
    {
        var judgment = exercise.Judge(code, cancel);
        return CodingAttempts.Create(code, judgment, exercise.GetMistake(judgment, cancel)?.Title);
    }
}
