namespace Interview.Simulation.Scenarios.LeaseAndFence;

/// <summary>The data of the scenario's trace events.</summary>
public static class LeaseEvent
{
    /// <summary>A client asks the lock service to renew its lease.</summary>
    public sealed record Renewal;

    /// <summary>A client asks the lock service whether its token is still current.</summary>
    public sealed record Check;

    /// <summary>A client sends storage a request with its fencing token.</summary>
    public sealed record Request(StorageStepKind Kind, long Token);

    /// <summary>Storage applies or rejects a write.</summary>
    public sealed record WriteResult(bool IsApplied);
}
