using Interview.Data.Accounts;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Visitors;

/// <summary>Learners without an account who have not come back.</summary>
public sealed class IdleVisitors
{
    private readonly ITransactionRunner _transactions;
    private readonly IDbContextFactory<InterviewDb> _contexts;
    private readonly TimeProvider _time;
    private readonly ILogger _log;

    internal IdleVisitors(
        ITransactionRunner transactions,
        IDbContextFactory<InterviewDb> contexts,
        TimeProvider time,
        ILogger<IdleVisitors> log)
    {
        _transactions = transactions;
        _contexts = contexts;
        _time = time;
        _log = log;
    }

    /// <summary>Deletes everyone who has added nothing for some time, with all that is theirs.</summary>
    /// <param name="idle">That time.</param>
    /// <param name="cancel">Stops it; who is deleted by then stays so.</param>
    /// <returns>How many there were.</returns>
    public async Task<int> Delete(TimeSpan idle, CancellationToken cancel = default)
    {
        var since = _time.GetNow() - idle;
        var deleted = 0;
        foreach (var visitor in await ListWithoutAnswers(since, cancel))
        {
            await WorkItem.Run(_log, visitor, async () =>
            {
                if (await _transactions.Run(db => DeleteIfIdle(db, visitor, since), cancel))
                {
                    deleted++;
                }
            }, cancel);
        }

        return deleted;
    }

    private async Task<List<Guid>> ListWithoutAnswers(DateTimeOffset since, CancellationToken cancel)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        return await db.Users
            .Where(user => user.CreatedAt < since
                && !db.Accounts.Any(account => account.Id == user.Id)
                && !db.Attempts.Any(answer => answer.UserId == user.Id && answer.At >= since))
            .Select(user => user.Id)
            .ToListAsync(cancel);
    }

    /// <summary>Looks again, as the visitor may have come back or signed up meanwhile.</summary>
    private static async Task<bool> DeleteIfIdle(InterviewDb db, Guid visitor, DateTimeOffset since)
    {
        await db.LockUser(visitor);
        if (await db.Accounts.AnyAsync(account => account.Id == visitor))
        {
            return false;
        }

        foreach (var table in LearnerTables.All)
        {
            if (await table.HasRowsSince(db, visitor, since))
            {
                return false;
            }
        }

        // Staying away isn't a withdrawal: a team keeps its candidates until its own deletion date.
        await LearnerTables.Delete(db, visitor);
        return true;
    }
}
