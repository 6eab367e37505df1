using System.Security.Cryptography;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Practice.Partners;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>Proposes, books, and cancels matches.</summary>
internal static class MatchBooking
{
    /// <summary>Creates a proposed match between two users.</summary>
    /// <param name="kind">How the match originated.</param>
    /// <param name="people">The user who was searching, and the partner found for them.</param>
    /// <param name="isWanted">Whether the first user has already accepted.</param>
    public static MatchRow Propose(
        MatchContext context, MatchOrigin kind, (PartnerUser, PartnerUser) people, TimeSlot slot, bool isWanted)
    {
        var (first, other) = people;
        var match = new MatchRow
        {
            Id = Guid.CreateVersion7(context.Now),
            Kind = kind,
            Sessions = slot.Sessions,
            CallKey = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16)),
        };
        var asksFirst = slot.Sessions == 2
            ? TurnOrder.AsksFirst(first.Experience, other.Experience)
            : first.Seeker.WantsToAsk && other.Seeker.WantsToAnswer;
        match.Seats.AddRange(CreateSeat(match, first, asksFirst), CreateSeat(match, other, !asksFirst));
        var isEmailed = other.Seeker.GetsEmails && (isWanted || first.Seeker.GetsEmails);
        ProposeTime(context, match, slot, isWanted ? first.Id : null, isEmailed);
        context.Db.Matches.Add(match);
        return match;
    }

    /// <summary>Proposes a time to both users, or to the partner of the user who requested it.</summary>
    public static void ProposeTime(MatchContext context, MatchRow match, TimeSlot slot, Guid? wantedBy, bool isEmailed)
    {
        var isNow = match.Kind == MatchOrigin.Now;
        match.State = MatchState.Proposed;
        match.StartsAt = slot.Start;
        match.Minutes = slot.Minutes;
        match.AnswerBy = isNow
            ? context.Now + QueueMatching.AcceptTimeout
            : Deadlines.AnswerBy(context.Now, slot.Start, isEmailed);
        foreach (var seat in match.Seats)
        {
            seat.HasAgreed = seat.UserId == wantedBy;
            seat.RemindAt = null;
            seat.IsReminded = false;
            seat.News = seat.HasAgreed || isNow ? null : MatchEmailKind.Proposed;
        }
    }

    /// <summary>
    /// Records an acceptance. The second one books the match, unless either user is no longer available.
    /// </summary>
    public static async Task Accept(MatchContext context, MatchSeatRow seat, IReadOnlyList<string> designs)
    {
        var match = seat.Match;
        seat.HasAgreed = true;
        seat.News = null;
        if (seat.Other is not { HasAgreed: true } other)
        {
            return;
        }

        if (match.Kind == MatchOrigin.Now)
        {
            match.StartsAt = context.Now;
        }

        if (await context.FindPair(seat) is not var (own, partner) || !CanBook(match, own, partner))
        {
            await End(context, match, MatchState.Withdrawn);
            return;
        }

        match.State = MatchState.Agreed;
        seat.News = match.Kind == MatchOrigin.Now ? null : MatchEmailKind.Agreed;
        other.News = seat.News;
        var ownExperience = await LoadExperience(context.Db, own);
        var partnerExperience = await LoadExperience(context.Db, partner);
        var partnerWish = other.Answers ? partnerExperience.Wish : null;
        seat.Mock = seat.Answers ? TurnOrder.ChooseTask(ownExperience, partnerExperience, designs, partnerWish) : null;
        other.Mock = other.Answers ? TurnOrder.ChooseTask(partnerExperience, ownExperience, designs, seat.Mock) : null;
        await Book(context, own, seat);
        await Book(context, partner, other);

        // The first acceptance may be hours old, or made by the app on the user's behalf.
        if (match.Kind != MatchOrigin.Now)
        {
            other.RemindAt ??= context.Now;
        }
    }

    /// <summary>Ends a match. If it fell through, users resume searching, except the user who ended it.</summary>
    public static async Task End(MatchContext context, MatchRow match, MatchState state, MatchSeatRow? by = null)
    {
        var isBeingRescheduled = match is { State: MatchState.Proposed, WasAgreed: true };
        var isCalledOff = state == MatchState.Canceled || isBeingRescheduled;
        var wasBooked = match.State == MatchState.Agreed || match.WasAgreed;
        match.State = state;
        match.EndedAt = context.Now;
        match.Link = null;
        match.WaitsSince = null;
        foreach (var seat in match.Seats)
        {
            seat.HasEnded = seat == by;
            seat.RemindAt = null;
            seat.IsUnaware = isCalledOff && seat != by && match.Kind != MatchOrigin.Now;
            seat.News = seat.IsUnaware ? MatchEmailKind.Canceled : null;
            if (wasBooked)
            {
                await UpdateSearch(context, match, seat);
            }
        }
    }

    /// <summary>Updates a user's search for a partner after their booked match has ended.</summary>
    private static async Task UpdateSearch(MatchContext context, MatchRow match, MatchSeatRow seat)
    {
        var profile = await context.Db.Partners.AsTracking().SingleOrDefaultAsync(row => row.UserId == seat.UserId);
        if (profile is null)
        {
            return;
        }

        var isResponsible = seat.HasEnded || seat.IsKept == false;
        if (seat.WasLooking && !isResponsible && !match.HaveMet)
        {
            profile.IsLooking = true;
        }

        if (match.HaveMet && !profile.IsLooking)
        {
            profile.WaitsSince = null;
        }
    }

    private static MatchSeatRow CreateSeat(MatchRow match, PartnerUser person, bool asksFirst) => new()
    {
        MatchId = match.Id,
        Match = match,
        UserId = person.Id,
        Level = person.Row.Level,
        WasLooking = person.Row.IsLooking && match.Kind != MatchOrigin.Now,
        AsksFirst = asksFirst,
    };

    private static bool CanBook(MatchRow match, PartnerUser own, PartnerUser partner) =>
        PartnerFit.MayMeet(own.Seeker, partner.Seeker) && CanAccept(own, match) && CanAccept(partner, match);

    private static bool CanAccept(PartnerUser person, MatchRow match)
    {
        if (match.Kind != MatchOrigin.Now && !person.CanBook)
        {
            return false;
        }

        return !person.Seats.Any(
            seat => seat.Match.State == MatchState.Agreed && seat.Match.Slot.Period.Overlaps(match.Slot.Period));
    }

    /// <summary>Stops a user's search, withdraws their other proposals, and schedules a confirmation request.</summary>
    private static async Task Book(MatchContext context, PartnerUser person, MatchSeatRow seat)
    {
        var match = seat.Match;
        var reliability = person.Reliability;
        var usualReminder = Deadlines.RemindAt(match.StartsAt, person.Seeker.Zone, hasMissed: false);
        var earlyReminder = Deadlines.RemindAt(match.StartsAt, person.Seeker.Zone, hasMissed: reliability.Misses > 0);
        DateTimeOffset?[] reminders = [earlyReminder, usualReminder, match.StartsAt - Deadlines.ToCancel];
        seat.RemindAt = reminders.FirstOrDefault(time => time > context.Now);
        seat.MustConfirm = reliability.MustConfirm && seat.RemindAt is not null;
        if (match.Kind == MatchOrigin.Now)
        {
            person.Row.InLineUntil = context.Now;
        }
        else
        {
            person.Row.IsLooking = false;
        }

        foreach (var proposedSeat in person.Seats.Where(row => row.Match.State == MatchState.Proposed))
        {
            var proposal = proposedSeat.Match;
            var overlapsBooking = proposal.Slot.Period.Overlaps(match.Slot.Period);
            var isSuperseded = match.Kind != MatchOrigin.Now && !proposal.WasAgreed;
            if (overlapsBooking || isSuperseded)
            {
                await End(context, proposal, MatchState.Withdrawn);
            }
        }
    }

    private static async Task<Experience> LoadExperience(InterviewDb db, PartnerUser person)
    {
        var experience = person.Experience;
        var pastDesigns = await MockSeats.QueryForUser(db, person.Id).Select(row => row.Mock).Distinct().ToListAsync();
        var bookedDesigns = person.Seats
            .Where(seat => seat.Match.State == MatchState.Agreed)
            .SelectMany(seat => seat.Match.Seats)
            .Select(seat => seat.Mock)
            .OfType<string>();
        return experience with { Designs = [.. pastDesigns, .. bookedDesigns] };
    }
}
