using Interview.Data.Model;
using Interview.Practice.Partners;

namespace Interview.Data.Partners;

/// <summary>Handles entering and leaving a match's room, and tracks presence.</summary>
public sealed class MatchRooms(MatchStore store)
{
    /// <summary>Admits a user to a match's room, which opens ten minutes before the start.</summary>
    /// <returns>The current session's ID, or null if the room isn't open.</returns>
    public Task<Guid?> Enter(Guid user, Guid match, CancellationToken cancel = default) =>
        store.Update<Guid?>(async context =>
        {
            var seat = await MatchStore.AdvanceToSeat(context, user, match);
            if (seat is not { Match.State: MatchState.Agreed }
                || context.Now < seat.Match.StartsAt - Deadlines.ToPrepare)
            {
                return null;
            }

            if (await context.FindPair(seat) is not var (own, other) || !PartnerFit.MayMeet(own.Seeker, other.Seeker))
            {
                await MatchSessions.ConvertToSolo(context, seat.Match, stays: null);
                await MatchBooking.End(context, seat.Match, MatchState.Canceled);
                return null;
            }

            seat.ArrivedAt ??= context.Now;
            seat.RemindAt = null;
            seat.Note = null;
            await RecordPresence(context, seat, isEntering: true);
            var session = await MatchSessions.FindCurrent(context.Db, seat.Match);
            return session?.Id;
        }, cancel);

    /// <summary>
    /// Records a presence heartbeat, and marks the match's status as seen. If the partner's heartbeats have stopped,
    /// the clock pauses, and after three minutes the candidate can continue alone.
    /// </summary>
    public Task RecordHeartbeat(Guid user, Guid match, CancellationToken cancel = default) =>
        store.Update(user, match, async (context, seat) =>
        {
            if (seat is { ArrivedAt: not null, Match.State: MatchState.Agreed })
            {
                await RecordPresence(context, seat, isEntering: false);
                await CheckPartnerPresence(context, seat);
            }

            seat.IsUnaware = false;
            return new Done();
        }, cancel);

    /// <summary>Declines a proposal, cancels a match, stops waiting for a partner, or leaves the room.</summary>
    public Task Leave(Guid user, Guid match, CancellationToken cancel = default) =>
        store.Update(user, match, async (context, seat) =>
        {
            await Leave(context, seat, canMiss: true);
            return new Done();
        }, cancel);

    /// <summary>Cancels a match whose partner is overdue to confirm, and resumes the user's search.</summary>
    public Task CancelUnconfirmed(Guid user, Guid match, CancellationToken cancel = default) =>
        store.Update(user, match, async (context, seat) =>
        {
            if (IsConfirmationOverdue(seat.Other, context.Now))
            {
                await MatchSessions.ConvertToSolo(context, seat.Match, stays: null);
                await MatchBooking.End(context, seat.Match, MatchState.Canceled, by: seat.Other);
                seat.IsUnaware = false;
                seat.News = null;
                seat.Other!.IsUnaware = true;
                seat.Other.News = MatchEmailKind.Canceled;
            }

            return new Done();
        }, cancel);

    internal static bool IsPresent(MatchSeatRow? seat, DateTimeOffset now) => now < seat?.SeenAt + Deadlines.Silence;

    /// <summary>
    /// Determines whether canceling now counts as a no-show. It doesn't if the partner has left a confirmation request
    /// unanswered for an hour.
    /// </summary>
    internal static bool IsTooLateToCancel(MatchSeatRow seat, DateTimeOffset now)
    {
        if (seat.Match.Kind == MatchOrigin.Now || now <= seat.Match.StartsAt - Deadlines.ToCancel)
        {
            return false;
        }

        var isExcused = IsConfirmationOverdue(seat.Other, now) || seat.HasCome || seat.MayNotKnow;
        return !isExcused;
    }

    internal static bool IsConfirmationOverdue(MatchSeatRow? seat, DateTimeOffset now) =>
        seat?.RemindAt is { } remindAt && now >= Deadlines.ConfirmBy(remindAt, seat.Match.StartsAt);

