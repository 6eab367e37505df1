using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Data.Writing;
using Interview.Judge;
using Interview.Questions.Kinds.Code;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Code;

/// <summary>
/// Judges the code of an assessment. It's saved while it's typed, and the text that stands at the end gets its verdict
/// then, whether or not the candidate has tried it.
/// </summary>
public sealed partial class SessionCode
{
    private readonly ITransactionRunner _transactions;
    private readonly IDbContextFactory<InterviewDb> _contexts;
    private readonly QuestionSnapshots _questions;
    private readonly IJudgeQueue _queue;
    private readonly ILogger _log;

    internal SessionCode(
        ITransactionRunner transactions,
        IDbContextFactory<InterviewDb> contexts,
        QuestionSnapshots questions,
        IJudgeQueue queue,
        ILogger<SessionCode> log)
    {
        (_transactions, _contexts, _questions, _queue, _log) = (transactions, contexts, questions, queue, log);
    }

    /// <summary>Gives each answer of a session its verdict; false where the judge was too busy for one.</summary>
    /// <param name="session">The session.</param>
    /// <param name="cancel">Stops it.</param>
    public async Task<bool> Judge(Guid session, CancellationToken cancel = default)
    {
        foreach (var (row, exercise) in await LoadPending(session, cancel))
        {
            // An exercise that can't be read anymore is for a reviewer.
            var judgment = exercise is null
                ? new Judgment(Verdict.Unknown, "")
                : await _queue.Run(asker: null, stop => exercise.Judge(row.Response, stop), cancel);
            if (judgment is null)
            {
                return false;
            }

            if (judgment.Fault is { } fault)
            {
                LogFault(_log, fault, row.QuestionId);
            }

            // A gap in the judge isn't the candidate's mistake, so a reviewer decides.
            var verdict = judgment.IsUnsupported ? Verdict.Unknown : judgment.Verdict;
            await _transactions.Run(db => SaveVerdict(db, row, verdict), cancel);
        }

        return true;
    }

    /// <summary>Queries a session's answers that are waiting for a verdict.</summary>
    internal static IQueryable<AttemptRow> QueryPending(InterviewDb db, Guid session) =>
        db.Attempts.Where(row => row.SessionId == session && row.Verdict == StoredVerdicts.Pending);

    [LoggerMessage(LogLevel.Error, "The judge failed on an answer to {Exercise}, which goes to a reviewer.")]
    private static partial void LogFault(ILogger log, Exception fault, string exercise);

    /// <summary>Rows are immutable, so this replaces the row, unless newer text has already replaced it.</summary>
    private static async Task<bool> SaveVerdict(InterviewDb db, AttemptRow judged, Verdict verdict)
    {
        await db.LockSession(judged.SessionId!.Value);
        var same = QueryPending(db, judged.SessionId.Value)
            .Where(row => row.Place == judged.Place && row.Response == judged.Response);
        var rows = await same.ToListAsync();
        await same.ExecuteDeleteAsync();
        foreach (var row in rows)
        {
            await AttemptLog.Add(db, row with { Score = CodeQuestion.ScoreOf(verdict) ?? 0, Verdict = verdict.Word() });
        }

        return true;
    }

    private async Task<List<(AttemptRow Row, CodeQuestion? Exercise)>> LoadPending(
        Guid session, CancellationToken cancel)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var waiting = new List<(AttemptRow, CodeQuestion?)>();
        foreach (var row in await QueryPending(db, session).ToListAsync(cancel))
        {
            waiting.Add((row, await _questions.Load(db, row.QuestionId, row.ContentHash, cancel) as CodeQuestion));
        }

        return waiting;
    }
}
