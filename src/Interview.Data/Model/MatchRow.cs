using Interview.Data.Partners;
using Interview.Practice.Partners;

namespace Interview.Data.Model;

/// <summary>Two people who are asked to meet, will meet, or have met.</summary>
internal sealed class MatchRow
{
    public required Guid Id { get; init; }

    public required MatchOrigin Kind { get; init; }

    public MatchState State { get; set; }

    public DateTimeOffset StartsAt { get; set; }

    /// <summary>Two if they interview each other, or else one.</summary>
    public required int Rounds { get; init; }

    /// <summary>How long each round is meant to be.</summary>
    public int Minutes { get; set; }

    /// <summary>Until when it stays proposed.</summary>
    public DateTimeOffset AnswerBy { get; set; }

    /// <summary>How often it has moved, for calendars.</summary>
    public int Moves { get; set; }

    /// <summary>Names their room on the operator's meeting server.</summary>
    public required string CallKey { get; init; }

    /// <summary>The meeting link that a colleague has pasted; it's deleted at the end.</summary>
    public string? Link { get; set; }

    /// <summary>Whether both have been in the room at the same time.</summary>
    public bool HasBegun { get; set; }

    /// <summary>Since when the clock waits for someone who's gone; null while it doesn't.</summary>
    public DateTimeOffset? WaitsSince { get; set; }

    /// <summary>Null while it's proposed or agreed.</summary>
    public DateTimeOffset? EndedAt { get; set; }

    /// <summary>Two, until one of them deletes their account.</summary>
    public List<MatchSeatRow> Seats { get; init; } = [];

    public Slot Slot => new(StartsAt, Rounds, Minutes);

    /// <summary>Whether both have said yes at some point, and so know each other's names.</summary>
    public bool WasAgreed => Seats.Exists(seat => seat.Mock is not null);

    /// <summary>Whether it's over, and both were there.</summary>
    public bool HaveMet => State is MatchState.Held or MatchState.Left;
}
