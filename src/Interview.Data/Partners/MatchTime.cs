using Interview.Practice.Partners;

namespace Interview.Data.Partners;

/// <summary>When two people meet, and for how long.</summary>
/// <param name="Start">When the first round starts.</param>
/// <param name="Rounds">Two if they interview each other, or else one.</param>
/// <param name="Minutes">How long each round is.</param>
public sealed record MatchTime(DateTimeOffset Start, int Rounds, int Minutes)
{
    /// <summary>When the feedback on the last round is over.</summary>
    public DateTimeOffset End => new Slot(Start, Rounds, Minutes).End;

    internal static MatchTime Of(Slot slot) => new(slot.Start, slot.Rounds, slot.Minutes);
}
