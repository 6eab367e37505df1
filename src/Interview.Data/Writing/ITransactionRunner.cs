using Interview.Data.Model;

namespace Interview.Data.Writing;

/// <summary>The only way to write: a unit of work's reads and writes are consistent and atomic.</summary>
/// <remarks>Accounts are the one exception.</remarks>
public interface ITransactionRunner
{
    /// <summary>Runs work in a transaction, and returns its result after the commit.</summary>
    /// <param name="work">The work. It must use only the given context, and may be retried after a conflict.</param>
    /// <param name="cancel">Cancels the wait. Work that's already queued still runs and commits.</param>
    Task<T> Run<T>(Func<InterviewDb, Task<T>> work, CancellationToken cancel);

    /// <summary>Runs work that has no result in a transaction, and completes after the commit.</summary>
    Task Run(Func<InterviewDb, Task> work, CancellationToken cancel) => Run<bool>(async db =>
    {
        await work(db);
        return true;
    }, cancel);

    /// <summary>Runs work in a transaction that locks a learner, and changes their revision.</summary>
    Task<T> RunForLearner<T>(Guid user, Func<InterviewDb, Task<T>> work, CancellationToken cancel) => Run(async db =>
    {
        await db.LockUser(user);
        return await work(db);
    }, cancel);
}
