namespace Interview.Simulation.Histories.Transactions;

/// <summary>Transaction isolation anomalies, from the most obvious to the most subtle.</summary>
/// <remarks>
/// A. Adya, "Weak Consistency", MIT 1999, chapters 3 and 4, for those with a letter and a number; K. Kingsbury,
/// P. Alvaro, "Elle", VLDB 2020, section 4.2, for the others.
/// </remarks>
public enum AnomalyKind
{
    /// <summary>
    /// A read misses its own transaction's earlier append, or sees a later one. Adya's model excludes this, so every
    /// isolation level forbids it.
    /// </summary>
    Internal,

    /// <summary>A read returned a duplicate value, or a value that was never appended.</summary>
    Garbage,

    /// <summary>Two reads of a list disagree on the order of its values.</summary>
    IncompatibleOrder,

    /// <summary>A committed transaction read what an aborted one had appended: aborted read.</summary>
    G1a,

    /// <summary>A transaction read a list between two appends of another: intermediate read.</summary>
    G1b,

    /// <summary>A committed append builds on an aborted transaction's append.</summary>
    DirtyUpdate,

    /// <summary>Write cycle: a cycle of only write-write dependencies.</summary>
    G0,

    /// <summary>Circular information flow: a cycle of write-write and write-read dependencies.</summary>
    G1c,

    /// <summary>Two transactions read the same version of a list and both appended to it.</summary>
    LostUpdate,

    /// <summary>Read skew: a cycle with exactly one read-write anti-dependency.</summary>
    GSingle,

    /// <summary>A cycle with multiple read-write anti-dependencies, none of them adjacent.</summary>
    GNonadjacent,

    /// <summary>Write skew: a cycle with multiple read-write anti-dependencies.</summary>
    G2Item,
}
