namespace Interview.Simulation.Scenarios.MonotonicReads;

/// <summary>The data of the event in which the client gets the answer to a read.</summary>
public sealed record CountSeen(int Count);
