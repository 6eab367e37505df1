using System.Collections.Immutable;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.FailoverLoss;

/// <summary>The <c>failover-loss</c> state machine: two writes, replication, and a crash in any order.</summary>
/// <remarks>
/// The model is untimed. With any positive lag, a copy may be in flight when the leader dies, and is then lost. With a
/// lag of 0, a write reaches the leader and both replicas at the same time.
/// </remarks>
internal sealed class FailoverSystem(string mode, string promoted, bool hasLag) : GuardedSystem<FailoverState>(
    new Lane("client", "client"), new Lane("L", "leader"), new Lane("R1", "replica"), new Lane("R2", "replica"))
{
    private const int Client = 0;
    private const int Leader = 1;
    private const int Writes = 2;

    /// <summary>The number of replicas. They're numbered from 1, and replica n is in lane n + 1.</summary>
    private const int Replicas = 2;

    public override FailoverState Initial { get; } =
        new(Sent: 0, Near: 0, Far: 0, Acknowledged: 0, IsDown: false, Leader: 0);

    public override ImmutableArray<StateInvariant<FailoverState>> Promises { get; } =
    [
        new(
            "acknowledged-survive",
            state => state.Leader == 0 || state.Has(state.Leader) >= state.Acknowledged,
            state => $"Write {state.Acknowledged} was acknowledged, and R{state.Leader} leads without it."),
    ];

    public override IEnumerable<StateChange> Shown(FailoverState state, int lane) => lane switch
    {
        Client => [new("acknowledged", $"{state.Acknowledged}")],
        Leader => [new("last write", $"{state.Sent}"), new("state", state.IsDown ? "down" : "leads")],
        _ =>
        [
            new("last write", $"{state.Has(lane - 1)}"),
            new("state", state.Leader == lane - 1 ? "leads" : "follows"),
        ],
    };

    public override IEnumerable<GuardedCommand<FailoverState>> Commands(FailoverState state) => state switch
    {
        { IsDown: false } =>
        [
            Write(state), Copy(state, 1), Copy(state, 2), Acknowledge(state),
            Can("the leader dies", state with { IsDown = true }, writer => Die(writer, state)),
        ],
        { Leader: 0 } => [Promote(state, 1), Promote(state, 2)],
        _ => [],
    };

    private static string MessageName(int replica, int write) => $"R{replica} {write}";

    private GuardedCommand<FailoverState> Write(FailoverState state)
    {
        var write = state.Sent + 1;
        var name = $"the client sends write {write}";
        if (state.Sent == Writes)
        {
            return Cannot("the client sends another write", state, $"It only has {Writes} writes.", Client);
        }

        var next = state with { Sent = write };
        if (!hasLag)
        {
            next = next with { Near = write, Far = write };
        }

        return Can(name, next, writer =>
        {
            writer.Exchange(Client, Leader, Sentence(name), $"L stores write {write}.", label: $"write {write}");
            for (var replica = 1; replica <= Replicas; replica++)
            {
                writer.Send(
                    Leader,
                    replica + 1,
                    MessageName(replica, write),
                    new BroadcastSentence($"L sends write {write} to"));
                writer.SetMessageLabel($"write {write}");
                if (!hasLag)
                {
                    writer.Receive(
                        replica + 1, MessageName(replica, write), $"R{replica} stores write {write} at once.");
                }
            }
        });
    }

    private static GuardedCommand<FailoverState> Copy(FailoverState state, int replica)
    {
        var write = state.Has(replica) + 1;
        var name = $"R{replica} stores write {write}";
        if (write > state.Sent)
        {
            return Cannot(
                $"R{replica} stores another write", state, $"R{replica} is caught up with the leader.", replica + 1);
        }

        return Can(
            name,
            replica == 1 ? state with { Near = write } : state with { Far = write },
            writer => writer.Receive(replica + 1, MessageName(replica, write), $"{name}."));
    }

    private GuardedCommand<FailoverState> Acknowledge(FailoverState state)
    {
        var write = state.Acknowledged + 1;
        var name = $"the leader acknowledges write {write}";
        var (lastConfirmed, awaitedNode) = mode switch
        {
            "async" => (write, "it"),
            "semi-sync" => (state.Near, "R1"),
            _ => (Math.Max(state.Near, state.Far), "a replica"),
        };
        if (write > state.Sent)
        {
            return Cannot("the leader acknowledges a write", state, "No write is waiting to be acknowledged.", Leader);
        }

        if (lastConfirmed < write)
        {
            return Cannot(name, state, $"It waits until {awaitedNode} has write {write}.", Leader);
        }

        return Can(name, state with { Acknowledged = write }, writer =>
            writer.Exchange(
                Leader,
                Client,
                Sentence(name),
                $"The client gets the acknowledgment for write {write}.",
                label: $"write {write}"));
    }

    private static void Die(TraceWriter writer, FailoverState state)
    {
        writer.AddEvent(Leader, TraceEventKind.Crash, "L crashes and loses its disk.");
        for (var replica = 1; replica <= Replicas; replica++)
        {
            for (var write = state.Has(replica) + 1; write <= state.Sent; write++)
            {
                writer.Drop(
                    replica + 1, MessageName(replica, write), new BroadcastSentence($"Write {write} does not reach"));
            }
        }
    }

    private GuardedCommand<FailoverState> Promote(FailoverState state, int replica)
    {
        var name = $"R{replica} becomes the leader";
        var other = replica == 1 ? 2 : 1;
        if (FindRefusal(state, replica, other) is { } reason)
        {
            return Cannot(name, state, reason, replica + 1);
        }

        return Can(name, state with { Leader = replica }, writer =>
        {
            if (mode == "majority-log")
            {
                writer.Exchange(
                    replica + 1,
                    other + 1,
                    $"R{replica} asks R{other} for its vote.",
                    $"R{other} votes for it.",
                    label: "vote");
                writer.Send(other + 1, replica + 1, string.Empty, $"R{other} sends its vote.");
                writer.SetMessageLabel("vote");
                writer.Receive(replica + 1, string.Empty, $"R{replica} has two of three votes and leads.");
            }
            else
            {
                writer.AddEvent(replica + 1, Sentence(name));
            }
        });
    }

    private string? FindRefusal(FailoverState state, int replica, int other)
    {
        var ahead = state.Has(replica) - state.Has(other);
        if (mode == "majority-log")
        {
            return ahead < 0 ? $"R{other} refuses its vote: its own log is longer." : null;
        }

        if (mode == "any-1" && promoted == "other")
        {
            return ahead > 0 ? $"The settings promote the replica that is behind: R{other}." : null;
        }

        if (mode == "any-1")
        {
            return ahead < 0 ? $"The settings promote the replica that acknowledged: R{other}." : null;
        }

        if (promoted == "other")
        {
            return replica == 1 ? "The settings promote the other replica." : null;
        }

        return replica == 2 ? "With these settings, R1 is promoted. If the leader waits for a replica, it's R1." : null;
    }
}
