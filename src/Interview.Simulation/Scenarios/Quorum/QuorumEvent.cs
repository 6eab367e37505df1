namespace Interview.Simulation.Scenarios.Quorum;

/// <summary>The data of the scenario's trace events.</summary>
public enum QuorumEvent
{
    WriteAcknowledged,
    ReplicaReturned,

    /// <summary>A write or a read finds too few replicas.</summary>
    Refused,
}
