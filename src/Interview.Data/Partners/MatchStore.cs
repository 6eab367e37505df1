using Interview.Data.Model;
using Interview.Data.Outages;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>Reads and updates matches. Updates are serialized across all nodes, so no one is double-booked.</summary>
public sealed class MatchStore(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    PartnerOptions options,
    DatabaseStatus database,
    TimeProvider time)
{
    internal async Task<T> Read<T>(Func<MatchContext, Task<T>> read, CancellationToken cancel)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await read(new MatchContext(db, options, time.GetNow(), isChange: false, database.LatestOutage));
    }

    /// <summary>Runs an update in a transaction and saves its changes to the rows it read.</summary>
    internal Task<T> Update<T>(
        Func<MatchContext, Task<T>> change, CancellationToken cancel) => transactions.Run(async db =>
    {
        await db.LockMatches();
        var result = await change(new MatchContext(db, options, time.GetNow(), isChange: true, database.LatestOutage));
        await db.SaveChangesAsync();
        return result;
    }, cancel);

    /// <summary>
    /// Updates a user's own seat after applying any due state changes. Returns the default if they have no seat.
    /// </summary>
    internal Task<T?> Update<T>(
        Guid user, Guid match, Func<MatchContext, MatchSeatRow, Task<T>> change, CancellationToken cancel) => Update(
        async context =>
        {
            var seat = await context.FindSeat(user, match);
            if (seat is null)
            {
                return default;
            }

            await MatchTimeouts.Advance(context, seat.Match);
            return await change(context, seat);
        },
        cancel);

    /// <summary>Runs an update that has no result.</summary>
    internal Task Update(Func<MatchContext, Task> change, CancellationToken cancel) => Update<bool>(async context =>
    {
        await change(context);
        return true;
    }, cancel);

    /// <summary>Updates a user's own seat with a change that needs no further queries.</summary>
    internal Task<MatchOutcome> UpdateSeat(
        Guid user, Guid match, Func<MatchSeatRow, MatchOutcome> change, CancellationToken cancel) =>
        Update(user, match, (_, seat) => Task.FromResult(change(seat)), cancel);
}
