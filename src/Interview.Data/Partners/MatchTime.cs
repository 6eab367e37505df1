using Interview.Practice.Partners;

namespace Interview.Data.Partners;

/// <summary>A match's start time and duration.</summary>
/// <param name="Start">When the first session starts.</param>
/// <param name="Sessions">The number of sessions: two if the partners interview each other; otherwise, one.</param>
/// <param name="Minutes">How long each session is.</param>
public sealed record MatchTime(DateTimeOffset Start, int Sessions, int Minutes)
{
    /// <summary>The end time, including feedback on the last session.</summary>
    public DateTimeOffset End => new TimeSlot(Start, Sessions, Minutes).End;

    internal static MatchTime Of(TimeSlot slot) => new(slot.Start, slot.Sessions, slot.Minutes);
}
