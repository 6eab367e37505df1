using System.Collections.Immutable;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.ReadYourWrites;

/// <summary>The <c>read-your-writes</c> state machine, with one step per read.</summary>
/// <param name="model">The lag, and where reads go.</param>
/// <remarks>
/// The write reaches each replica at the lag or at any second before it. The client chooses the replica where the
/// strategy leaves a choice, and may wait for the next second at which something changes. One replica may crash.
/// </remarks>
internal sealed class ReplicaReadSystem(ReadYourWritesModel model)
    : GuardedSystem<ReplicaReadState>(ReadYourWritesTrace.ListLanes(model))
{
    private const int Client = 0;
    private const int Leader = 1;
    private const int FirstReplica = 2;

    public override ReplicaReadState Initial { get; } = new(Second: 0, Copies: 0, Down: -1, IsStale: false);

    public override ImmutableArray<StateInvariant<ReplicaReadState>> Promises { get; } =
    [
        new(ReadYourWritesScenario.OwnWriteSeen, state => !state.IsStale, _ => "The client's own write is missing."),
    ];

    public override long? GetTime(ReplicaReadState before, ReplicaReadState after) => before.Second * 1_000_000L;

    public override void Begin(TraceWriter writer)
    {
        writer.Exchange(
            Client,
            Leader,
            "The client sends its new profile.",
            "The leader stores it as write 1.",
            label: "new profile");
        if (model.IsSemiSync)
        {
            writer.Exchange(
                Leader, FirstReplica, "The leader sends its log to R1, and waits.", "R1 stores the log.", label: "log");
            writer.Exchange(FirstReplica, Leader, "R1 confirms that it has the log.", "The leader stops waiting.");
        }

        writer.Exchange(
            Leader,
            Client,
            "The leader acknowledges write 1.",
            "The client gets the acknowledgment.",
            label: "write 1");
        for (var replica = 0; replica < model.Replicas; replica++)
        {
            writer.Send(Leader, GetLane(replica), Name(replica), new BroadcastSentence("The leader sends write 1 to"));
            writer.SetMessageLabel("write 1");
        }
    }

    public override IEnumerable<StateChange> Shown(ReplicaReadState state, int lane) => lane switch
    {
        Client => [new("missed its write", state.IsStale ? "yes" : "no")],
        Leader => [new("position", "1")],
        _ =>
        [
            new("position", state.Has(lane - FirstReplica) ? "1" : "0"),
            new("state", state.Down == lane - FirstReplica ? "down" : "up"),
        ],
    };

    public override IEnumerable<GuardedCommand<ReplicaReadState>> Commands(ReplicaReadState state)
    {
        if (state.Second >= ReadYourWritesModel.Reads)
        {
            return [];
        }

        var replicas = Enumerable.Range(0, model.Replicas);
        return
        [
            .. replicas.Where(replica => !state.Has(replica)).Select(replica => Copy(state, replica)),
            .. replicas.Select(replica => Read(state, replica)),
            ReadLeader(state),
            .. Wait(state),
            .. replicas.Where(replica => state.Down != replica).Select(replica => Crash(state, replica)),
        ];
    }

    private static string Name(int replica) => $"R{replica + 1}";

    private static int GetLane(int replica) => FirstReplica + replica;

    /// <summary>Determines whether a read goes straight to the leader. With a token, it goes to a replica.</summary>
    private bool MustAskLeader(ReplicaReadState state) => !model.HasToken && model.IsByLeader(state.Second);

    private string DescribeCopy(int replica) =>
        $"{Name(replica)} {(model.IsSemiSync && replica == 0 ? "applies" : "receives")}";

    private string DescribeOverdue(int replica) => $"The lag has elapsed: {DescribeCopy(replica)} the write first.";

    private GuardedCommand<ReplicaReadState> Copy(ReplicaReadState state, int replica)
    {
        var name = $"{DescribeCopy(replica)} write 1";
        if (state.Down == replica)
        {
            return Cannot(name, state, $"{Name(replica)} is down.", GetLane(replica));
        }

        return Can(
            name,
            state with { Copies = state.Copies | (1 << replica) },
            writer => writer.Receive(GetLane(replica), Name(replica), $"{Name(replica)} has write 1."));
    }

    private GuardedCommand<ReplicaReadState> Read(ReplicaReadState state, int replica)
    {
        var name = $"the client reads from {Name(replica)}";
        if (WhyNotRead(state, replica) is { } reason)
        {
            return Cannot(name, state, reason, Client);
        }

        var passesOn = model.HasToken && !state.Has(replica);
        var isFresh = state.Has(replica) || passesOn;
        var next = state with { Second = state.Second + 1, IsStale = state.IsStale || !isFresh };
        return Can(name, next, writer =>
        {
            var lane = GetLane(replica);
            var replicaName = Name(replica);
            if (passesOn)
            {
                writer.Exchange(
                    Client, lane, Sentence(name),
                    $"{replicaName} is at position 0, behind the token, and asks the leader.", label: "read");
                writer.Exchange(lane, Leader, $"{replicaName} forwards the read.", "The leader looks up the profile.");
                Answer(writer, Leader, isFresh);
            }
            else
            {
                writer.Exchange(Client, lane, Sentence(name), $"{replicaName} looks up the profile.", label: "read");
                Answer(writer, lane, isFresh);
            }
        });
    }

    private string? WhyNotRead(ReplicaReadState state, int replica)
    {
        if (state.Down == replica)
        {
            return $"{Name(replica)} is down.";
        }

        if (FindOverdueReplica(state) is { } overdue)
        {
            return DescribeOverdue(overdue);
        }

        if (MustAskLeader(state))
        {
            return "The leader answers this read.";
        }

        var isPinnedToFirst = model.IsSticky && state.Down != 0;
        if (isPinnedToFirst && replica != 0)
        {
            return "This client is pinned to R1.";
        }

        return null;
    }

    private GuardedCommand<ReplicaReadState> ReadLeader(ReplicaReadState state)
    {
        const string Read = "the client reads from the leader";
        if (MustAskLeader(state))
        {
            return Can(Read, state with { Second = state.Second + 1 }, writer =>
            {
                writer.Exchange(Client, Leader, Sentence(Read), "The leader looks up the profile.", label: "read");
                Answer(writer, Leader, isFresh: true);
            });
        }

        return Cannot(Read, state, "Replicas answer this read.", Client);
    }

    private void Answer(TraceWriter writer, int lane, bool isFresh)
    {
        var profile = isFresh ? "the new profile" : "the old profile";
        writer.Exchange(
            lane,
            Client,
            $"{(lane == Leader ? "The leader" : Lanes[lane].Id)} answers.",
            $"The client sees {profile}.");
    }

    private IEnumerable<GuardedCommand<ReplicaReadState>> Wait(ReplicaReadState state)
    {
        int[] changes = [model.ReplicaFrom ?? 0, model.Lag, ReadYourWritesModel.Reads - 1];
        var until = changes.Where(change => change > state.Second).DefaultIfEmpty().Min();
        if (until is > 0 and < ReadYourWritesModel.Reads)
        {
            var name = $"the client waits until second {until}";
            yield return FindOverdueReplica(state) is { } overdue
                ? Cannot(name, state, DescribeOverdue(overdue), Client)
                : Can(name, state with { Second = until }, Client, TraceEventKind.Local);
        }
    }

    private static GuardedCommand<ReplicaReadState> Crash(ReplicaReadState state, int replica)
    {
        var name = $"{Name(replica)} crashes";
        if (state.Down >= 0)
        {
            return Cannot(
                name,
                state,
                $"{Name(state.Down)} is down, and only one replica may crash.",
                GetLane(replica),
                TraceEventKind.Crash);
        }

        return Can(name, state with { Down = replica }, GetLane(replica), TraceEventKind.Crash);
    }

    /// <summary>Returns a live replica whose copy of the write is overdue, or null if there is none.</summary>
    private int? FindOverdueReplica(ReplicaReadState state)
    {
        if (state.Second < model.Lag)
        {
            return null;
        }

        for (var replica = 0; replica < model.Replicas; replica++)
        {
            if (!state.Has(replica) && state.Down != replica)
            {
                return replica;
            }
        }

        return null;
    }
}
