namespace Interview.Simulation.Formulas.Detection;

/// <summary>How a load balancer chooses a server.</summary>
public enum ServerChoice
{
    /// <summary>Picks each server in turn.</summary>
    RoundRobin,

    /// <summary>Picks a random server.</summary>
    Random,

    /// <summary>Picks the less loaded of two distinct random servers.</summary>
    TwoChoices,
}
