using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Writing;

/// <summary>Checks that the database is writable, without waking the disk of an idle site.</summary>
/// <remarks>
/// A statement that changes no row fails if the database is read-only or locked. Only a real write shows that there's
/// room, so the check makes one at first, after any write has failed, and while the disk is nearly full.
/// </remarks>
public sealed class WriteCheck(ITransactionRunner transactions, PendingWrites writes, TimeProvider time)
{
    private long _failureCountAtLastWrite = -1;

    /// <summary>Throws if the database isn't writable.</summary>
    public async Task Run(CancellationToken cancel = default)
    {
        var failureCount = writes.FailureCount;
        var isInDoubt = failureCount != Volatile.Read(ref _failureCountAtLastWrite);
        await transactions.Run(async db =>
        {
            var id = Guid.NewGuid();
            if (isInDoubt || db.IsDiskNearlyFull())
            {
                db.Users.Add(new UserRow { Id = id, CreatedAt = time.GetNow() });
                await db.SaveChangesAsync();
            }

            return await db.Users.Where(user => user.Id == id).ExecuteDeleteAsync();
        }, cancel);
        Volatile.Write(ref _failureCountAtLastWrite, failureCount);
    }
}
