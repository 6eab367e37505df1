using System.Collections.Immutable;
using System.Runtime.ExceptionServices;

namespace Interview.Simulation.Kernel.Search;

/// <summary>The statistics and property verdicts of a model checking search.</summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <typeparam name="TAction">The action type.</typeparam>
/// <param name="Distinct">The number of distinct states, or of orbits with symmetry reduction.</param>
/// <param name="Generated">
/// The number of states generated, including duplicates: 1 for the initial state, plus 1 per action taken.
/// </param>
/// <param name="Depth">The number of states on the longest of the shortest paths.</param>
/// <param name="End">Why the search ended.</param>
/// <param name="TableBytes">The final size of the visited-state table, in bytes.</param>
/// <param name="Verdicts">One for each property, in the same order.</param>
public sealed record Exploration<TState, TAction>(
    long Distinct,
    long Generated,
    int Depth,
    SearchEnd End,
    long TableBytes,
    ImmutableArray<Verdict<TState, TAction>> Verdicts)
    : SearchExtent(Distinct, Generated, Depth, End)
{
    /// <summary>The exception that ended the search and the path to it, or null if no step threw.</summary>
    public Failure<TState, TAction>? Failure { get; init; }

    /// <summary>
    /// Whether the search stopped at <see cref="ExploreOptions.MaxBytes"/> rather than the state limit.
    /// </summary>
    public bool IsOutOfMemory { get; init; }

    /// <summary>
    /// Returns the result of the automatic deadlock check. A violation has a shortest path to a state with no possible
    /// step that <see cref="ISystem{TState, TAction}.MayEnd"/> doesn't allow.
    /// </summary>
    /// <exception cref="InvalidOperationException">This isn't the result of a search.</exception>
    /// <remarks>The first call replays the path.</remarks>
    public Verdict<TState, TAction> Deadlocks() =>
        OnDeadlocks?.Value ?? throw new InvalidOperationException("Deadlocks are only available on a search result.");

    internal Lazy<Verdict<TState, TAction>>? OnDeadlocks { get; init; }

    /// <summary>Returns this result, or rethrows a step's exception for callers that can't display it.</summary>
    internal Exploration<TState, TAction> OrThrow()
    {
        var failure = Failure ?? Verdicts.FirstOrDefault(verdict => verdict.Failure is not null)?.Failure;
        if (failure is not null)
        {
            ExceptionDispatchInfo.Throw(failure.Exception);
        }

        return this;
    }
}

/// <summary>The number of states that a search explored, its depth, and why it ended.</summary>
/// <param name="Distinct">The number of distinct states, or of orbits with symmetry reduction.</param>
/// <param name="Generated">
/// The number of states generated, including duplicates: 1 for the initial state, plus 1 per action taken.
/// </param>
/// <param name="Depth">
/// The number of states on the longest of the shortest paths, the initial state included; 1 if nothing can happen.
/// </param>
/// <param name="End">Why the search ended.</param>
public record SearchExtent(long Distinct, long Generated, int Depth, SearchEnd End)
{
    /// <summary>Whether every reachable state was found.</summary>
    public bool Complete => End == SearchEnd.Exhausted;

    /// <summary>
    /// An upper estimate of the probability that two different states had the same fingerprint, so that one of them
    /// was missed: distinct times generated over 2^64.
    /// </summary>
    /// <remarks>L. Lamport, "Specifying Systems", 2002, section 14.3.3.</remarks>
    public double CollisionOdds => Distinct * (double)Generated / Math.Pow(2, 64);
}

/// <summary>Why a search ended.</summary>
public enum SearchEnd
{
    /// <summary>There was nothing left: every reachable state was found.</summary>
    Exhausted,

    /// <summary>Every property had its verdict, or the search was to end at the first violation.</summary>
    Decided,

    /// <summary>The state or memory limit was reached. The result's <c>IsOutOfMemory</c> says which.</summary>
    Budget,

    /// <summary>The depth limit was reached, so longer paths weren't explored.</summary>
    DepthBound,

    /// <summary>The search was canceled.</summary>
    Cancelled,

    /// <summary>A step threw an exception.</summary>
    Failed,
}
