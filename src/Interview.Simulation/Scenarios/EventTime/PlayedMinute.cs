namespace Interview.Simulation.Scenarios.EventTime;

/// <summary>A one-minute window in <c>event-time</c>, and the outcome of its delayed plays.</summary>
/// <param name="Start">Its first second, counted from 12:00:00.</param>
/// <param name="Delayed">How many of its plays arrive only after the tunnel.</param>
/// <param name="Fate">The outcome of the delayed plays.</param>
public sealed record PlayedMinute(int Start, int Delayed, PlayFate Fate)
{
    /// <summary>The first second of the next minute.</summary>
    public int End => Start + EventTimeModel.Minute;

    /// <summary>The minute as a time of day, such as "12:01".</summary>
    public string Clock => $"12:0{Start / EventTimeModel.Minute}";
}

/// <summary>The possible outcomes of plays that arrive late.</summary>
public enum PlayFate
{
    /// <summary>The plays are included in the minute's first result.</summary>
    InTime,

    /// <summary>Each play triggers a corrected result.</summary>
    Corrections,

    /// <summary>The plays are never counted.</summary>
    Dropped,

    /// <summary>The plays are counted in the minute in which they arrive.</summary>
    Misplaced,
}
