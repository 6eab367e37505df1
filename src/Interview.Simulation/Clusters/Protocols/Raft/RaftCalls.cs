namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Runs Raft with each RPC as one atomic step, so no messages are in flight between steps.</summary>
/// <remarks>
/// Servers run <see cref="RaftNode"/>. Messages outside the current RPC are dropped, and a lost RPC is modeled as one
/// that is never made.
/// </remarks>
internal sealed class RaftCalls(RaftOptions options)
{
    private readonly Effects<RaftMessage> _effects = new();

    public RaftNode Node { get; } = new(options);

    /// <summary>Replicates the leader's log until the follower catches up or rejects the leader.</summary>
    public Sequence<RaftServer> Replicate(Sequence<RaftServer> servers, int leader, int follower)
    {
        servers = Fire(servers, leader, RaftNode.HeartbeatTimer);
        while (SentTo(follower) is { } request)
        {
            servers = Deliver(servers, leader, follower, request);
            if (SentTo(leader) is { } answer)
            {
                servers = Deliver(servers, follower, leader, answer);
            }
        }

        return servers;
    }

    /// <summary>Starts an election in the server's next term.</summary>
    public Sequence<RaftServer> StartElection(Sequence<RaftServer> servers, int candidate) =>
        Fire(servers, candidate, RaftNode.ElectionTimer);

    /// <summary>Runs one RequestVote RPC.</summary>
    public Sequence<RaftServer> RequestVote(Sequence<RaftServer> servers, int candidate, int voter)
    {
        var term = servers[candidate].Term;
        var log = servers[candidate].Log;
        var request = new VoteRequest(term, log.LastTerm, log.LastIndex, IsTrial: false);
        servers = Deliver(servers, candidate, voter, request);
        if (SentTo(candidate) is { } answer)
        {
            servers = Deliver(servers, voter, candidate, answer);
        }

        return servers;
    }

    /// <summary>Delivers a client's command to a server.</summary>
    public Sequence<RaftServer> Submit(Sequence<RaftServer> servers, int server, RaftCommand command) =>
        Deliver(servers, command.Client, server, new ClientRequest(command));

    private Sequence<RaftServer> Fire(Sequence<RaftServer> servers, int server, int timer) =>
        On(servers, server, new(InputKind.Timer, server, Message: default!, timer, AtMicroseconds: 0));

    private Sequence<RaftServer> Deliver(Sequence<RaftServer> servers, int from, int to, RaftMessage message) =>
        On(servers, to, new(InputKind.Deliver, from, message, Timer: 0, AtMicroseconds: 0));

    private Sequence<RaftServer> On(Sequence<RaftServer> servers, int server, Input<RaftMessage> input)
    {
        _effects.Clear();
        return servers.With(server, (RaftServer)Node.On(server, servers[server], input, _effects));
    }

    /// <summary>Returns the message that the last step sent to a server, or null.</summary>
    private RaftMessage? SentTo(int server)
    {
        foreach (var (to, message) in _effects.SentSpan)
        {
            if (to == server)
            {
                return message;
            }
        }

        return null;
    }
}
