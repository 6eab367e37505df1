namespace Interview.Simulation.Scenarios.FanOut;

/// <summary>The data of the event in which a server gets its call.</summary>
public sealed record ServerCall(bool IsSlow);
