namespace Interview.Simulation.Scenarios.SchemaChange;

/// <summary>What ends a migration's wait for its lock.</summary>
public enum MigrationEvent
{
    /// <summary>No one is using the table, so the migration gets its lock at once.</summary>
    LockGranted,

    /// <summary>The report is done, and frees the table.</summary>
    TableFreed,

    /// <summary>The lock timeout expires.</summary>
    GaveUp,
}
