using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Writing;

/// <summary>Ends each transaction by giving a new revision to the learners whose data it changed.</summary>
/// <remarks>
/// Their rows are locked last, and in the order of their IDs, so that writers of sessions and rooms can't deadlock with
/// each other over them.
/// </remarks>
internal sealed class RevisingTransactionRunner(ITransactionRunner transactions) : ITransactionRunner
{
    /// <inheritdoc/>
    public Task<T> Run<T>(Func<InterviewDb, Task<T>> work, CancellationToken cancel) => transactions.Run(async db =>
    {
        db.ChangedLearners = [];
        var result = await work(db);
        foreach (var user in db.ChangedLearners)
        {
            // Raw SQL, because every answer runs this, and ExecuteUpdate can't be compiled ahead.
            await db.Database.ExecuteSqlAsync($"UPDATE users SET revision = {Guid.NewGuid()} WHERE id = {user}");
        }

        return result;
    }, cancel);
}
