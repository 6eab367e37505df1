using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Partners;
using Interview.Practice.Partners;

namespace Interview.Data.Model;

/// <summary>A proposed, scheduled, or past match between two practice partners.</summary>
internal sealed class MatchRow
{
    public required Guid Id { get; init; }

    public required MatchOrigin Kind { get; init; }

    public MatchState State { get; set; }

    public DateTimeOffset StartsAt { get; set; }

    /// <summary>The number of sessions: two if the partners interview each other; otherwise, one.</summary>
    [Column("rounds")]
    public required int Sessions { get; init; }

    /// <summary>The planned duration of each session.</summary>
    public int Minutes { get; set; }

    /// <summary>The deadline for accepting the proposal.</summary>
    public DateTimeOffset AnswerBy { get; set; }

    /// <summary>The number of times the match was rescheduled, for calendar updates.</summary>
    public int Moves { get; set; }

    /// <summary>The room name on the operator's meeting server.</summary>
    public required string CallKey { get; init; }

    /// <summary>The meeting link that a colleague has pasted; it's deleted at the end.</summary>
    public string? Link { get; set; }

    /// <summary>Whether both have been in the room at the same time.</summary>
    public bool HasBegun { get; set; }

    /// <summary>When the clock was paused for an absent partner, or null if it isn't waiting.</summary>
    public DateTimeOffset? WaitsSince { get; set; }

    /// <summary>When the match ended, or null while it's proposed or agreed.</summary>
    public DateTimeOffset? EndedAt { get; set; }

    /// <summary>The participants: two, unless one has deleted their account.</summary>
    public List<MatchSeatRow> Seats { get; init; } = [];

    public TimeSlot Slot => new(StartsAt, Sessions, Minutes);

    /// <summary>Whether both partners ever accepted the match, and so know each other's names.</summary>
    public bool WasAgreed => Seats.Exists(seat => seat.Mock is not null);

    /// <summary>Whether the match is over and both partners attended.</summary>
    public bool HaveMet => State is MatchState.Held or MatchState.Left;
}
