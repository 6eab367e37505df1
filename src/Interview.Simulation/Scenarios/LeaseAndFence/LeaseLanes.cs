namespace Interview.Simulation.Scenarios.LeaseAndFence;

/// <summary>The IDs of the scenario's lanes. A client's is also its name.</summary>
public static class LeaseLanes
{
    public const string Locks = "locks";
    public const string A = "A";
    public const string B = "B";
    public const string Storage = "storage";
}
