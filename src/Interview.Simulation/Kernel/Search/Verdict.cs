namespace Interview.Simulation.Kernel.Search;

/// <summary>A search's result for one property.</summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <typeparam name="TAction">The action type.</typeparam>
/// <param name="Property">The property.</param>
/// <param name="Outcome">The verdict.</param>
/// <param name="Path">
/// The counterexample for <see cref="Outcome.Violated"/>, the witness for <see cref="Outcome.Witness"/>, or the path to
/// the throwing step for <see cref="Outcome.Failed"/>. Null otherwise, and for a violated
/// <see cref="PropertyKind.Reachable"/> property.
/// </param>
/// <param name="Extent">The size of the search behind the verdict, and why it ended.</param>
/// <remarks>
/// Paths for Always, Never, and Reachable are as short as possible. A counterexample to Eventually is the shortest
/// terminating path or, if there is none, the shortest path to a cycle followed by the shortest loop. With fairness,
/// the loop includes each step that fairness requires.
/// </remarks>
public sealed record Verdict<TState, TAction>(
    Property<TState> Property, Outcome Outcome, Path<TState, TAction>? Path, SearchExtent Extent)
{
    /// <summary>The number of distinct states explored to reach the verdict.</summary>
    public long States => Extent.Distinct;

    /// <summary>The exception of <see cref="Outcome.Failed"/>; otherwise null.</summary>
    public Failure<TState, TAction>? Failure { get; init; }

    /// <summary>Whether the property is proved, by a complete search or by a witness.</summary>
    public bool IsProved => Outcome is Outcome.Holds or Outcome.Witness;

    /// <summary>Whether the property is definitely violated. False if the search was inconclusive.</summary>
    public bool IsViolated => Outcome == Outcome.Violated;

    /// <summary>Formats the verdict and its numbered steps as LF-terminated lines, marking any loop.</summary>
    /// <param name="words">The source of step names, or null to use each action's <c>ToString</c>.</param>
    public string Explain(INarrated<TState, TAction>? words = null) =>
        string.Concat(VerdictText.Lines(this, words).Select(line => $"{line}\n"));
}

/// <summary>The verdicts of a search.</summary>
public enum Outcome
{
    /// <summary>The property holds: the search was complete.</summary>
    Holds,

    /// <summary>The property does not hold.</summary>
    Violated,

    /// <summary>A reachable state has the property.</summary>
    Witness,

    /// <summary>The search ended before it could tell.</summary>
    Unknown,

    /// <summary>A step threw an exception before the search could tell; the path leads to that step.</summary>
    Failed,
}
