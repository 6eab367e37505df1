using System.Collections.Immutable;

namespace Interview.Simulation.Histories;

/// <summary>The result of a consistency check. Operations are identified by their index in the history.</summary>
/// <param name="Outcome">Legal, illegal, or unknown if the state limit was reached.</param>
/// <param name="Order">
/// If legal, an order that explains every result; otherwise empty. It includes an indeterminate operation only if that
/// operation took effect.
/// </param>
/// <param name="LongestPrefix">
/// If illegal, the longest valid partial order found for the failing object; otherwise empty.
/// </param>
/// <param name="BlockingOperation">If illegal, an operation that can't follow the longest valid prefix.</param>
/// <param name="Core">A minimal set of conflicting operations if the history is illegal; otherwise null.</param>
/// <param name="States">The number of configurations (completed operations plus state) explored.</param>
public sealed record ConsistencyResult(
    Outcome Outcome,
    ImmutableArray<int> Order,
    ImmutableArray<int> LongestPrefix,
    int? BlockingOperation,
    IllegalCore? Core,
    long States)
{
    private readonly Lazy<IllegalCore>? _core = Core is null ? null : new(Core);

    /// <summary>A minimal set of conflicting operations if the history is illegal; otherwise null.</summary>
    /// <exception cref="OperationCanceledException">The check was canceled.</exception>
    /// <remarks>Computed on first access, because minimizing takes longer than the check.</remarks>
    public IllegalCore? Core
    {
        get => _core?.Value;
        init => _core = value is null ? null : new(value);
    }

    /// <summary>Whether the history satisfies the consistency model.</summary>
    public bool IsLegal => Outcome == Outcome.Legal;

    /// <summary>
    /// Whether the history definitely violates the consistency model. False if the check was inconclusive.
    /// </summary>
    public bool IsIllegal => Outcome == Outcome.Illegal;

    internal static ConsistencyResult Unknown(long states) => new(Outcome.Unknown, [], [], null, null, states);

    /// <summary>Returns a copy whose core is computed lazily.</summary>
    internal ConsistencyResult With(Func<IllegalCore> findCore) =>
        new(this, new Lazy<IllegalCore>(findCore, LazyThreadSafetyMode.PublicationOnly));

    private ConsistencyResult(ConsistencyResult verdict, Lazy<IllegalCore> core)
        : this(verdict)
    {
        _core = core;
    }
}

/// <summary>The outcome of a consistency check.</summary>
public enum Outcome
{
    /// <summary>A valid order of the operations explains the history.</summary>
    Legal,

    /// <summary>No valid order explains the history.</summary>
    Illegal,

    /// <summary>The check reached its state limit without a result.</summary>
    Unknown,
}

/// <summary>A minimal set of operations whose recorded times and results contradict each other.</summary>
/// <param name="Operations">
/// The operations in invocation order. Removing any one makes the rest consistent. A removed operation is treated as
/// unrecorded: it may have happened at any time or never, or even repeatedly if the object has more than 16 operations
/// and few states. (Otherwise, removing a write would make any read of it a contradiction.) For a register, list, or
/// string with at least 128 operations, removed operations usually keep their times, so a stale read is reported with
/// only the last write of its value.
/// </param>
/// <param name="Context">
/// Other operations needed to understand the core, regardless of timing, such as the write of a value that it reads.
/// </param>
/// <param name="IsMinimal">Whether the core is proven minimal; false if the state limit was reached first.</param>
/// <remarks>
/// Found by delta debugging (A. Zeller, R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE TSE
/// 28(2), 2002), then verified one operation at a time.
/// </remarks>
public sealed record IllegalCore(ImmutableArray<int> Operations, ImmutableArray<int> Context, bool IsMinimal);
