using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Practice.Partners;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>The queue for instant partner matches. A user stays queued only while their page keeps polling.</summary>
public sealed class PartnerQueue(MatchStore store, ITransactionRunner transactions)
{
    /// <summary>How long a page's heartbeat is valid. The page sends one every few seconds.</summary>
    private static readonly TimeSpan HeartbeatTimeout = TimeSpan.FromSeconds(20);

    /// <summary>
    /// Joins the queue or renews the user's place, and proposes a match if a compatible partner is queued.
    /// </summary>
    /// <returns>The user's queue status, or null if they can't use matching.</returns>
    /// <remarks>Every waiting page polls this, so it takes the global lock only to change a match.</remarks>
    public async Task<PartnerQueueStatus?> JoinOrRenew(Guid user, CancellationToken cancel = default)
    {
        var (queue, now) = await LoadQueue(user, cancel);
        var due = ListDueMatches(queue, now);
        if (due.Count > 0)
        {
            await AdvanceMatches(due, cancel);
            (queue, now) = await LoadQueue(user, cancel);
        }

        var own = queue.Find(person => person.Id == user);
        if (own is not { Access: PartnerAccess.Open })
        {
            return null;
        }

        var match = FindCurrentMatch(own, now);
        await RenewPlace(own, match, now, cancel);
        var others = queue.FindAll(
            other => FindCurrentMatch(other, now) is null && PartnerFit.CountSessions(own.Seeker, other.Seeker) > 0);
        if (match is null && QueueMatching.Offer(ToQueuedSeeker(own), others.Select(ToQueuedSeeker), now) is { } offer)
        {
            match = await store.Update(context => Propose(context, user, offer.Partner.Id), cancel);
        }

        return new PartnerQueueStatus(own.Row.Level, others.Count, match)
        {
            Reach = QueueMatching.Reach(own.Row.InLineSince, now),
            WantsToAnswer = own.Seeker.WantsToAnswer,
        };
    }

    /// <summary>Removes a user from the queue.</summary>
    public Task Leave(Guid user, CancellationToken cancel = default) => store.Update(
        context => context.Db.Partners.Where(row => row.UserId == user)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.InLineUntil, DateTimeOffset.UnixEpoch)),
        cancel);

    /// <summary>Returns the open match from the queue, or another match whose room is open.</summary>
    private static Guid? FindCurrentMatch(PartnerUser person, DateTimeOffset now) =>
        person.Seats.FirstOrDefault(seat => IsCurrent(seat.Match, now))?.MatchId;

    private static bool IsCurrent(MatchRow match, DateTimeOffset now)
    {
        var isRoomOpen = match.State == MatchState.Agreed && now >= match.StartsAt - Deadlines.ToPrepare;
        return isRoomOpen || match is { EndedAt: null, Kind: MatchOrigin.Now };
    }

    /// <summary>Proposes a match if both are still available, and returns the user's open match, if any.</summary>
    private static async Task<Guid?> Propose(MatchContext context, Guid user, Guid partner)
    {
        if (await context.FindPair(user, partner) is not var (own, other))
        {
            return null;
        }

        var areAvailable = IsAvailable(own, context.Now) && IsAvailable(other, context.Now);
        if (areAvailable && QueueMatching.Offer(ToQueuedSeeker(own), [ToQueuedSeeker(other)], context.Now) is { } offer)
        {
            return MatchBooking.Propose(context, MatchOrigin.Now, (own, other), offer.Slot, isWanted: false).Id;
        }

        return FindCurrentMatch(own, context.Now);
    }

    private static bool IsAvailable(PartnerUser person, DateTimeOffset now) =>
        person.Row.InLineUntil > now && FindCurrentMatch(person, now) is null;

    private static Seeker ToQueuedSeeker(PartnerUser person) => person.Seeker with { Since = person.Row.InLineSince };

    private Task<(List<PartnerUser> Queue, DateTimeOffset Now)> LoadQueue(
        Guid user, CancellationToken cancel) => store.Read(
        async context =>
            (await context.People.Read(row => row.UserId == user || row.InLineUntil > context.Now), context.Now),
        cancel);

    private static List<Guid> ListDueMatches(List<PartnerUser> queue, DateTimeOffset now) =>
    [
        .. queue.SelectMany(person => person.Seats)
            .Where(seat => seat.Match.Kind == MatchOrigin.Now && MatchTimeouts.IsDue(seat.Match, now))
            .Select(seat => seat.MatchId),
    ];

    private Task AdvanceMatches(List<Guid> ids, CancellationToken cancel) => store.Update(async context =>
    {
        foreach (var match in await context.Matches.Where(row => ids.Contains(row.Id)).ToListAsync())
        {
            await MatchTimeouts.Advance(context, match);
        }
    }, cancel);

    private async Task RenewPlace(PartnerUser person, Guid? match, DateTimeOffset now, CancellationToken cancel)
    {
        // A page in a background tab polls slowly, but keeps its place.
        var hasLostPlace = now >= person.Row.InLineUntil + Deadlines.Silence;
        if (hasLostPlace)
        {
            person.Row.InLineSince = now;
        }

        var isBooked = person.Seats.Any(seat => seat.MatchId == match && seat.Match.State == MatchState.Agreed);
        if (!isBooked)
        {
            await RenewQueueEntry(person.Row, now + HeartbeatTimeout, cancel);
        }
    }

    /// <summary>Does nothing if the user has left the queue since their row was read.</summary>
    private Task<int> RenewQueueEntry(
        PartnerRow loaded, DateTimeOffset until, CancellationToken cancel) => transactions.Run(
        db => db.Partners.Where(row => row.UserId == loaded.UserId && row.InLineUntil == loaded.InLineUntil)
            .ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.InLineSince, loaded.InLineSince)
                .SetProperty(row => row.InLineUntil, until)),
        cancel);
}
