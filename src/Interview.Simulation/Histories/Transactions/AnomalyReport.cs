using System.Collections.Immutable;

namespace Interview.Simulation.Histories.Transactions;

/// <summary>The anomalies in a transaction history, and the isolation levels that forbid them.</summary>
/// <param name="Anomalies">One of each kind found, in the order of <see cref="AnomalyKind"/>; may be empty.</param>
/// <param name="Edges">The edges of the transaction dependency graph.</param>
public sealed record AnomalyReport(ImmutableArray<Anomaly> Anomalies, ImmutableArray<Dependency> Edges)
{
}

/// <summary>An isolation anomaly found in a transaction history.</summary>
/// <param name="Kind">The kind of anomaly.</param>
/// <param name="Transactions">The indexes of the transactions involved, in cycle order if they form a cycle.</param>
/// <param name="Sentence">A description of the anomaly.</param>
public sealed record Anomaly(AnomalyKind Kind, ImmutableArray<int> Transactions, string Sentence);

/// <summary>A constraint that one transaction must be serialized before another.</summary>
/// <param name="From">The index of the earlier transaction.</param>
/// <param name="To">The index of the later transaction.</param>
/// <param name="Kind">The kind of dependency.</param>
/// <param name="Reason">A description of the dependency, without a trailing period.</param>
public sealed record Dependency(int From, int To, DependencyKind Kind, string Reason);

/// <summary>Why one transaction has to come before another.</summary>
public enum DependencyKind
{
    /// <summary>The later transaction appended after the earlier transaction's append.</summary>
    WriteWrite,

    /// <summary>The later transaction read a value that the earlier transaction appended.</summary>
    WriteRead,

    /// <summary>An anti-dependency: the later transaction appended to a version that the earlier one read.</summary>
    ReadWrite,
}
