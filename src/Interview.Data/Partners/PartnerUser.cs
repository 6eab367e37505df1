using Interview.Data.Model;
using Interview.Practice.Partners;

namespace Interview.Data.Partners;

/// <summary>A user who practices with partners, with all the data that the matching rules need.</summary>
/// <param name="Row">The user's stored profile.</param>
/// <param name="Seeker">The user's matching criteria and availability.</param>
/// <param name="Seats">Their matches, each with both seats.</param>
/// <param name="Reliability">The user's attendance record.</param>
/// <param name="Access">Whether the user can use matching.</param>
internal sealed record PartnerUser(
    PartnerRow Row, Seeker Seeker, IReadOnlyList<MatchSeatRow> Seats, Attendance Reliability, PartnerAccess Access)
{
    public Guid Id => Row.UserId;

    /// <summary>Whether the user can book another match.</summary>
    public bool CanBook => Reliability.CanBook(Seats.Count(seat => seat.Match.State == MatchState.Agreed));

    /// <summary>
    /// Whether the user has no open proposal, other than <see cref="MatchOrigin.Asked"/> invitations.
    /// </summary>
    public bool IsUndecided =>
        !Seats.Any(seat => seat.Match is { State: MatchState.Proposed, Kind: not MatchOrigin.Asked });

    /// <summary>Whether the user is waiting to be paired.</summary>
    public bool IsWaiting => Row.IsLooking && IsUndecided && CanBook;

    /// <summary>The number of partner interviews that the user has conducted.</summary>
    public int Interviews => Seats.Count(seat => seat is { Match.State: MatchState.Held, Asks: true });

    public Experience Experience => new(Seeker.Level, Interviews)
    {
        Wish = Row.Wish,
        OwesInterview = Seats.Where(seat => seat is { ArrivedAt: not null, IsKept: true })
            .MaxBy(seat => seat.Match.StartsAt)?.OwesInterview ?? false,
    };

    /// <summary>Determines whether the user can be invited to a time outside their stated availability.</summary>
    public bool CanBeInvited(DateTimeOffset now) =>
        Row.TakesQuestions && CanBook && now >= Row.AskedAt + PartnerOutreach.Cooldown;
}
