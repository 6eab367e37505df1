using Interview.Judge.Running;

namespace Interview.Judge.Searching;

/// <summary>How far one judgment may go. All of it is counted, so a verdict is the same on every machine.</summary>
/// <param name="States">The most states.</param>
/// <param name="Work">The most units of work, each about one instruction.</param>
/// <param name="Bytes">The most bytes for the states that wait and the steps between all states.</param>
internal sealed record Limits(int States, long Work, long Bytes)
{
    public static Limits Standard { get; } = new(States: 500_000, Work: 300_000_000, Bytes: 40 << 20);

    /// <summary>False to make every access a step, which tests compare verdicts with.</summary>
    public bool MergesSteps { get; init; } = true;

    /// <summary>The reductions to start with. Tests compare verdicts with and without them.</summary>
    public Reductions Reductions { get; init; } = Reductions.All;
}
