using Interview.Playback.Drawing;

namespace Interview.Playback.Narrators.Breakers;

/// <summary>
/// Two kinds of request that share a pool of threads, above the whole outage. Its clock is in seconds.
/// </summary>
/// <param name="Service">The name of the service that hangs.</param>
/// <param name="Threads">The size of the pool, or 0 for no limit.</param>
/// <param name="Outage">How long the service hangs, from time 0.</param>
/// <param name="Samples">The hung threads, other busy threads, and waiting requests, at regular intervals.</param>
internal sealed record PoolScene(
    string Service, int Threads, int Outage, IReadOnlyList<int[]> Samples, double SampleInterval, TapTarget Target)
    : StageScene
{
    public override string Kind => "pool";

    /// <summary>The breaker's phases, or none if there's no breaker.</summary>
    public IReadOnlyList<Stay> Stays { get; init; } = [];

    /// <summary>What opens the breaker, and what makes it half-open.</summary>
    public IReadOnlyList<string> Transitions { get; init; } = [];

    /// <summary>How many threads the calls need while the service is healthy, and while it hangs.</summary>
    public IReadOnlyList<string> Demands { get; init; } = [];

    /// <summary>The first and last time at which requests wait, or empty if none does.</summary>
    public IReadOnlyList<double> Stall { get; init; } = [];

    /// <summary>A phase of the breaker: "closed", "open", or "half-open".</summary>
    internal sealed record Stay(string Look, double From, double To);
}
