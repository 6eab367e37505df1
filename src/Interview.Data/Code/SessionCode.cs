using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Data.Writing;
using Interview.Judge;
using Interview.Questions.Kinds.Code;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Code;

/// <summary>
/// Judges code answers in an assessment. Code is autosaved, and the final version is judged at the end, whether or not
/// the candidate tested it. If it fails, the last version that passed a test counts.
/// </summary>
public sealed partial class SessionCode(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    QuestionSnapshots questions,
    IJudgeQueue queue,
    TimeProvider time,
    ILogger<SessionCode> log)
{
    /// <summary>Tests code during a session, and saves it if it passes. Returns null if the judge is busy.</summary>
    public async Task<Judgment?> Test(
        Guid session, CodeQuestion exercise, string code, CancellationToken cancel = default)
    {
        var judgment = await queue.RunForCandidate(session, stop => exercise.Judge(code, stop), cancel);
        if (judgment is { Verdict: Verdict.Holds } && exercise.Read(code).Response is { } response)
        {
            await transactions.Run(db => SavePassingCode(db, session, exercise, response), CancellationToken.None);
        }

        return judgment;
    }

    /// <summary>Judges a session's pending code answers. Returns false if the judge was too busy to finish.</summary>
    public async Task<bool> TryJudge(Guid session, CancellationToken cancel = default)
    {
        foreach (var (row, exercise) in await LoadPending(session, cancel))
        {
            var judgment = await Judge(exercise, row.Response, cancel);
            if (judgment is null)
            {
                return false;
            }

            if (judgment.Fault is { } fault)
            {
                LogFault(log, fault, row.QuestionId);
            }

            // A gap in the judge isn't the candidate's mistake, so a reviewer decides.
            var verdict = judgment.IsUnsupported ? Verdict.Unknown : judgment.Verdict;
            await transactions.Run(db => SaveVerdict(db, row, verdict), cancel);
        }

        return true;
    }

    /// <summary>Queries a session's answers that are waiting for a verdict.</summary>
    internal static IQueryable<AttemptRow> QueryPending(InterviewDb db, Guid session) =>
        db.Attempts.Where(row => row.SessionId == session && row.Verdict == StoredVerdicts.Pending);

    [LoggerMessage(LogLevel.Error, "The judge failed on an answer to {Exercise}, which goes to a reviewer.")]
    private static partial void LogFault(ILogger log, Exception fault, string exercise);

    /// <summary>Rows are immutable, so this replaces the row, unless newer text has already replaced it.</summary>
    private static async Task SaveVerdict(InterviewDb db, AttemptRow judged, Verdict verdict)
    {
        await db.LockSession(judged.SessionId!.Value);
        var unchangedAnswers = QueryPending(db, judged.SessionId.Value)
            .Where(row => row.Index == judged.Index && row.Response == judged.Response);
        var rows = await unchangedAnswers.ToListAsync();
        await unchangedAnswers.ExecuteDeleteAsync();
        var item = db.SessionItems.Where(row => row.SessionId == judged.SessionId && row.Index == judged.Index);
        string? passingCode = null;
        if (verdict != Verdict.Holds)
        {
            passingCode = await item.Select(row => row.PassingCode).SingleOrDefaultAsync();
        }

        var countedVerdict = passingCode is null ? verdict : Verdict.Holds;
        var failedCode = passingCode is null ? null : judged.Response;
        foreach (var row in rows)
        {
            await item.ExecuteUpdateAsync(items => items.SetProperty(itemRow => itemRow.FailedCode, failedCode));
            await AttemptLog.Add(db, row with
            {
                Response = passingCode ?? row.Response,
                Score = CodeQuestion.GetScore(countedVerdict) ?? 0,
                Verdict = countedVerdict.Word(),
            });
        }
    }

    private async Task<Judgment?> Judge(CodeQuestion? exercise, string code, CancellationToken cancel)
    {
        // If the exercise can no longer be loaded, a reviewer decides.
        if (exercise is null)
        {
            return new Judgment(Verdict.Unknown, "");
        }

        return await queue.Run(asker: null, stop => exercise.Judge(code, stop), cancel);
    }

    private async Task SavePassingCode(InterviewDb db, Guid session, CodeQuestion exercise, string code)
    {
        await db.LockSession(session);
        var row = await db.Sessions.SingleOrDefaultAsync(sessionRow => sessionRow.Id == session);
        if (row is null || !row.AcceptsText(time.GetNow()))
        {
            return;
        }

        db.MarkLearnerChanged(row.UserId);
        await db.SessionItems.Where(item => item.SessionId == session && item.ContentHash == exercise.ContentHash)
            .ExecuteUpdateAsync(items => items.SetProperty(item => item.PassingCode, code));
    }

    private async Task<List<(AttemptRow Row, CodeQuestion? Exercise)>> LoadPending(
        Guid session, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var waiting = new List<(AttemptRow, CodeQuestion?)>();
        foreach (var row in await QueryPending(db, session).ToListAsync(cancel))
        {
            var question = await questions.Load(db, row.QuestionId, row.ContentHash, cancel);
            waiting.Add((row, question as CodeQuestion));
        }

        return waiting;
    }
}
