using Interview.Data.Model;
using Interview.Practice.Partners;

namespace Interview.Data.Partners;

/// <summary>Applies a match's time-based state changes.</summary>
internal static class MatchTimeouts
{
    /// <summary>
    /// How long an unfinished match stays open after its scheduled end, once a partner has gone silent.
    /// </summary>
    private static readonly TimeSpan Overtime = TimeSpan.FromMinutes(10);

    /// <summary>Determines whether <see cref="Advance"/> may have something to do.</summary>
    public static bool IsDue(MatchRow match, DateTimeOffset now) => match.State switch
    {
        MatchState.Proposed => HasDeletedParticipant(match) || now >= match.AnswerBy,
        MatchState.Agreed => HasDeletedParticipant(match)
            || now >= match.StartsAt
            || match.Seats.Exists(seat => IsReminderDue(seat, now) || HasFailedToConfirm(seat, now)),
        _ => false,
    };

    public static async Task Advance(MatchContext context, MatchRow match)
    {
        var now = context.Now;
        if (!IsDue(match, now))
        {
            return;
        }

        if (match.State == MatchState.Proposed)
        {
            await MatchBooking.End(context, match, MatchState.Declined);
        }
        else if (HasDeletedParticipant(match))
        {
            await MatchSessions.ConvertToSolo(context, match, stays: match.Seats.FirstOrDefault());
            await MatchBooking.End(context, match, MatchState.Canceled);
        }
        else if (match.HasBegun)
        {
            await EndIfOver(context, match);
        }
        else if (IsTooLateToStart(match, now))
        {
            await HandleNoShow(context, match);
        }
        else if (match.Seats.Find(seat => HasFailedToConfirm(seat, now)) is { } unconfirmedSeat)
        {
            await MatchBooking.End(context, match, MatchState.Canceled, by: unconfirmedSeat);
            unconfirmedSeat.IsUnaware = true;
            unconfirmedSeat.News = MatchEmailKind.Canceled;
        }
        else
        {
            RequestConfirmations(match, now);
        }
    }

    /// <summary>
    /// Handles a match that at least one user missed. Missing a just-accepted match from the queue doesn't count as a
    /// no-show.
    /// </summary>
    public static async Task HandleNoShow(MatchContext context, MatchRow match)
    {
        foreach (var seat in match.Seats)
        {
            if (seat.HasCome)
            {
                seat.IsKept = true;
            }
            else
            {
                var isExcused = match.Kind == MatchOrigin.Now || seat.MayNotKnow;
                seat.IsKept = isExcused ? null : false;
            }
        }

        await MatchSessions.ConvertToSolo(context, match, stays: null);
        await MatchBooking.End(context, match, MatchState.Missed);
    }

    private static void RequestConfirmations(MatchRow match, DateTimeOffset now)
    {
        foreach (var seat in match.Seats.Where(seat => IsReminderDue(seat, now)))
        {
            seat.IsReminded = true;
            seat.News = MatchEmailKind.StillGood;
        }
    }

    private static bool HasDeletedParticipant(MatchRow match) => match.Seats.Count < 2;

    private static bool IsTooLateToStart(MatchRow match, DateTimeOffset now) => match.Slot.MinutesFrom(now) is null;

    private static bool IsReminderDue(MatchSeatRow seat, DateTimeOffset now) =>
        now >= seat.RemindAt && !seat.IsReminded;

    private static bool HasFailedToConfirm(MatchSeatRow seat, DateTimeOffset now) =>
        seat is { MustConfirm: true, RemindAt: not null } && now >= Deadlines.OffAt(seat.Match.StartsAt);

    private static async Task EndIfOver(MatchContext context, MatchRow match)
    {
        var bothSeenAt = match.Seats.Min(seat => seat.SeenAt);
        var quietSince = bothSeenAt > match.Slot.End ? bothSeenAt.Value : match.Slot.End;
        if (context.Now >= quietSince + Overtime || await MatchSessions.FindCurrent(context.Db, match) is null)
        {
            match.Seats.ForEach(seat => seat.IsKept = true);
            await MatchSessions.ConvertToSolo(context, match, stays: null);
            await MatchBooking.End(context, match, MatchState.Held);
        }
    }
}
