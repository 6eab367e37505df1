using Interview.Judge.Running;

namespace Interview.Judge.Searching;

/// <summary>
/// The resource limits for one judgment. They're counts, not times, so verdicts are the same on every machine.
/// </summary>
/// <param name="States">The maximum number of states.</param>
/// <param name="Work">The maximum units of work, each about one instruction.</param>
/// <param name="Bytes">The maximum bytes for the queued states and the state graph.</param>
internal sealed record Limits(int States, long Work, long Bytes)
{
    public static Limits Standard { get; } = new(States: 500_000, Work: 300_000_000, Bytes: 40 << 20);

    /// <summary>Whether to merge unobservable accesses into one step. Tests disable it to compare verdicts.</summary>
    public bool MergesSteps { get; init; } = true;

    /// <summary>Whether to search again for a shorter run that breaks the code, which changes no verdict.</summary>
    public bool ShortensBrokenRuns { get; init; } = true;

    /// <summary>The reductions to start with. Tests compare verdicts with and without them.</summary>
    public Reductions Reductions { get; init; } = Reductions.All;
}
