using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Registers;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>
/// An unreplicated register in which each server answers from its own memory. It is linearizable with one server, but
/// not with two.
/// </summary>
/// <param name="servers">The number of servers; from 1 to 63.</param>
public sealed class SingleCopyNode(int servers) : RegisterNode<SingleCopy, NoMessage>(servers)
{
    /// <inheritdoc/>
    protected override SingleCopy StartServer(int self) => new(RegisterValue.Empty);

    /// <inheritdoc/>
    protected override SingleCopy OnServer(
        int self,
        SingleCopy state,
        int from,
        in RegisterMessage<NoMessage> message,
        Effects<RegisterMessage<NoMessage>> effects)
    {
        switch (message.Kind)
        {
            case RegisterMessageKind.Put:
                effects.Send(from, Written(message.Request));
                return new SingleCopy(message.Value);
            case RegisterMessageKind.Get:
                effects.Send(from, ReadOf(message.Request, state.Value));
                return state;
            default:
                return state;
        }
    }

    /// <inheritdoc/>
    protected override SingleCopy RestartServer(SingleCopy crashed) => crashed;

    /// <inheritdoc/>
    protected override void AddServerTo(SingleCopy server, Fingerprint digest) => digest.Add(server.Value);

    /// <inheritdoc/>
    protected override void AddInternalTo(in NoMessage message, Fingerprint digest)
    {
        // The message has no fields to hash.
    }

    /// <inheritdoc/>
    protected override string DescribeInternal(in NoMessage message) => "nothing";

    /// <inheritdoc/>
    protected override void DescribeServer(SingleCopy server, ICollection<StateChange> into) =>
        into.Add(new StateChange("value", server.Value.ToString()));
}

/// <summary>The state of an unreplicated register server.</summary>
/// <param name="Value">The value.</param>
public sealed record SingleCopy(char Value);

/// <summary>A placeholder message type for servers that don't communicate.</summary>
public readonly record struct NoMessage;
