namespace Interview.Simulation.Scenarios.StaleLeader;

/// <summary>The kinds of message that can be in flight.</summary>
internal enum StaleLeaderMessage
{
    /// <summary>No message is in flight.</summary>
    None,

    /// <summary>S2 asks S3 for its vote.</summary>
    VoteRequest,

    /// <summary>The write goes to the leader.</summary>
    Write,

    /// <summary>The leader acknowledges the write.</summary>
    Acknowledgement,
}
