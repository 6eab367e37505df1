using Interview.Simulation.Kernel.Search;

namespace Interview.Playback.Search;

/// <summary>The limits for a search. Out-of-range values are clamped.</summary>
public sealed record SearchBounds
{
    public const int MaxStates = 500_000;
    public const int MaxSteps = 200;

    /// <summary>How long a search may take.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>The maximum number of distinct states, from 1 to <see cref="MaxStates"/>.</summary>
    public int States { get; init => field = Math.Clamp(value, 1, MaxStates); } = 250_000;

    /// <summary>The maximum steps in a run, from 1 to <see cref="MaxSteps"/>, or null for no limit.</summary>
    public int? Steps { get; init => field = value is { } steps ? Math.Clamp(steps, 1, MaxSteps) : null; }

    /// <summary>These limits as options for the explorer, whose depth counts states instead of steps.</summary>
    /// <remarks>One thread: that leaves the other processors to other visitors.</remarks>
    public ExploreOptions Options => new() { MaxStates = States, MaxDepth = Steps + 1, Threads = 1 };
}
