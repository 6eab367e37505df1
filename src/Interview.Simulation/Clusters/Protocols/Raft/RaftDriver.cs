using System.Collections.Immutable;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Takes Raft servers through chosen exchanges. <see cref="RaftNode"/> decides what each one does.</summary>
/// <remarks>Every message outside the chosen exchange is lost.</remarks>
public sealed class RaftDriver(RaftOptions options)
{
    private readonly RaftNode _node = new(options);
    private readonly RaftServer[] _servers = [.. options.Begin];
    private readonly List<RaftDelivery> _deliveries = [];
    private ImmutableHashSet<int> _down = [];

    public IReadOnlyList<RaftServer> Servers => _servers;

    public bool IsDown(int server) => _down.Contains(server);

    /// <summary>Returns the servers' states, and the messages that have arrived since the last snapshot.</summary>
    public RaftSnapshot TakeSnapshot(string caption)
    {
        var snapshot = new RaftSnapshot(caption, [.. _servers], _down, [.. _deliveries]);
        _deliveries.Clear();
        return snapshot;
    }

    public void Crash(int server) => _down = _down.Add(server);

    public void Restart(int server)
    {
        _down = _down.Remove(server);
        _servers[server] = (RaftServer)_node.Restart(server, _servers[server], new Effects<RaftMessage>());
    }

    /// <summary>Adds an entry to a leader's own log.</summary>
    public void Append(int leader) => _servers[leader] =
        new RaftReplication(options).Append(leader, _servers[leader], RaftCommand.NoOp, new Effects<RaftMessage>());

    /// <summary>Starts an election, in which only some servers get the candidate's request.</summary>
    public void RequestVotes(int candidate, IEnumerable<int> voters)
    {
        var requests = FireTimer(candidate, RaftNode.ElectionTimer);
        foreach (var voter in voters)
        {
            Exchange(candidate, voter, FindMessage(requests, voter));
        }
    }

    /// <summary>Sends each follower one AppendEntries request, and delivers the replies.</summary>
    /// <param name="retries">Whether the leader backs up and tries again, until the follower accepts.</param>
    public void SendEntries(int leader, IEnumerable<int> followers, bool retries)
    {
        var requests = FireTimer(leader, RaftNode.HeartbeatTimer);
        foreach (var follower in followers)
        {
            var retry = Exchange(leader, follower, FindMessage(requests, follower));
            while (retries && retry is not null)
            {
                retry = Exchange(leader, follower, retry);
            }
        }
    }

    /// <summary>Has followers acknowledge what they already share with the leader, without sending them more.</summary>
    public void CollectAcknowledgments(int leader, IEnumerable<int> followers)
    {
        var sender = _servers[leader];
        foreach (var follower in followers)
        {
            var shared = RaftSnapshot.CountShared(sender.Log, _servers[follower].Log);
            var request = new AppendRequest(
                sender.Term, shared, sender.Log.TermAt(shared), Entries: [], sender.Commit, Round: 0, SentAt: 0);
            Exchange(leader, follower, request);
        }
    }

    private static RaftMessage? FindMessage(Effects<RaftMessage> effects, int to) =>
        effects.Sent.FirstOrDefault(sent => sent.To == to).Message;

    /// <summary>Delivers a request and its reply, and returns the sender's next request, if any.</summary>
    private RaftMessage? Exchange(int sender, int receiver, RaftMessage? request) =>
        Deliver(receiver, sender, Deliver(sender, receiver, request));

    private RaftMessage? Deliver(int from, int to, RaftMessage? message)
    {
        if (message is null || IsDown(to))
        {
            return null;
        }

        _deliveries.Add(new RaftDelivery(from, to, message));
        return FindMessage(Handle(to, new(InputKind.Deliver, from, message, Timer: 0, AtMicroseconds: 0)), from);
    }

    private Effects<RaftMessage> FireTimer(int server, int timer) =>
        Handle(server, new(InputKind.Timer, server, Message: null!, timer, AtMicroseconds: 0));

    private Effects<RaftMessage> Handle(int server, Input<RaftMessage> input)
    {
        var effects = new Effects<RaftMessage>();
        _servers[server] = (RaftServer)_node.On(server, _servers[server], input, effects);
        return effects;
    }
}
