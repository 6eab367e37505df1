namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>The status of an election.</summary>
public enum VoteResult
{
    /// <summary>The outcome depends on outstanding votes.</summary>
    Pending,

    /// <summary>A majority is no longer possible.</summary>
    Lost,

    /// <summary>A majority voted yes.</summary>
    Won,
}
