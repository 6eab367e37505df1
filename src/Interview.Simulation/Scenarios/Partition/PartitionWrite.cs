namespace Interview.Simulation.Scenarios.Partition;

/// <summary>The data of the event in which a client begins a write.</summary>
/// <param name="Key">The zero-based index of the key.</param>
/// <param name="IsAcknowledged">Whether the node goes on to acknowledge the write.</param>
public sealed record PartitionWrite(int Key, int Value, bool IsAcknowledged);
