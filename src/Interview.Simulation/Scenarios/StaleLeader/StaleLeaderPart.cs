namespace Interview.Simulation.Scenarios.StaleLeader;

/// <summary>The stages of the <c>stale-leader</c> timeline.</summary>
internal enum StaleLeaderPart
{
    /// <summary>S1 may be partitioned from the other servers.</summary>
    Cut,

    /// <summary>S2 starts an election, unless it can reach S1.</summary>
    Election,

    /// <summary>The isolation ends.</summary>
    Heal,

    /// <summary>A client writes to the current leader.</summary>
    Write,

    /// <summary>A client reads from S1.</summary>
    Read,
}
