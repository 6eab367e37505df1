namespace Interview.Simulation.Scenarios.ReadYourWrites;

/// <summary>The data of the event in which the client gets the answer to a read.</summary>
public sealed record ProfileSeen(bool IsStale);
