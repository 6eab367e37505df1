using Interview.Practice.Partners;

namespace Interview.Data.Partners;

/// <summary>A match's start time and duration.</summary>
/// <param name="Start">When the first round starts.</param>
/// <param name="Rounds">The number of rounds: two if the partners interview each other; otherwise, one.</param>
/// <param name="Minutes">How long each round is.</param>
public sealed record MatchTime(DateTimeOffset Start, int Rounds, int Minutes)
{
    /// <summary>The end time, including feedback on the last round.</summary>
    public DateTimeOffset End => new TimeSlot(Start, Rounds, Minutes).End;

    internal static MatchTime Of(TimeSlot slot) => new(slot.Start, slot.Rounds, slot.Minutes);
}
