namespace Interview.Simulation.Scenarios.Pbs;

/// <summary>The data of the event in which a replica answers the reader.</summary>
public sealed record PbsReply(bool IsNew);
