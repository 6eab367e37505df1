namespace Interview.Simulation.Clocks;

/// <summary>The causal (happened-before) relationship between two events or versions.</summary>
/// <remarks>
/// L. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", CACM 21(7), 1978, "The Partial
/// Ordering".
/// </remarks>
public enum Causality
{
    /// <summary>The two are identical, or have the same causal history.</summary>
    Equal,

    /// <summary>The first happened before the second and may have influenced it.</summary>
    Before,

    /// <summary>The second happened before the first and may have influenced it.</summary>
    After,

    /// <summary>Neither can have influenced the other.</summary>
    Concurrent,
}
