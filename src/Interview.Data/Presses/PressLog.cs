using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Presses;

/// <summary>Remembers the presses of forms' buttons for a day, so that one that arrives twice runs once.</summary>
public sealed class PressLog(ITransactionRunner transactions, TimeProvider time)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    /// <summary>Records a new press and returns null, or returns what became of it if it arrived before.</summary>
    public Task<EarlierPress?> Claim(Guid id) => transactions.Run(
        async db =>
        {
            var now = time.GetNow().ToUnixTimeMilliseconds();
            var added = await db.Database.ExecuteSqlAsync(
                $"INSERT INTO presses (id, at) VALUES ({id}, {now}) ON CONFLICT DO NOTHING");
            if (added == 1)
            {
                return null;
            }

            // Its first request may have released it just now. The next try then claims it.
            var earlier = await db.Presses.SingleOrDefaultAsync(row => row.Id == id);
            return new EarlierPress(TimeSpan.FromMilliseconds(now - (earlier?.At ?? now)), earlier?.Response);
        },
        CancellationToken.None);

    /// <summary>Records what a repeat of the press gets instead of running.</summary>
    public Task Complete(Guid id, string response) => transactions.Run(
        db => Query(db, id).ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Response, response)),
        CancellationToken.None);

    /// <summary>Forgets a press that has to run again if it's repeated, such as one that was refused.</summary>
    public Task Release(Guid id) => transactions.Run(db => Query(db, id).ExecuteDeleteAsync(), CancellationToken.None);

    public Task DeleteOld(CancellationToken cancel)
    {
        var oldest = (time.GetNow() - Lifetime).ToUnixTimeMilliseconds();
        return transactions.Run(db => db.Presses.Where(row => row.At < oldest).ExecuteDeleteAsync(), cancel);
    }

    private static IQueryable<PressRow> Query(InterviewDb db, Guid id) => db.Presses.Where(row => row.Id == id);
}
