namespace Interview.Simulation.Scenarios.Pbs;

/// <summary>The data of the event in which a replica answers the reader.</summary>
internal sealed record PbsReply(bool IsNew);
