namespace Interview.Web.Shared.Controls;

/// <summary>What a <see cref="LiveClock"/> counts, and how it reads.</summary>
public enum ClockKind
{
    /// <summary>Counts up: <c>12:05</c>.</summary>
    Elapsed,

    /// <summary>Counts up during a spoken answer. Beside an <see cref="Answering"/> clock, it stops with it.</summary>
    Speaking,

    /// <summary>Counts a solo mock's time for answering, and can be paused: <c>12:05</c> or <c>0:30 over</c>.</summary>
    Answering,

    /// <summary>Counts down, and past zero: <c>12:05 left</c> or <c>0:30 over</c>.</summary>
    Remaining,

    /// <summary>
    /// Counts down to the end of an exam: <c>13 min left</c>, because ticking seconds distract. It raises
    /// <c>timeup</c> at zero, and <c>timeadded</c> when the server gives it more time.
    /// </summary>
    Deadline,

    /// <summary>Counts down to an appointment: <c>in 2 hours, 5 min</c>.</summary>
    Until,
}
