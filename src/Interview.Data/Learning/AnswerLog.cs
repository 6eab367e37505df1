using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Interview.Data.Code;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Sets;
using Interview.Practice;
using Interview.Practice.Learning;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Questions.Kinds;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Learning;

/// <summary>Reads a learner's answer history, from which all progress data is derived.</summary>
public sealed class AnswerLog
{
    private readonly IDbContextFactory<InterviewDb> _contexts;
    private readonly LearnerStates _states;
    private readonly QuestionSnapshots _questions;
    private readonly TimeProvider _time;

    internal AnswerLog(
        IDbContextFactory<InterviewDb> contexts, LearnerStates states, IQuestionSource bank, TimeProvider time)
    {
        _contexts = contexts;
        _states = states;
        _questions = new QuestionSnapshots(bank);
        _time = time;
    }

    /// <summary>Lists a learner's answers, oldest first.</summary>
    /// <remarks>
    /// Running exams are excluded. In a finished exam, only the last answer to each question counts. In practice, the
    /// first try measures knowledge and the last sets the score. Attempts at a coding exercise in one sitting count as
    /// one answer with the best score, because testing is part of writing code.
    /// </remarks>
    public async Task<IReadOnlyList<PastAnswer>> ListForUser(Guid user, CancellationToken cancel = default) =>
        (await ReadFrom(user, DateTimeOffset.UnixEpoch, cancel)).Answers;

    /// <summary>Gets the state of a learner's old answers, or null if they've answered nothing.</summary>
    internal async Task<AnswerRevision?> GetRevision(Guid user) => (await _states.Get(user)).AnswerRevision;

    /// <summary>Returns the seed of the question variant for each of a learner's answers to a question.</summary>
    /// <param name="question">The question's id.</param>
    public async Task<IReadOnlyList<ulong>> ListSeeds(Guid user, string question, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var seeds = await db.Attempts
            .Where(attempt => attempt.UserId == user && attempt.QuestionId == question)
            .Select(attempt => attempt.Seed)
            .ToListAsync(cancel);
        return seeds.ConvertAll(seed => unchecked((ulong)seed));
    }

    /// <summary>Finds what a learner was asked at the time of a past answer, and the response that counted.</summary>
    /// <param name="isInExam">Whether the last try counts, instead of the first.</param>
    /// <returns>Null if the question can't be shown. The response is empty if they asked for the answer.</returns>
    public async Task<(Question Question, string Response)?> FindResponse(
        Guid user, string question, DateTimeOffset at, bool isInExam, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var attempts = await db.Attempts
            .Where(row => row.UserId == user && row.QuestionId == question && row.At >= at)
            .OrderBy(row => row.At)
            .ThenBy(row => row.Try)
            .ToListAsync(cancel);
        if (attempts is not [var first, ..])
        {
            return null;
        }

        var counted = isInExam ? attempts.Last(row => row.SessionId == first.SessionId) : first;
        var asked = await _questions.Load(db, question, counted.ContentHash, cancel);
        return asked is UnreadableQuestion ? null : (asked.Draw(unchecked((ulong)counted.Seed)), counted.Response);
    }

    /// <summary>Reads the answers from a given time on.</summary>
    /// <remarks>Only practice sessions have <see cref="SessionRow.Wishes"/>, so the others are quizzes.</remarks>
    internal async Task<AnswerRange> ReadFrom(Guid user, DateTimeOffset start, CancellationToken cancel)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var now = _time.GetNow();
        var sessions = db.Attempts.Where(row => row.UserId == user && row.At >= start).Select(row => row.SessionId);
        var quizzes = await db.Sessions
            .Where(row => row.UserId == user && row.Wishes == null && sessions.Contains(row.Id))
            .ToDictionaryAsync(row => row.Id, cancel);
        var undecided = await LoadUndecidedItems(db, quizzes.Values.Where(row => row.Mode == QuizMode.Exam), cancel);
        var range = new AnswerRange();
        foreach (var attempt in await LoadAttempts(db, user, start, cancel))
        {
            if (attempt.Session is not { } session)
            {
                range.AddSingle(attempt.Answer, attempt.Try);
                continue;
            }

            var item = (session, attempt.Index);
            var quiz = quizzes.GetValueOrDefault(session);
            var answer = quiz is null ? attempt.Answer : attempt.Answer with { Quiz = quiz.Quiz };
            if (quiz is not { Mode: QuizMode.Exam })
            {
                range.AddInSession(answer, attempt.Try, item);
                continue;
            }

            if (quiz.AcceptsText(now) || undecided[item].Contains(StoredVerdicts.Pending, StringComparer.Ordinal))
            {
                range.MarkUnsettled(attempt.Answer.At);
            }

            if (quiz.EndedAt(now) is not null && !undecided.Contains(item))
            {
                range.AddInSession(answer with { IsInExam = true }, attempt.Try, item);
            }
        }

