using System.Collections.Immutable;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.MonotonicReads;

/// <summary>The <c>monotonic-reads</c> state machine: one read per step, at the configured times.</summary>
/// <param name="model">The lags, the time between reads, and the routing.</param>
/// <remarks>
/// The client picks the replica unless the routing fixes it, and one response may be lost. With failover or a
/// position token, A may fail before any read, not only after the sixth.
/// </remarks>
internal sealed class CountReadSystem(MonotonicReadsModel model) : GuardedSystem<CountReadState>(
    new Lane("client", "client"), new Lane("A", "replica"), new Lane("B", "replica"))
{
    private const int Client = 0;
    private const int LaneOfA = 1;

    // A replica's lane is its index plus 1.
    private const int ReplicaA = 0;
    private const int ReplicaB = 1;

    public override CountReadState Initial { get; } = new(Read: 0, Highest: 0, Seen: 0, IsDown: false, LossesLeft: 1);

    public override ImmutableArray<StateInvariant<CountReadState>> Promises { get; } =
    [
        new(
            MonotonicReadsScenario.NeverBack,
            state => state.Seen >= state.Highest,
            state => $"The client saw {state.Highest} and now sees {state.Seen}: the count went backward."),
    ];

    private bool CanFail =>
        model.Routing is MonotonicReadsScenario.StickyFailover or MonotonicReadsScenario.MaxPosition;

    private bool CanPickReplica => model.Routing is MonotonicReadsScenario.Random or MonotonicReadsScenario.MaxPosition;

    public override long? GetTime(CountReadState before, CountReadState after) =>
        GetReadSecond(before.Read) * 1_000_000L;

    public override IEnumerable<StateChange> Shown(CountReadState state, int lane) => lane switch
    {
        Client => [new("sees", $"{state.Seen}"), new("highest", $"{state.Highest}")],
        LaneOfA => [new("lag", $"{model.GetLag(ReplicaA)} s"), new("state", state.IsDown ? "down" : "up")],
        _ => [new("lag", $"{model.GetLag(ReplicaB)} s")],
    };

    public override IEnumerable<GuardedCommand<CountReadState>> Commands(CountReadState state)
    {
        const string CrashName = "A fails";
        if (state.Read == MonotonicReadsModel.Reads)
        {
            yield break;
        }

        for (var replica = 0; replica < 2; replica++)
        {
            foreach (var command in Ask(state, replica))
            {
                yield return command;
            }
        }

        if (!state.IsDown)
        {
            yield return CanFail
                ? Can(CrashName, state with { IsDown = true }, LaneOfA, TraceEventKind.Crash)
                : Cannot(CrashName, state, "With this routing, A stays up.", LaneOfA, TraceEventKind.Crash);
        }
    }

    private static string Name(int replica) => replica == ReplicaA ? "A" : "B";

    private static CountReadState After(CountReadState state, int value) =>
        state with { Read = state.Read + 1, Seen = value, Highest = Math.Max(state.Highest, value) };

    private int GetReadSecond(int read) => MonotonicReadsModel.Start + (read * model.IntervalSeconds);

    /// <summary>Returns the replica for the next read under a fixed routing policy.</summary>
    private int GetRoutedReplica(CountReadState state) => model.Routing switch
    {
        MonotonicReadsScenario.Sticky => ReplicaA,
        MonotonicReadsScenario.StickyFailover => state.IsDown ? ReplicaB : ReplicaA,
        _ => state.Read % 2,
    };

    private IEnumerable<GuardedCommand<CountReadState>> Ask(CountReadState state, int replica)
    {
        var second = GetReadSecond(state.Read);
        var name = $"the client reads from {Name(replica)} at second {second}";
        var isDown = state.IsDown && replica == ReplicaA;
        var isRoutedElsewhere = !CanPickReplica && GetRoutedReplica(state) != replica;
        if (isDown || isRoutedElsewhere)
        {
            yield return Cannot(name, state, isDown ? "A is down." : WhyNot(replica), Client);
            yield break;
        }

        var localCount = second - model.GetLag(replica);
        var forwards = model.Routing == MonotonicReadsScenario.MaxPosition && localCount < state.Highest;
        if (forwards && state.IsDown)
        {
            yield return Can(name, state with { Read = state.Read + 1 }, writer => writer.Exchange(
                Client, replica + 1, "The client asks B.", "B is behind and can't reach A, so the read times out."));
            yield break;
        }

        var value = forwards ? second - model.GetLag(1 - replica) : localCount;
        yield return Can(name, After(state, value), writer =>
        {
            TraceRead(writer, replica, forwards, value);
            writer.Receive(Client, string.Empty, $"The client sees {value}.");
            writer.SetData(new CountSeen(value));
        });
        yield return LoseAnswer(state, $"{name}, and the answer is lost", replica, forwards, value);
    }

    private static GuardedCommand<CountReadState> LoseAnswer(
        CountReadState state, string name, int replica, bool forwards, int value)
    {
        if (state.LossesLeft == 0)
        {
            return Cannot(name, state, "This run can lose only one response.", Client, TraceEventKind.Drop);
        }

        var loss = Can(name, state with { Read = state.Read + 1, LossesLeft = 0 }, writer =>
        {
            TraceRead(writer, replica, forwards, value);
            writer.Drop(Client, string.Empty, "The answer does not reach the client.");
        });
        return loss with { Kind = TraceEventKind.Drop };
    }

    private string WhyNot(int replica) => model.Routing == MonotonicReadsScenario.Alternate
        ? $"Reads alternate between the replicas, and it's {Name(1 - replica)}'s turn."
        : "The client is pinned to A.";

    private static void TraceRead(TraceWriter writer, int replica, bool forwards, int value)
    {
        var asked = Name(replica);
        var other = Name(1 - replica);
        var onReceipt = forwards ? $"{asked} is behind what the client has seen." : $"{asked} looks up the count.";
        writer.Exchange(Client, replica + 1, $"The client asks {asked}.", onReceipt);
        var responder = forwards ? 1 - replica : replica;
        if (forwards)
        {
            writer.Exchange(
                replica + 1, responder + 1, $"{asked} forwards the read to {other}.", $"{other} looks up the count.");
        }

        writer.Send(responder + 1, Client, string.Empty, $"{Name(responder)} answers {value}.");
    }
}
