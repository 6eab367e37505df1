using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Simulation.Tests.Clusters.Protocols.Raft;

/// <summary>Drives a Raft cluster step by step with the untimed driver.</summary>
internal sealed class RaftScript
{
    private readonly ClusterSystem<RaftProcess, RaftMessage> _system;

    public RaftScript(RaftOptions options)
    {
        _system = new ClusterSystem<RaftProcess, RaftMessage>(
            new RaftNode(options),
            new ClusterOptions(options.Servers + options.Clients.Length, Network.Unordered)
            {
                Faults = FaultBudget.Any,
            });
        State = _system.Initial;
    }

    public ClusterState<RaftProcess, RaftMessage> State { get; private set; }

    public RaftServer this[int server] => (RaftServer)State.Nodes[server];

    public RaftScript StartElection(int server) =>
        Take(new(ClusterActionKind.FireTimer, server, RaftNode.ElectionTimer));

    public RaftScript Heartbeat(int server) => Take(new(ClusterActionKind.FireTimer, server, RaftNode.HeartbeatTimer));

    public RaftScript Crash(int server) => Take(new(ClusterActionKind.Crash, server));

    public RaftScript Restart(int server) => Take(new(ClusterActionKind.Restart, server));

    /// <summary>Delivers messages among the given processes until none are in flight.</summary>
    public RaftScript Deliver(params int[] among)
    {
        while (true)
        {
            var actions = new List<ClusterAction>();
            _system.Enabled(State, actions);
            var next = actions
                .Where(action => action.Kind == ClusterActionKind.Deliver)
                .Where(action => among.Contains(action.Process) && among.Contains(action.Other))
                .FirstOrDefault(action => _system.TryApply(State, action, out _));
            if (next.Digest == 0)
            {
                return this;
            }

            Take(next);
        }
    }

    private RaftScript Take(ClusterAction action)
    {
        Assert.True(_system.TryApply(State, action, out var next), $"{action} has no effect.");
        State = next;
        return this;
    }
}
