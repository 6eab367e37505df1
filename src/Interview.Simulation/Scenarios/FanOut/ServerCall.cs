namespace Interview.Simulation.Scenarios.FanOut;

/// <summary>The data of the event in which a server gets its call.</summary>
internal sealed record ServerCall(bool IsSlow);
