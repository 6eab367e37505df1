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

    /// <summary>Updates a user's own seat after applying any due state changes.</summary>
    internal Task<Result<Done>> Update(
        Guid user, Guid match, Func<MatchContext, MatchSeatRow, Task<Result<Done>>> change, CancellationToken cancel) =>
        Update<Result<Done>>(async context =>
        {
            var seat = await AdvanceToSeat(context, user, match);
            if (seat is null)
            {
                return MatchRefusal.Missing;
            }

            return await change(context, seat);
        }, cancel);

    /// <summary>Applies a match's due state changes, and returns the user's seat, or null if they have none.</summary>
    internal static async Task<MatchSeatRow?> AdvanceToSeat(MatchContext context, Guid user, Guid match)
    {
        var seat = await context.FindSeat(user, match);
        if (seat is not null)
        {
            await MatchTimeouts.Advance(context, seat.Match);
        }

        return seat;
    }

    /// <summary>Runs an update that has no result.</summary>
    internal Task Update(Func<MatchContext, Task> change, CancellationToken cancel) => Update<bool>(async context =>
    {
        await change(context);
        return true;
    }, cancel);

    /// <summary>Updates a user's own seat with a change that needs no further queries.</summary>
    internal Task<Result<Done>> UpdateSeat(
        Guid user, Guid match, Func<MatchSeatRow, Result<Done>> change, CancellationToken cancel) =>
        Update(user, match, (_, seat) => Task.FromResult(change(seat)), cancel);
}
