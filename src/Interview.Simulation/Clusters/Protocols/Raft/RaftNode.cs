using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>
/// The Raft consensus protocol: servers that replicate a log under an elected leader, and their clients.
/// </summary>
/// <remarks>
/// <para>D. Ongaro, J. Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX ATC 2014, and its
/// extended version: elections (section 5.2), replication (5.3), safety (5.4), and clients (8). From D. Ongaro's
/// thesis, 2014: PreVote (9.6), read index and lease reads (6.4), and leader stickiness (4.2.3).</para> <para>Not
/// modeled: snapshots, membership changes, leadership transfer, and leaders that step down after losing contact with a
/// majority.</para>
/// </remarks>
public sealed class RaftNode : INode<RaftProcess, RaftMessage>, INarratedNode<RaftProcess, RaftMessage>
{
    /// <summary>The ID of a server's election timer.</summary>
    public const int ElectionTimer = 0;

    /// <summary>The ID of a leader's heartbeat timer.</summary>
    public const int HeartbeatTimer = 1;

    /// <summary>The ID of a client's request timeout timer.</summary>
    public const int PatienceTimer = 2;

    private readonly RaftReplication _replication;
    private readonly RaftElections _elections;
    private readonly RaftRequests _requests;
    private readonly RaftClients _clients;
    private readonly RaftText _text;

    /// <summary>Creates a Raft node with the given options.</summary>
    /// <param name="options">The settings of a Raft group and its client workloads.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The minimum election timeout is less than 1 or exceeds the maximum, or the heartbeat interval is less than 1.
    /// </exception>
    public RaftNode(RaftOptions options)
    {
        if (options.ShortestTimeout < 1 || options.ShortestTimeout > options.LongestTimeout)
        {
            throw new ArgumentOutOfRangeException(
                nameof(options),
                options.ShortestTimeout,
                $"The shortest timeout must be from 1 to the longest, {options.LongestTimeout}.");
        }

        if (options.Heartbeat < 1)
        {
            throw new ArgumentOutOfRangeException(
                nameof(options), options.Heartbeat, "The time between heartbeats must be at least 1.");
        }

        Options = options;
        _replication = new RaftReplication(options);
        _elections = new RaftElections(options, _replication);
        _requests = new RaftRequests(options, _replication);
        _clients = new RaftClients(options);
        _text = new RaftText(options);
    }

    /// <summary>The settings of a Raft group and its client workloads.</summary>
    public RaftOptions Options { get; }

    /// <inheritdoc/>
    public RaftProcess Start(int self, Effects<RaftMessage> effects)
    {
        if (self >= Options.Servers)
        {
            return _clients.Start(self, effects);
        }

        var server = Options.Begin.IsEmpty ? new RaftServer(Term: 0, VotedFor: -1, RaftLog.Empty) : Options.Begin[self];
        if (server.Role == RaftRole.Leader)
        {
            effects.SetTimer(HeartbeatTimer, 0, Options.Heartbeat);
            return server;
        }

        return _elections.Wait(server, effects);
    }

    /// <inheritdoc/>
    public RaftProcess On(
        int self, in RaftProcess state, in Input<RaftMessage> input, Effects<RaftMessage> effects)
    {
        if (state is RaftClient client)
        {
            return _clients.On(self, client, input, effects);
        }

        var server = (RaftServer)state;
        if (input.Kind == InputKind.Timer)
        {
            return input.Timer == ElectionTimer
                ? _elections.TimeOut(self, server, input.AtMicroseconds, effects)
                : _replication.Heartbeat(self, server, input.AtMicroseconds, effects);
        }

        var step = new RaftStep(self, input.From, input.AtMicroseconds, effects);
        return input.Message switch
        {
            VoteRequest message => _elections.OnVoteRequest(step, server, message),
            VoteReply message => _elections.OnVoteReply(step, server, message),
            AppendRequest message => _replication.OnAppendRequest(step, server, message),
            AppendReply message => _replication.OnAppendReply(step, server, message),
            ClientRequest message => _requests.OnRequest(step, server, message),
            ClientReply or ClientRefusal => server,
        };
    }

    /// <inheritdoc/>
    public RaftProcess Restart(int self, in RaftProcess crashed, Effects<RaftMessage> effects)
    {
        if (crashed is not RaftServer server)
        {
            return crashed;
        }

        var vote = Options.PersistsVote ? server.VotedFor : -1;

        // The server may have granted a leader lease before the crash, so it withholds votes until any such lease has
        // expired.
        return _elections.Wait(
            new RaftServer(server.Term, vote, server.Log) { HearsLeader = Options.SticksToLeader }, effects);
    }

    /// <inheritdoc/>
    public void AddTo(in RaftProcess state, Fingerprint digest) => RaftDigest.Add(digest, state);

    /// <inheritdoc/>
    public void AddTo(in RaftMessage message, Fingerprint digest) => RaftDigest.Add(digest, message);

    /// <inheritdoc/>
    public Lane Lane(int self) => _text.Lane(self);

    /// <inheritdoc/>
    public string Describe(in RaftMessage message) => _text.DescribeMessage(message);

    /// <inheritdoc/>
    public void Describe(int self, in RaftProcess state, ICollection<StateChange> into) =>
        _text.DescribeState(state, into);

    /// <inheritdoc/>
    public string DescribeFiring(int timer, string process) => RaftText.DescribeFiring(timer, process);

    /// <inheritdoc/>
    public string DescribeOperation(long operation) => RaftText.DescribeOperation(operation);

    /// <inheritdoc/>
    public string? WhyIgnored(int self, in RaftProcess state, in Input<RaftMessage> input) =>
        RaftText.WhyIgnored(state, input);
}

/// <summary>The context in which a server handles a message.</summary>
internal readonly record struct RaftStep(int Self, int From, long At, Effects<RaftMessage> Effects);
