using System.Collections.Immutable;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>The servers' states after a step, and the messages that arrived during it.</summary>
public sealed record RaftSnapshot(
    string Caption,
    ImmutableArray<RaftServer> Servers,
    ImmutableHashSet<int> Down,
    ImmutableArray<RaftDelivery> Deliveries)
{
    /// <summary>The length of the prefix in which two logs agree.</summary>
    public static int CountShared(RaftLog first, RaftLog second) =>
        first.Entries.Zip(second.Entries).TakeWhile(pair => pair.First.Term == pair.Second.Term).Count();

    /// <summary>How many of a server's entries are gone in a later snapshot.</summary>
    public int CountDeleted(int server, RaftSnapshot later) =>
        Servers[server].Log.LastIndex - CountShared(Servers[server].Log, later.Servers[server].Log);
}

public sealed record RaftDelivery(int From, int To, RaftMessage Message);
