using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>The state of a Raft group between RPCs, with one client and one command.</summary>
/// <param name="Servers">The servers' states. A crashed server keeps its state as of the crash.</param>
/// <param name="Down">A bitmask of the crashed servers.</param>
/// <param name="Asked">The server to which the client has sent its command last, or -1.</param>
/// <param name="IsAnswered">Whether the client has its answer.</param>
internal sealed record RaftGroup(Sequence<RaftServer> Servers, uint Down, int Asked, bool IsAnswered) : IDigested
{
    /// <summary>The servers as <see cref="RaftSafety"/> takes them.</summary>
    public ImmutableArray<RaftProcess> Processes => ImmutableArray<RaftProcess>.CastUp(Servers.Items);

    public bool IsUp(int server) => (Down & (1u << server)) == 0;

    public RaftGroup With(int server, bool isUp) => this with
    {
        Down = isUp ? Down & ~(1u << server) : Down | (1u << server),
    };

    public void AddTo(Fingerprint digest)
    {
        digest.Add(Down).Add(Asked).Add(IsAnswered ? 1 : 0);
        foreach (var server in Servers)
        {
            RaftDigest.Add(digest, server);
        }
    }
}
