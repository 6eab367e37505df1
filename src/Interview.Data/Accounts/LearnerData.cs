using System.Runtime.CompilerServices;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Partners;
using Interview.Data.Sessions;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Accounts;

/// <summary>Exports and deletes all data stored about a learner.</summary>
public sealed class LearnerData(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>Returns a learner's rows from every table, keyed by title. The rows are read lazily.</summary>
    public IReadOnlyDictionary<string, IAsyncEnumerable<object>> Export(Guid learner)
    {
        var tables = LearnerTables.All.ToDictionary(
            table => table.Title, table => ReadRows(table, learner), StringComparer.Ordinal);

        // The learner wrote these, but they're part of other people's records.
        tables[LearnerTables.MockVersionsTitle] = tables[LearnerTables.MockVersionsTitle].Concat(
            Read(db => FrozenVersions.Query(db, learner)).Cast<FrozenVersions>().SelectMany(versions => versions.Rows));
        tables["events as interviewer"] = Read(db => LearnerMocks.ListEventsAsInterviewer(db, learner));
        tables["private notes as interviewer"] = Read(db => LearnerMocks.ListPrivateNotes(db, learner))
            .Concat(Read(db => LearnerMocks.ListFrozenPrivateNotes(db, learner))
                .Where(notes => notes is MockPaperRow { Text.Length: > 0 }));
        tables["feedback to partners"] = Read(db => LearnerMatches.ListSeatsWithFeedbackFrom(db, learner)
            .Select(seat => new { seat.Match.StartsAt, seat.Feedback }));
        return tables;
    }

    /// <summary>Deletes a learner, with or without an account, and all of their data.</summary>
    /// <remarks>The log keeps the ID, so that restoring a backup can repeat the deletion.</remarks>
    public Task Delete(Guid learner, CancellationToken cancel = default) => transactions.Run(async db =>
    {
        var now = time.GetNow();
        await UserActions.Apply(db, UserAction.Delete, learner, now);
        await UserActions.WriteAuditEntry(db, UserAction.Delete, account: learner, by: learner, now);
        return true;
    }, cancel);

    private Task<List<Guid?>> ListRunningExams(InterviewDb db, Guid learner, CancellationToken cancel) =>
        db.Sessions.WhereRunning(learner, time.GetNow())
            .Where(session => session.Mode == QuizMode.Exam)
            .Select(session => (Guid?)session.Id)
            .ToListAsync(cancel);

    private async IAsyncEnumerable<object> Read(
        Func<InterviewDb, IQueryable<object>> query, [EnumeratorCancellation] CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        await foreach (var row in query(db).AsAsyncEnumerable().WithCancellation(cancel))
        {
            yield return row;
        }
    }

    private async IAsyncEnumerable<object> ReadRows(
        LearnerTable table, Guid learner, [EnumeratorCancellation] CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        List<Guid?> runningExams = [];
        if (table.Row == typeof(AttemptRow))
        {
            runningExams = await ListRunningExams(db, learner, cancel);
        }

        await foreach (var row in table.Read(db, learner).WithCancellation(cancel))
        {
            if (row is AttemptRow answer)
            {
                yield return ExportedAnswer.Of(answer, isScoreKnown: !runningExams.Contains(answer.SessionId));
            }
            else
            {
                yield return row;
            }
        }
    }
}
