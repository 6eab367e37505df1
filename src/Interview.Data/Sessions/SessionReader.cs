using System.Collections.Immutable;
using Interview.Data.Drafts;
using Interview.Data.Model;
using Interview.Practice.Scoring;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Sessions;

/// <summary>Reads sessions.</summary>
internal sealed class SessionReader(
    IDbContextFactory<InterviewDb> contexts, QuestionSnapshots questions, TimeProvider time)
{
    /// <summary>Returns a learner's session, or null if they have no session with that ID.</summary>
    public async Task<Session?> Find(Guid user, Guid session, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var row = await db.Sessions.SingleOrDefaultAsync(row => row.Id == session && row.UserId == user, cancel);
        if (row is null)
        {
            return null;
        }

        return ToSession(row, await LoadItems(db, row, questions, cancel));
    }

    /// <summary>Loads a session's items, in order, each with its tries.</summary>
    public static async Task<ImmutableArray<SessionItem>> LoadItems(
        InterviewDb db, SessionRow row, QuestionSnapshots questions, CancellationToken cancel)
    {
        var items = await db.SessionItems
            .Where(item => item.SessionId == row.Id)
            .OrderBy(item => item.Index)
            .ToListAsync(cancel);
        var attempts = await db.Attempts
            .Where(attempt => attempt.SessionId == row.Id && attempt.Response != AttemptRow.GaveUp)
            .OrderBy(attempt => attempt.Try)
            .ToListAsync(cancel);
        var tries = attempts.ToLookup(attempt => attempt.Index);
        var questionsByHash = await questions.LoadAll(db, items, cancel);
        return
        [
            .. items.Select(
                item => ToSessionItem(row.Mode, item, questionsByHash[item.ContentHash], [.. tries[item.Index]])),
        ];
    }

    /// <summary>Returns the ID of a learner's latest running session for a quiz, or null if there's none.</summary>
    public async Task<Guid?> FindRunning(Guid user, string quiz, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.Sessions
            .WhereRunning(user, time.GetNow())
            .Where(session => session.Quiz == quiz)
            .OrderByDescending(session => session.StartedAt)
            .Select(session => (Guid?)session.Id)
            .FirstOrDefaultAsync(cancel);
    }

    /// <inheritdoc cref="QuizSessions.ListRunning"/>
    public async Task<ImmutableArray<Session>> ListRunning(Guid user, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var latestFirst = await db.Sessions.WhereRunning(user, time.GetNow())
            .OrderByDescending(session => db.Attempts
                .Where(attempt => attempt.SessionId == session.Id)
                .Max(attempt => (DateTimeOffset?)attempt.At) ?? session.StartedAt)
            .ToListAsync(cancel);
        var latestPractice = latestFirst.Where(row => row.Quiz == PracticeSessions.Slug).DistinctBy(IsOnList).ToList();
        var rows = latestFirst.Where(row => row.Quiz != PracticeSessions.Slug || latestPractice.Contains(row))
            .OrderBy(row => row.Deadline ?? DateTimeOffset.MaxValue)
            .ToList();
        if (rows.Count == 0)
        {
            return [];
        }

        var ids = rows.ConvertAll(row => row.Id);
        var items = await db.SessionItems.Where(item => ids.Contains(item.SessionId)).OrderBy(item => item.Index)
            .ToListAsync(cancel);
        var attempts = await db.Attempts
            .Where(attempt => ids.Contains(attempt.SessionId!.Value) && attempt.Response != AttemptRow.GaveUp)
            .OrderBy(attempt => attempt.Try)
            .ToListAsync(cancel);
        var tries = attempts.ToLookup(attempt => (attempt.SessionId, attempt.Index));
        var questionsByHash = await questions.LoadAll(db, items, cancel);
        return [.. rows.GroupJoin(items, row => row.Id, item => item.SessionId, Build)];

        Session Build(SessionRow row, IEnumerable<SessionItemRow> own) => ToSession(row,
        [
            .. own.Select(item =>
                ToSessionItem(row.Mode, item, questionsByHash[item.ContentHash], [.. tries[(row.Id, item.Index)]])),
        ]);
    }

    /// <summary>Practice on a list of questions doesn't replace the practice that a learner set up.</summary>
    private static bool IsOnList(SessionRow practice) =>
        practice.Wishes is { } options && !PracticeOptions.FromJson(options).Questions.IsEmpty;

    private Session ToSession(SessionRow row, ImmutableArray<SessionItem> items) => new(
        row.Id,
        row.Quiz,
        row.Title,
        row.Mode,
        row.AsksConfidence,
        row.StartedAt,
        row.Deadline,
        row.EndedAt(time.GetNow()),
        row.Position,
        items)
    {
        Wishes = row.Wishes is { } options ? PracticeOptions.FromJson(options) : null,
        Paused = TimeSpan.FromSeconds(row.PausedSeconds),
    };

    private static SessionItem ToSessionItem(QuizMode mode, SessionItemRow item, Question snapshot, AttemptRow[] tries)
    {
        var current = tries.LastOrDefault()?.ToGivenAnswer();
        var earlier = mode == QuizMode.Exam ? [] : tries.SkipLast(1).ToList();
        var counted = tries.SkipLast(1)
            .FirstOrDefault(attempt => FirstTry.Counts(attempt.Try, isLatest: false, mode == QuizMode.Exam));
        var seed = unchecked((ulong)item.Seed);
        var question = snapshot.Draw(seed);
        return new SessionItem(
            item.Index,
            item.Section,
            item.SectionTitle,
            question,
            question.OptionCount == 0 ? [] : OptionOrder.For(question, seed),
            item.IsFlagged,
            current,
            AnswerRules.IsSettled(mode, question, current, item.IsShown))
        {
            Reason = item.Reason,
            IsSingleTry = mode == QuizMode.SingleTry,
            EarlierTries = [.. earlier.Select(attempt => attempt.Response)],
            FirstAnswer = counted?.ToGivenAnswer(),
            Hints = item.Hints,
            Draft = item.Draft is { } typed ? new Draft(typed, item.DraftNumber) : null,
            FailedCode = item.FailedCode,
            Uncounted = UncountedText.Of(item, isAnswered: current is not null),
        };
    }
}
