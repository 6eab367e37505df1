using System.Runtime.InteropServices;

namespace Interview.Simulation.Kernel.Search;

/// <summary>The limits and pruning options for a search.</summary>
public sealed record ExploreOptions
{
    /// <summary>The largest allowed value of <see cref="MaxStates"/>.</summary>
    public const int LargestBudget = 500_000_000;

    private const int MaxThreads = 1_024;

    /// <summary>
    /// The maximum number of distinct states, from 1 to <see cref="LargestBudget"/>; one million by default.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    /// <remarks>A state space of exactly this size is still fully explored.</remarks>
    public int MaxStates
    {
        get;
        init => field = Required.Within(value, 1, LargestBudget, nameof(MaxStates));
    }

    = 1_000_000;

    /// <summary>
    /// The memory limit for visited and queued states, in bytes; at least 1. Defaults to half the available memory.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is less than 1.</exception>
    /// <remarks>
    /// Counted by <see cref="ISystem{TState, TAction}.BytesOf"/>, so that a search ends after the same state on every
    /// machine that has the same limit.
    /// </remarks>
    public long MaxBytes
    {
        get;
        init => field = Required.Within(value, 1, long.MaxValue, nameof(MaxBytes));
    }

    = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 2;

    /// <summary>The maximum number of threads, from 1 to 1,024. Defaults to the processor count.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    /// <remarks>
    /// Results don't depend on the thread count. Extra threads are used only for levels with hundreds of states, if the
    /// system supports <see cref="ISystem{TState, TAction}.ForAnotherThread"/>. Properties are evaluated on the calling
    /// thread.
    /// </remarks>
    public int Threads
    {
        get;
        init => field = Required.Within(value, 1, MaxThreads, nameof(Threads));
    }

    = Math.Min(Environment.ProcessorCount, MaxThreads);

    /// <summary>The maximum number of states on a path (at least 1), or null for no limit.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is less than 1.</exception>
    public int? MaxDepth
    {
        get;
        init => field = value is { } depth ? Required.Within(depth, 1, int.MaxValue, nameof(MaxDepth)) : null;
    }

    /// <summary>The technique for reducing a search without changing its verdicts.</summary>
    public Pruning Pruning { get; init; }

    /// <summary>
    /// Whether to end as soon as every property has its verdict; otherwise the whole space is counted, also after a
    /// violation.
    /// </summary>
    public bool StopWhenDecided { get; init; }

    /// <summary>Whether to end at the first state that breaks a property of the kind Always or Never.</summary>
    public bool StopAtViolation { get; init; }

    /// <summary>Which states are compared with others that have the same fingerprint; a sample by default.</summary>
    public DigestCheck DigestCheck { get; init; }

    /// <summary>Called each time another 10,000 distinct states were found.</summary>
    public Action<SearchProgress>? Progress { get; init; }
}

/// <summary>A progress report from a running search.</summary>
/// <param name="States">How many distinct states were found so far.</param>
/// <param name="Depth">The current depth, as the number of states on a shortest path.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct SearchProgress(long States, int Depth);

/// <summary>How a search looks for a field that is missing from the fingerprint.</summary>
public enum DigestCheck
{
    /// <summary>
    /// Checks up to 4,096 states spread over the search, using at most 4 MB or a sixteenth of
    /// <see cref="ExploreOptions.MaxBytes"/>. A search that fits is checked completely.
    /// </summary>
    Sample,

    /// <summary>Keeps and checks every state, counting them toward <see cref="ExploreOptions.MaxBytes"/>.</summary>
    All,

    /// <summary>Skips the check, for fingerprints that omit fields on purpose.</summary>
    None,
}

/// <summary>The technique for reducing a search without changing its verdicts.</summary>
/// <remarks>
/// The techniques can't be combined: sleep sets refer to processes, which symmetry reduction renames.
/// </remarks>
public enum Pruning
{
    /// <summary>Explores every state and transition.</summary>
    None,

    /// <summary>
    /// Merges states that differ only by a permutation of interchangeable processes, so state counts are orbit counts.
    /// Requires an <see cref="ICanonical{TState}"/> or a cluster of an
    /// <see cref="Clusters.ISymmetricNode{TState, TMessage}"/>. Sound for any symmetric property, and paths consist of
    /// real states. Not applied to properties with <see cref="Fairness"/>.
    /// </summary>
    Symmetry,

    /// <summary>
    /// Skips transitions that only reorder independent actions. Requires an <see cref="IIndependence{TAction}"/> or a
    /// cluster. Every state is still found at the same depth, so deadlock, Always, Never, and Reachable verdicts and
    /// their shortest paths are unchanged; only <see cref="SearchExtent.Generated"/> shrinks. Useful if applying an
    /// action costs more than comparing two. Not applied to Eventually properties, or to any search with an
    /// AlwaysReachable property.
    /// </summary>
    SleepSets,
}
