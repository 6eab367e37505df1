namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Transaction isolation levels, from weakest to strongest for item (non-predicate) operations.</summary>
/// <remarks>
/// A. Adya, 1999, with snapshot isolation cycles as in A. Cerone, A. Gotsman, "Analysing Snapshot Isolation", PODC
/// 2016. With predicate reads, snapshot isolation and repeatable read are incomparable, but this model has none.
/// </remarks>
internal enum IsolationLevel
{
    /// <summary>PL-1: forbids write cycles.</summary>
    ReadUncommitted,

    /// <summary>PL-2: forbids write cycles, aborted and intermediate reads, and circular information flow.</summary>
    ReadCommitted,

    /// <summary>PL-SI: read committed, and allows only cycles with two adjacent anti-dependencies.</summary>
    SnapshotIsolation,

    /// <summary>PL-2.99: read committed, and forbids all item dependency cycles.</summary>
    RepeatableRead,

    /// <summary>PL-3: equivalent to running the transactions one at a time.</summary>
    Serializable,
}
