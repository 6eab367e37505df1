namespace Interview.Simulation.Scenarios.Quorum;

/// <summary>The IDs of the clients' lanes, and the roles of the servers' lanes.</summary>
public static class QuorumLanes
{
    public const string Writer = "writer";
    public const string Reader = "reader";
    public const string ReplicaRole = "replica";
    public const string StandInRole = "stand-in";
}