        return range;
    }

    /// <summary>Loads attempts, with the threshold of their question's kind wherever that could matter.</summary>
    private async Task<IEnumerable<LoggedAttempt>> LoadAttempts(
        InterviewDb db, Guid user, DateTimeOffset start, CancellationToken cancel)
    {
        var attempts = await ReadAttempts(db, user, start, cancel).Where(IsPublic).ToListAsync(cancel);
        var keys = attempts.Where(IsPartial).Select(attempt => (attempt.Answer.Question, attempt.ContentHash));
        var questions = await _questions.LoadAll(db, keys.Distinct(), cancel);
        return attempts.Select(attempt => IsPartial(attempt) ? AddThreshold(attempt) : attempt);

        static bool IsPartial(LoggedAttempt attempt) =>
            attempt.Answer.FirstScore is >= SkillRecord.DefaultMinCorrectScore and < 1;

        LoggedAttempt AddThreshold(LoggedAttempt attempt)
        {
            var kind = QuestionKinds.Get(questions[attempt.ContentHash]);
            return attempt with { Answer = attempt.Answer with { MinCorrectScore = kind.MinCorrectScore } };
        }
    }

    /// <summary>Loads the items whose code is neither correct nor incorrect. Only teams put code in exams.</summary>
    private static async Task<ILookup<(Guid Session, int Index), string>> LoadUndecidedItems(
        InterviewDb db, IEnumerable<SessionRow> exams, CancellationToken cancel)
    {
        var teamExamIds = exams
            .Where(exam => exam.Quiz.StartsWith(GradedAttempts.QuizSlugPrefix, StringComparison.Ordinal)
                || exam.Quiz.StartsWith($"{TrialRuns.Slug}-", StringComparison.Ordinal))
            .Select(exam => (Guid?)exam.Id)
            .ToList();
        List<AttemptRow> rows = [];
        if (teamExamIds.Count > 0)
        {
            rows = await db.Attempts
                .Where(row => teamExamIds.Contains(row.SessionId)
                    && (row.Verdict == StoredVerdicts.Pending || row.Verdict == StoredVerdicts.Unknown))
                .ToListAsync(cancel);
        }

        return rows.ToLookup(row => (row.SessionId!.Value, row.Place!.Value), row => row.Verdict!);
    }

    /// <summary>
    /// Determines whether an attempt's question isn't reserved. A member's trial of a set must not bring reserved
    /// questions into reviews or progress.
    /// </summary>
    private static bool IsPublic(LoggedAttempt attempt) => !QuestionIds.IsReserved(attempt.Answer.Question);

    /// <summary>
    /// Reads attempts in the order of their index (see <c>InterviewDb</c>). Uses raw SQL because there are
    /// thousands, and EF Core would take three times as long.
    /// </summary>
    private static async IAsyncEnumerable<LoggedAttempt> ReadAttempts(
        InterviewDb db, Guid user, DateTimeOffset start, [EnumeratorCancellation] CancellationToken cancel)
    {
        await db.Database.OpenConnectionAsync(cancel);
        try
        {
            await foreach (var attempt in ExecuteAttemptsQuery(db, user, start, cancel))
            {
                yield return attempt;
            }
        }
        finally
        {
            // Otherwise, this pooled context's later users hold their connection between queries, and can deadlock.
            await db.Database.CloseConnectionAsync();
        }
    }

    /// <summary>Runs the query for attempts on an open connection.</summary>
    /// <remarks>
    /// A missing confidence is read as 0, and a missing duration as -1. The first CASE expression builds
    /// <see cref="PastAnswer.Miss"/>: the content hash and the response, if it's short and not fully correct.
    /// </remarks>
    private static async IAsyncEnumerable<LoggedAttempt> ExecuteAttemptsQuery(
        InterviewDb db, Guid user, DateTimeOffset start, [EnumeratorCancellation] CancellationToken cancel)
    {
        await using var command = db.Database.GetDbConnection().CreateCommand();
        command.CommandText =
            """
            SELECT session_id, COALESCE(place, 0), question_id, at, score, COALESCE(certainty, 0),
                COALESCE(took_ms, -1), moves_schedule, try,
                CASE WHEN score < 1 AND LENGTH(response) BETWEEN 1 AND 40
                    THEN content_hash || ' ' || response ELSE '' END,
                hints, seed, CASE WHEN score > 0 AND score < 1 THEN content_hash ELSE '' END
            FROM attempts
            WHERE user_id = @user AND at >= @start
            ORDER BY at, session_id, place, try
            """;
        AddParameter(command, "@user", user);
        AddParameter(command, "@start", db.ToColumnValue(start));
        await using var reader = await command.ExecuteReaderAsync(cancel);
        while (await reader.ReadAsync(cancel))
        {
            var session = reader.IsDBNull(0) ? (Guid?)null : reader.GetGuid(0);
            yield return new LoggedAttempt(
                session,
                Index: reader.GetInt32(1),
                Try: reader.GetInt32(8),
                ReadAnswer(db, reader),
                ContentHash: reader.GetString(12));
        }
    }

    private static PastAnswer ReadAnswer(InterviewDb db, DbDataReader reader)
    {
        var question = reader.GetString(2);
        var at = db.ReadTime(reader, 3);
        var score = reader.GetDouble(4);
        var confidence = reader.GetInt32(5);
        var tookMs = reader.GetInt32(6);
        var movesSchedule = reader.GetBoolean(7);
        var hashAndResponse = reader.GetString(9).Split(' ', 2);
        var hints = reader.GetInt32(10);
        var seed = reader.GetInt64(11);
        return new PastAnswer(
            question,
            at,
            score,
            FirstTry.ToScore(score, hints),
            confidence > 0 ? (Certainty)confidence : null,
            tookMs >= 0 ? TimeSpan.FromMilliseconds(tookMs) : null,
            movesSchedule)
        {
            Seed = unchecked((ulong)seed),
            IsHinted = hints > 0,
            Miss = hashAndResponse is [var hash, var response] ? (response, hash) : null,
        };
    }

    private static void AddParameter(DbCommand command, string name, object value)
    {
        var parameter = command.CreateParameter();
        parameter.ParameterName = name;
        parameter.Value = value;
        command.Parameters.Add(parameter);
    }

    /// <summary>An attempt, treated as if it were the only one. A standalone question has no session.</summary>
    /// <param name="ContentHash">Empty unless the score is partial.</param>
    [StructLayout(LayoutKind.Auto)]
    private readonly record struct LoggedAttempt(
        Guid? Session, int Index, int Try, PastAnswer Answer, string ContentHash);
}
