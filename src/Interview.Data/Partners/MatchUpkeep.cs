using Interview.Data.Emails;
using Interview.Data.Model;
using Interview.Practice.Partners;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Partners;

/// <summary>Performs background maintenance of matches.</summary>
public sealed class MatchUpkeep(MatchStore store, ILogger<MatchUpkeep> log)
{
    /// <summary>
    /// Ends overdue and disallowed matches, requests confirmations, reveals feedback that has waited a day, and deletes
    /// old declined or withdrawn proposals.
    /// </summary>
    public async Task Advance(CancellationToken cancel = default)
    {
        var (due, barred, hasCleanup) = await store.Read(LoadDueWork, cancel);
        foreach (var match in due)
        {
            await WorkItem.Run(log, match, () => AdvanceMatch(match, barred, cancel), cancel);
        }

        if (!hasCleanup)
        {
            return;
        }

        await store.Update(async context =>
        {
            foreach (var seat in await QueryDueFeedback(context).AsTracking().ToListAsync())
            {
                MatchFeedback.Release(context, seat);
            }

            return await QueryStaleMatches(context).ExecuteDeleteAsync();
        }, cancel);
    }

    /// <summary>Queues an email for each pending notification, exactly once across all nodes.</summary>
    /// <param name="cancel">Cancels the remaining notifications, which stay pending.</param>
    public async Task EnqueueNotifications(CancellationToken cancel = default)
    {
        var pending = await store.Read(
            context => context.Db.MatchSeats.Where(seat => seat.News != null).ToListAsync(cancel), cancel);
        foreach (var seat in pending)
        {
            await WorkItem.Run(log, seat.MatchId, () => Notify(seat.UserId, seat.MatchId, cancel), cancel);
        }
    }

    private Task AdvanceMatch(Guid id, HashSet<Guid> barred, CancellationToken cancel) =>
        store.Update(async context =>
        {
            var match = await context.Matches.SingleOrDefaultAsync(row => row.Id == id);
            if (match is null)
            {
                return;
            }

            await MatchTimeouts.Advance(context, match);
            if (barred.Contains(id) && match.EndedAt is null)
            {
                await MatchSessions.ConvertToSolo(context, match, stays: null);
                var endState = match.State == MatchState.Agreed ? MatchState.Canceled : MatchState.Withdrawn;
                await MatchBooking.End(context, match, endState);
            }
        }, cancel);

    private Task Notify(Guid user, Guid match, CancellationToken cancel) => store.Update(async context =>
    {
        // Another node may have queued it.
        if (await context.FindSeat(user, match) is not { News: { } news } seat)
        {
            return;
        }

        seat.News = null;
        var lifetime = seat.Match.StartsAt - context.Now;
        if (context.Options.SendsEmails && lifetime > TimeSpan.Zero)
        {
            await EmailQueue.Replace(
                context.Db, EmailRow.ForAccount(user, new PendingMatch(match, news), context.Now, lifetime));
        }
    }, cancel);

    private static async Task<(List<Guid> Due, HashSet<Guid> Barred, bool HasCleanup)> LoadDueWork(MatchContext context)
    {
        var open = await context.Matches
            .Where(match => match.State == MatchState.Proposed || match.State == MatchState.Agreed).ToListAsync();
        var ids = open.SelectMany(match => match.Seats).Select(seat => seat.UserId).Distinct().ToList();
        var users = await context.People.Read(row => ids.Contains(row.UserId));
        var usersById = users.ToDictionary(user => user.Id);
        var barred = open.Where(match => IsBarred(match, usersById)).Select(match => match.Id).ToHashSet();
        var due = open.Where(match => MatchTimeouts.IsDue(match, context.Now))
            .Select(match => match.Id)
            .Union(barred)
            .ToList();
        var hasCleanup = await QueryDueFeedback(context).AnyAsync() || await QueryStaleMatches(context).AnyAsync();
        return (due, barred, hasCleanup);
    }

    /// <summary>Determines whether a match's two participants are no longer allowed to meet.</summary>
    private static bool IsBarred(MatchRow match, Dictionary<Guid, PartnerUser> usersById)
    {
        var users = match.Seats.ConvertAll(seat => usersById.GetValueOrDefault(seat.UserId));
        return users is [{ } first, { } second] && !PartnerFit.MayMeet(first.Seeker, second.Seeker);
    }

    private static IQueryable<MatchSeatRow> QueryDueFeedback(MatchContext context) =>
        context.Db.MatchSeats.Where(seat => seat.FeedbackDueAt != null && seat.FeedbackDueAt <= context.Now);

    /// <summary>Queries old declined or withdrawn proposals, except those that record a block of a partner.</summary>
    private static IQueryable<MatchRow> QueryStaleMatches(MatchContext context)
    {
        var before = context.Now - Matchmaker.ActiveDuration;
        return context.Db.Matches.Where(match =>
            (match.State == MatchState.Declined || match.State == MatchState.Withdrawn)
            && match.EndedAt < before && !match.Seats.Any(seat => seat.IsNeverAgain));
    }
}
