namespace Interview.Data.Model;

/// <summary>The last time that any node could write. The table has at most one row.</summary>
internal sealed class HeartbeatRow
{
    public required Guid Id { get; init; }

    /// <summary>The heartbeat's time by the database's clock, because the nodes' clocks may differ.</summary>
    public required DateTimeOffset At { get; init; }
}
