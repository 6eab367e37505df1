namespace Interview.Simulation.Formulas.Resilience;

/// <summary>The state of a circuit breaker.</summary>
public enum BreakerPhase
{
    /// <summary>All calls are allowed, and their outcomes are recorded.</summary>
    Closed,

    /// <summary>All calls are rejected immediately.</summary>
    Open,

    /// <summary>One trial call is allowed at a time, and the others are rejected.</summary>
    HalfOpen,
}
