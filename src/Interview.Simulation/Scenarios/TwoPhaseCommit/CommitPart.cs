namespace Interview.Simulation.Scenarios.TwoPhaseCommit;

/// <summary>A participant's state, or the coordinator's decision.</summary>
internal enum CommitPart
{
    /// <summary>The participant hasn't voted, or the coordinator hasn't decided.</summary>
    Working,

    /// <summary>The participant has voted yes, and holds its locks while it waits.</summary>
    InDoubt,

    /// <summary>The transaction is committed.</summary>
    Committed,

    /// <summary>The transaction is aborted.</summary>
    Aborted,
}
