namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>The mutual exclusion algorithm that <see cref="TwoThreads"/> uses.</summary>
public enum Locking
{
    Peterson,
    TestAndSet,
    TakeTurns,
}
