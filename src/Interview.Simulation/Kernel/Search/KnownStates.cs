namespace Interview.Simulation.Kernel.Search;

/// <summary>A snapshot of the visited states that other threads can query while the search continues.</summary>
/// <param name="Seen">Their fingerprints.</param>
/// <param name="Kept">Those that were kept whole.</param>
internal sealed record KnownStates<TState>(SeenStates.Snapshot Seen, StateSample<TState>.Snapshot Kept)
    where TState : IEquatable<TState>;
