using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters.Protocols.Raft;

/// <summary>Drives a Raft cluster through a scripted run and records its trace.</summary>
/// <remarks>Every step must be valid in the untimed cluster.</remarks>
internal sealed class RaftStory
{
    private readonly ClusterSystem<RaftProcess, RaftMessage> _system;
    private readonly INarrator<ClusterState<RaftProcess, RaftMessage>, ClusterAction> _narrator;
    private ClusterState<RaftProcess, RaftMessage> _state;

    public RaftStory(ClusterSystem<RaftProcess, RaftMessage> system)
    {
        _system = system;
        _narrator = system.Narrate();
        _state = system.Initial;
    }

    /// <summary>The trace of the run so far.</summary>
    public Traces.Trace Trace => _narrator.Build();

    /// <summary>The state of a server now.</summary>
    public RaftServer this[int server] => (RaftServer)_state.Nodes[server];

    /// <summary>Creates an unordered Raft cluster that allows message loss and server crashes.</summary>
    public static ClusterSystem<RaftProcess, RaftMessage> Cluster(RaftOptions options) => new(
        new RaftNode(options),
        new ClusterOptions(options.Servers + options.Clients.Length, Network.Unordered)
        {
            Faults = new FaultBudget(Drop: FaultBudget.Unlimited, Crash: options.Servers),
            Faulty = options.Servers,
        });

    public RaftStory Fire(int process, int timer) => Take(new(ClusterActionKind.FireTimer, process, timer));

    public RaftStory Crash(int server) => Take(new(ClusterActionKind.Crash, server));

    public RaftStory Restart(int server) => Take(new(ClusterActionKind.Restart, server));

    /// <summary>Delivers the first message that one process has sent to another and that has an effect.</summary>
    public RaftStory Deliver(int from, int to)
    {
        if (!TryDeliver(from, to))
        {
            throw new InvalidOperationException($"Nothing is in flight from process {from} to process {to}.");
        }

        return this;
    }

    /// <summary>Like <see cref="Deliver"/>, but returns false if there's no such message.</summary>
    /// <param name="skipsVotes">Whether to leave an election's messages in flight.</param>
    public bool TryDeliver(int from, int to, bool skipsVotes = false)
    {
        foreach (var action in Enabled())
        {
            var isOnLink = action.Kind == ClusterActionKind.Deliver && action.Process == to && action.Other == from;
            if (!isOnLink || (skipsVotes && IsAboutVote(action)))
            {
                continue;
            }

            if (_system.TryApply(_state, action, out _))
            {
                Take(action);
                return true;
            }
        }

        return false;
    }

    /// <summary>Delivers a request and then its reply.</summary>
    public RaftStory Exchange(int from, int to) => Deliver(from, to).Deliver(to, from);

    private bool IsAboutVote(ClusterAction delivery) => _state.InFlight
        .Any(envelope => envelope.Digest == delivery.Digest && envelope.Message is VoteRequest or VoteReply);

    private RaftStory Take(ClusterAction action)
    {
        if (!_system.TryApply(_state, action, out var next))
        {
            throw new InvalidOperationException($"{action} is not possible.");
        }

        _narrator.Step(_state, action, next);
        _state = next;
        return this;
    }

    private List<ClusterAction> Enabled()
    {
        var actions = new List<ClusterAction>();
        _system.Enabled(_state, actions);
        return actions;
    }
}
