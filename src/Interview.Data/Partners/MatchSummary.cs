using Interview.Data.Model;

namespace Interview.Data.Partners;

/// <summary>A match as shown in a user's list, calendar, or email. It reveals nothing about the partner.</summary>
public sealed record MatchSummary(Guid Id, MatchState State, MatchTime Time)
{
    /// <summary>How the match originated.</summary>
    public MatchOrigin Kind { get; init; }

    /// <summary>The number of times the match was rescheduled.</summary>
    public int Moves { get; init; }

    /// <summary>Whether the user still needs to accept or confirm the match.</summary>
    public bool NeedsAnswer { get; init; }

    /// <summary>Whether the match was canceled and the user hasn't seen that yet.</summary>
    public bool IsUnaware { get; init; }

    /// <summary>Whether the match counts as a no-show that the user hasn't explained.</summary>
    public bool OwesExcuse { get; init; }

    /// <summary>Whether the partner's feedback is available to the user.</summary>
    public bool HasFeedback { get; init; }

    internal static MatchSummary Of(MatchSeatRow seat, DateTimeOffset now)
    {
        var state = MatchViewBuilder.GetEffectiveState(seat.Match, now);
        return new MatchSummary(seat.MatchId, state, MatchTime.Of(seat.Match.Slot))
        {
            Kind = seat.Match.Kind,
            Moves = seat.Match.Moves,
            NeedsAnswer = state switch
            {
                MatchState.Proposed => !seat.HasAgreed,
                MatchState.Agreed => now >= seat.RemindAt,
                _ => false,
            },
            IsUnaware = seat.IsUnaware,
            OwesExcuse = seat is { IsKept: false, Excuse: null },
            HasFeedback = seat.FeedbackShownAt is not null,
        };
    }
}
