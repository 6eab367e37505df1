using Interview.Mocks.Sessions;
using Interview.Practice.Partners;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Partners;

/// <summary>Pairs users who are searching for a practice partner.</summary>
public sealed class Matchmaker(MatchStore store, ILogger<Matchmaker> log)
{
    /// <summary>How long after their last search a user is still matched and invited.</summary>
    internal static TimeSpan ActiveDuration { get; } = TimeSpan.FromDays(7);

    /// <summary>Starts a user's partner search, and proposes the chosen offer if it's still available.</summary>
    /// <param name="chosen">
    /// The start time and partner level of the chosen offer, or null to match automatically.
    /// </param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>The proposed match's ID, or null if none was proposed.</returns>
    public async Task<Guid?> StartSearch(
        Guid user, (DateTimeOffset Start, InterviewLevel Level)? chosen = null, CancellationToken cancel = default)
    {
        Guid? partner = null;
        if (chosen is not null)
        {
            partner = await store.Read(context => FindPartner(context, user, chosen), cancel);
        }

        return await store.Update<Guid?>(async context =>
        {
            var people = await context.People.Read(row => row.UserId == user || row.UserId == partner);
            var own = people.Find(partnerUser => partnerUser.Id == user);
            if (own is not { Access: PartnerAccess.Open, CanBook: true })
            {
                return null;
            }

            own.Row.IsLooking = true;
            own.Row.ActiveUntil = context.Now + ActiveDuration;
            own.Row.WaitsSince ??= context.Now;
            var other = people.Find(partnerUser => partnerUser.Id == partner);
            if (other is not { IsWaiting: true } || !own.IsWaiting)
            {
                return null;
            }

            var offer = PartnerFit.FindOffer(own.Seeker, other.Seeker, context.Now);
            if (offer is null || offer.Slot.Start != chosen?.Start)
            {
                return null;
            }

            return MatchBooking.Propose(context, MatchOrigin.Paired, (own, other), offer.Slot, isWanted: true).Id;
        }, cancel);
    }

    /// <summary>Stops a user's search and withdraws their open proposals. Agreed matches are kept.</summary>
    public Task Stop(Guid user, CancellationToken cancel = default) =>
        store.Update(context => StopSearching(context, user), cancel);

    internal static async Task StopSearching(MatchContext context, Guid user)
    {
        var own = await context.People.Find(user);
        if (own is null)
        {
            return;
        }

        foreach (var seat in own.Seats.Where(seat => seat.Match is { State: MatchState.Proposed, WasAgreed: false }))
        {
            await MatchBooking.End(context, seat.Match, MatchState.Withdrawn, by: seat);
        }

        own.Row.IsLooking = false;
        own.Row.WaitsSince = null;
        own.Row.ActiveUntil = context.Now;
    }

    /// <summary>Pairs waiting users, and invites partners for the rest. Safe to run on several nodes at once.</summary>
    /// <remarks>
    /// The search doesn't block writers: the transaction only checks that each result is still valid.
    /// </remarks>
    public async Task Match(CancellationToken cancel = default)
    {
        var (pairs, invitations) = await store.Read(Search, cancel);
        foreach (var offer in pairs)
        {
            await WorkItem.Run(
                log, offer.Seeker.Id, () => store.Update(context => PairIfAvailable(context, offer), cancel), cancel);
        }

        foreach (var offers in invitations.GroupBy(offer => offer.Seeker.Id))
        {
            await WorkItem.Run(
                log, offers.Key, () => store.Update(context => SendInvitations(context, offers), cancel), cancel);
        }
    }

    private static async Task<(IReadOnlyList<Offer> Pairs, IReadOnlyList<Offer> Invitations)> Search(
        MatchContext context)
    {
        var people = await context.People.ListActive();
        var now = context.Now;
        var pairs = Pairing.Pair([.. people.Where(user => user.IsWaiting).Select(user => user.Seeker)], now);
        var paired = pairs.SelectMany(pair => new[] { pair.Seeker.Id, pair.Partner.Id }).ToHashSet();
        var unpaired = people.FindAll(user => !paired.Contains(user.Id));
        var waiting = unpaired.Where(user => user.IsWaiting).Select(user => user.Seeker).ToList();
        var inviters = unpaired
            .Where(user => IsDueForInvitations(user, now) && PartnerOutreach.IsAlone(user.Seeker, waiting, now))
            .Select(user => user.Seeker);
        var invitable = unpaired.Where(user => user.CanBeInvited(now)).Select(user => user.Seeker);
        return (pairs, PartnerOutreach.CreateInvitations(inviters, invitable, now));
    }

    private static async Task<Guid?> FindPartner(
        MatchContext context, Guid user, (DateTimeOffset Start, InterviewLevel Level)? chosen)
    {
        var people = await context.People.Read(row => row.UserId == user || row.ActiveUntil > context.Now);
        var own = people.Find(person => person.Id == user);
        if (own is null)
        {
            return null;
        }

        var waiting = people.Where(person => person.IsWaiting).Select(person => person.Seeker);
        var chosenOffer = PartnerFit.FindOffers(own.Seeker, waiting, context.Now)
            .FirstOrDefault(offer => (offer.Slot.Start, (InterviewLevel)offer.Partner.Level) == chosen);
        return chosenOffer?.Partner.Id;
    }

    private static bool IsDueForInvitations(PartnerUser person, DateTimeOffset now) =>
        person.IsWaiting && now >= person.Row.AskedAroundAt + PartnerOutreach.RetryInterval;

    private static async Task PairIfAvailable(MatchContext context, Offer planned)
    {
        var pair = await context.FindPair(planned.Seeker.Id, planned.Partner.Id);
        if (pair is not ({ IsWaiting: true } seeker, { IsWaiting: true } partner))
        {
            return;
        }

        var offer = PartnerFit.FindOffer(seeker.Seeker, partner.Seeker, context.Now);
        if (offer is null)
        {
            return;
        }

        MatchBooking.Propose(context, MatchOrigin.Paired, (seeker, partner), offer.Slot, isWanted: false);
    }

    private static async Task SendInvitations(MatchContext context, IGrouping<Guid, Offer> offers)
    {
        var ids = offers.Select(offer => offer.Partner.Id).Append(offers.Key).ToList();
        var users = await context.People.Read(row => ids.Contains(row.UserId));
        var people = users.ToDictionary(person => person.Id);
        if (!people.TryGetValue(offers.Key, out var seeker) || !IsDueForInvitations(seeker, context.Now))
        {
            return;
        }

        foreach (var offer in offers)
        {
            Invite(context, seeker, people.GetValueOrDefault(offer.Partner.Id), offer.Slot);
        }

        seeker.Row.AskedAroundAt = context.Now;
    }

    private static void Invite(MatchContext context, PartnerUser seeker, PartnerUser? other, TimeSlot slot)
    {
        if (other is null || !other.CanBeInvited(context.Now))
        {
            return;
        }

        if (PartnerFit.CountSessions(seeker.Seeker, other.Seeker) == slot.Sessions)
        {
            other.Row.AskedAt = context.Now;
            MatchBooking.Propose(context, MatchOrigin.Asked, (seeker, other), slot, isWanted: true);
        }
    }
}
