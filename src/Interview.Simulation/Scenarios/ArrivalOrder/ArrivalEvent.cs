namespace Interview.Simulation.Scenarios.ArrivalOrder;

/// <summary>The data of an event that sends or receives a change.</summary>
/// <param name="Number">The number of the change, from 1.</param>
public sealed record ArrivalEvent(int Number)
{
    /// <summary>The time on the sender's clock. Only the example run's send events have it.</summary>
    public double TimestampSeconds { get; init; }

    /// <summary>Whether the store ignores the change when it arrives.</summary>
    public bool IsIgnored { get; init; }
}
