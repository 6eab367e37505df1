using Interview.Data.Accounts;
using Interview.Data.Deletions;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Visitors;

/// <summary>Deletes inactive learners who have no account.</summary>
public sealed class IdleVisitors(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    TimeProvider time,
    ILogger<IdleVisitors> log)
{
    /// <summary>
    /// Deletes the visitors who have saved nothing for the given period, along with all of their data.
    /// </summary>
    /// <param name="idle">The minimum period of inactivity.</param>
    /// <param name="cancel">Cancels the remaining deletions. Completed deletions aren't undone.</param>
    /// <returns>The number of visitors deleted.</returns>
    public async Task<int> Delete(TimeSpan idle, CancellationToken cancel = default)
    {
        var since = time.GetNow() - idle;
        var deleted = 0;
        foreach (var visitor in await ListWithoutAnswers(since, cancel))
        {
            await WorkItem.Run(log, visitor, async () =>
            {
                var wasDeleted = await transactions.Run(db => TryDeleteIdle(db, visitor, since), cancel);
                if (wasDeleted)
                {
                    deleted++;
                }
            }, cancel);
        }

        return deleted;
    }

    private async Task<List<Guid>> ListWithoutAnswers(DateTimeOffset since, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.Users
            .Where(user => user.CreatedAt < since
                && !db.Accounts.Any(account => account.Id == user.Id)
                && !db.Attempts.Any(answer => answer.UserId == user.Id && answer.At >= since))
            .Select(user => user.Id)
            .ToListAsync(cancel);
    }

    /// <summary>Deletes a visitor after rechecking that they haven't returned or signed up.</summary>
    private async Task<bool> TryDeleteIdle(InterviewDb db, Guid visitor, DateTimeOffset since)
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

        // Inactivity isn't a withdrawal: a team keeps its candidates until its own deletion date.
        var now = time.GetNow();
        await LearnerTables.Delete(db, visitor, now);
        await DeletionLog.Add(db, DeletionKind.IdleVisitor, visitor, now);
        return true;
    }
}
