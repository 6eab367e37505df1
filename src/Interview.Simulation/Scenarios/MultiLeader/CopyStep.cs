namespace Interview.Simulation.Scenarios.MultiLeader;

/// <summary>The replication status of a write.</summary>
internal enum CopyStep
{
    /// <summary>The write hasn't been made.</summary>
    None,

    /// <summary>The write is acknowledged, and in flight to the other region.</summary>
    UnderWay,

    /// <summary>Both regions have the write.</summary>
    Everywhere,
}
