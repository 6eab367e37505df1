using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Clusters.Protocols.Raft;

/// <summary>Raft with an injected bug that the invariants must detect.</summary>
internal sealed class RaftMutant(RaftOptions options) : INode<RaftProcess, RaftMessage>
{
    private readonly RaftNode _right = new(options);

    /// <summary>Corrupts a server's state before it handles a message.</summary>
    public Func<RaftServer, RaftMessage, RaftServer> Mistakes { get; init; } = (server, _) => server;

    /// <summary>Returns the part of a server's state that survives a crash.</summary>
    public Func<RaftServer, RaftServer> Keeps { get; init; } = server => server;

    public RaftProcess Start(int self, Effects<RaftMessage> effects) => _right.Start(self, effects);

    public RaftProcess On(
        int self, in RaftProcess state, in Input<RaftMessage> input, Effects<RaftMessage> effects) => _right.On(
            self,
            state is RaftServer server && input.Kind == InputKind.Deliver ? Mistakes(server, input.Message) : state,
            input,
            effects);

    public RaftProcess Restart(int self, in RaftProcess crashed, Effects<RaftMessage> effects) =>
        _right.Restart(self, crashed is RaftServer server ? Keeps(server) : crashed, effects);

    public void AddTo(in RaftProcess state, Fingerprint digest) => _right.AddTo(state, digest);

    public void AddTo(in RaftMessage message, Fingerprint digest) => _right.AddTo(message, digest);
}
