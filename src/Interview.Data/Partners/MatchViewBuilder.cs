using Interview.Data.Model;
using Interview.Practice.Partners;

namespace Interview.Data.Partners;

/// <summary>Builds a user's view of a match.</summary>
internal static class MatchViewBuilder
{
    private const int MaxAlternativeTimes = 6;

    public static async Task<MatchView> Build(MatchContext context, MatchSeatRow seat)
    {
        var match = seat.Match;
        var both = await context.FindPair(seat);
        var partner = CreatePartnerCard(seat, both);
        var showsOwnMock = match.EndedAt is not null || seat.Mock == both?.Own.Row.Wish;
        var view = new MatchView(
            match.Id, match.Kind, GetEffectiveState(match, context.Now), MatchTime.Of(match.Slot), partner)
        {
            OwnName = both?.Own.Row.Name ?? "",
            OwnLevel = seat.Level,
            HasAgreed = seat.HasAgreed,
            AnswerBy = match.AnswerBy,
            OtherTimes =
                [.. ListAlternativeTimes(seat, both, context.Now).Take(MaxAlternativeTimes).Select(MatchTime.Of)],
            AsksFirst = seat.AsksFirst,
            AskedMock = seat.Other?.Mock,
            OwnMock = showsOwnMock ? seat.Mock : null,
            HasArrived = match.State == MatchState.Agreed ? seat.ArrivedAt is not null : seat.HasCome,
            HasPartnerArrived = match.HasBegun || seat.Other is { HasCome: true },
            IsUnaware = seat.IsUnaware,
            HasEnded = seat.HasEnded,
            OwesExcuse = seat is { IsKept: false, Excuse: null },
            IsNeverAgain = seat.IsNeverAgain,
            HasReported = seat.Report is not null,
        };
        view = WithSessions(view, seat, await MatchSessions.ListForMatch(context.Db, match));
        return view.State == MatchState.Agreed ? WithBookingDetails(view, seat, context.Now) : view;
    }

    /// <summary>Returns the times to which a match can be rescheduled. Its current time counts as taken.</summary>
    public static IEnumerable<TimeSlot> ListAlternativeTimes(
        MatchSeatRow seat, (PartnerUser Own, PartnerUser Other)? both, DateTimeOffset now)
    {
        if (both is null || !CanReschedule(seat.Match, now))
        {
            return [];
        }

        var (own, other) = both.Value;
        var commonTime = own.Seeker.Free.Intersect(other.Seeker.Free);
        var earliestStart = now + PartnerFit.GetNotice(own.Seeker, other.Seeker);
        return PartnerFit.FindSlots(commonTime, seat.Match.Sessions, earliestStart);
    }

    /// <summary>
    /// Returns a match's current state. An overdue match shows as ended, even before the background service records
    /// that.
    /// </summary>
    public static MatchState GetEffectiveState(MatchRow match, DateTimeOffset now) => match.State switch
    {
        MatchState.Proposed when MatchTimeouts.IsDue(match, now) => MatchState.Declined,
        MatchState.Agreed when match.Seats.Count < 2 => MatchState.Canceled,
        MatchState.Agreed when !match.HasBegun && match.Slot.MinutesFrom(now) is null => MatchState.Missed,
        var state => state,
    };

    private static PartnerCard CreatePartnerCard(MatchSeatRow seat, (PartnerUser Own, PartnerUser Other)? both)
    {
        if (both is null)
        {
            return new PartnerCard(seat.Level, Languages.None, Interviews: 0);
        }

        var (own, other) = both.Value;
        return PartnerCard.Of(other, own) with
        {
            Level = seat.Other!.Level,
            Name = seat.Match.WasAgreed ? other.Row.Name : null,
        };
    }

    private static bool CanReschedule(MatchRow match, DateTimeOffset now)
    {
        if (match.EndedAt is not null || match.Kind == MatchOrigin.Now)
        {
            return false;
        }

        return match.State == MatchState.Proposed || now <= match.StartsAt - Deadlines.ToCancel;
    }

    private static MatchView WithSessions(MatchView view, MatchSeatRow seat, List<MatchSession> sessions)
    {
        var ownSession = sessions.Find(session => session.Candidate == seat && session.IsStarted);
        var conductedSession =
            sessions.Find(session => session.Candidate != seat && session is { IsEnded: true, IsAlone: false });
        var isOver =
            view.State == MatchState.Agreed && seat.Match.HasBegun && sessions.TrueForAll(session => session.IsEnded);
        return view with
        {
            State = isOver ? MatchState.Held : view.State,
            OwnSession = ownSession?.Id,
            IsOwnSessionOver = ownSession is { IsEnded: true },
            SessionToRate = seat is { HasSentFeedback: false, Report: null } ? conductedSession?.Id : null,
            Feedback = seat.FeedbackShownAt is null ? null : PartnerFeedback.FromJson(seat.Feedback!),
        };
    }

    private static MatchView WithBookingDetails(MatchView view, MatchSeatRow seat, DateTimeOffset now) => view with
    {
        NeedsConfirming = now >= seat.RemindAt,
        MustConfirm = seat.MustConfirm,
        IsPartnerSilent = MatchRooms.IsConfirmationOverdue(seat.Other, now),
        IsTooLateToCancel = !seat.Match.HasBegun && MatchRooms.IsTooLateToCancel(seat, now),
        OwnNote = seat.Note,
        PartnerNote = seat.Other!.Note,
        CallKey = seat.Match.CallKey,
        Link = seat.Match.Link,
        IsOpen = now >= seat.Match.StartsAt - Deadlines.ToPrepare,
        IsPartnerHere = MatchRooms.IsPresent(seat.Other, now),
        IsPartnerLate = !seat.Match.HasBegun && now >= seat.Match.StartsAt + TimeSlot.Grace,
        TakeoverAt = seat.Match.WaitsSince + Deadlines.ToReturn,
    };
}
