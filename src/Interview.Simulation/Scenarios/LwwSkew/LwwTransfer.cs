namespace Interview.Simulation.Scenarios.LwwSkew;

/// <summary>The status of replicating a write to the other replica.</summary>
internal enum LwwTransfer
{
    /// <summary>The write hasn't been sent, or was lost and will be resent.</summary>
    Unsent,

    /// <summary>The write is in flight.</summary>
    Sent,

    /// <summary>The write has arrived.</summary>
    Arrived,
}