    /// <summary>Ends an open match at a user's request. The result depends on how far the match has come.</summary>
    /// <param name="canMiss">Whether a late cancellation counts as a no-show.</param>
    internal static async Task Leave(MatchContext context, MatchSeatRow seat, bool canMiss)
    {
        var match = seat.Match;
        var now = context.Now;
        if (match.State == MatchState.Proposed)
        {
            await MatchBooking.End(
                context, match, seat.HasAgreed ? MatchState.Withdrawn : MatchState.Declined, by: seat);
            if (seat.HasAgreed && match.Kind != MatchOrigin.Now)
            {
                // Otherwise, the same match would be proposed again.
                await Matchmaker.StopSearching(context, seat.UserId);
            }
        }
        else if (match is { State: MatchState.Agreed, HasBegun: true })
        {
            await LeaveEarly(context, leaver: IsPresent(seat.Other, now) ? seat : seat.Other!);
        }
        else if (match.State == MatchState.Agreed && seat.HasCome && now >= match.StartsAt + TimeSlot.Grace)
        {
            await MatchTimeouts.HandleNoShow(context, match);
        }
        else if (match.State == MatchState.Agreed)
        {
            var isNoShow = canMiss && IsTooLateToCancel(seat, now);
            seat.IsKept = isNoShow ? false : null;
            await MatchSessions.ConvertToSolo(context, match, stays: null);
            await MatchBooking.End(context, match, MatchState.Canceled, by: seat);
        }
    }

    /// <summary>Records that a user is in the room. The session length is fixed once both are.</summary>
    private static async Task RecordPresence(MatchContext context, MatchSeatRow seat, bool isEntering)
    {
        var match = seat.Match;
        var isPartnerPresent = IsPresent(seat.Other, context.Now);
        seat.SeenAt = context.Now;
        if (!match.HasBegun && (isEntering || isPartnerPresent))
        {
            match.HasBegun = isPartnerPresent;
            await MatchSessions.AssignSeats(context, seat, match.Slot.MinutesFrom(context.Now)!.Value);
        }
    }

    private static async Task CheckPartnerPresence(MatchContext context, MatchSeatRow seat)
    {
        var match = seat.Match;
        var isPartnerPresent = IsPresent(seat.Other, context.Now);
        if (isPartnerPresent && match.WaitsSince is null)
        {
            return;
        }

        var session = await MatchSessions.FindCurrent(context.Db, match);
        if (session is not { IsStarted: true })
        {
            // Between sessions, there's no clock to stop.
            match.WaitsSince = null;
            return;
        }

        var interviewer = session.Candidate.Other!.UserId;
        var hasJustDropped = !isPartnerPresent && match.WaitsSince is null;
        if (isPartnerPresent || hasJustDropped)
        {
            match.WaitsSince = isPartnerPresent ? null : context.Now;
            if (hasJustDropped || await MatchSessions.WasPausedForAbsence(context.Db, session))
            {
                await MatchSessions.SetClock(context, session, interviewer, runs: isPartnerPresent);
            }

            await MatchSessions.NotifyRooms(context.Db, match);
        }
        else if (context.Now >= match.WaitsSince + Deadlines.ToReturn)
        {
            await LeaveEarly(context, leaver: seat.Other!);
        }
    }

    /// <summary>
    /// Ends a match that a partner left early. Both users showed up, so both count as having attended. A lost
    /// connection never counts against them.
    /// </summary>
    private static async Task LeaveEarly(MatchContext context, MatchSeatRow leaver)
    {
        var match = leaver.Match;
        var sessions = await MatchSessions.ListForMatch(context.Db, match);
        var isOnlyFirstOfTwoStarted = sessions.Count == 2 && sessions[0].IsStarted && !sessions[1].IsStarted;
        leaver.OwesInterview = isOnlyFirstOfTwoStarted && sessions[0].Candidate == leaver;
        match.Seats.ForEach(seat => seat.IsKept = true);
        await MatchSessions.ConvertToSolo(context, match, stays: leaver.Other);
        await MatchBooking.End(context, match, MatchState.Left, by: leaver);
    }
}
