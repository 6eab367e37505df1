using System.Collections.Immutable;
using System.Numerics;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Quorum;

/// <summary>The <c>quorum</c> state machine: a write to all replicas, then a read once it's acknowledged.</summary>
/// <remarks>
/// Replicas that are down at the start stay down until the write is saved. Any message may be lost, and two more
/// replicas may crash; they keep what they stored. With a sloppy quorum, any number may crash before the write is
/// saved, and a stand-in replaces each one that the write quorum lacks.
/// </remarks>
internal sealed class QuorumSteps(Settings settings) : GuardedSystem<QuorumState>(GetLanes(settings))
{
    private const int Writer = 0;

    private readonly int _replicas = settings.Whole(QuorumScenario.Replicas);
    private readonly int _live = GetLive(settings);
    private readonly int _writeQuorum = settings.Whole(QuorumScenario.WriteQuorum);
    private readonly int _readQuorum = settings.Whole(QuorumScenario.ReadQuorum);
    private readonly bool _isSloppy = settings.IsOn(QuorumScenario.Sloppy);

    public override QuorumState Initial => new(
        Writes: LaneRange(1, _replicas + InitialStandIns), Stored: 0, Reads: 0, Answers: 0, HasAsked: false,
        HasSeen: false, Down: LaneRange(_live + 1, _replicas), Crashes: 2);

    public override ImmutableArray<StateInvariant<QuorumState>> Promises =>
    [
        new(
            "read-sees-write",
            state => !HasRead(state) || state.HasSeen,
            _ => "The read returns the old value, although the new one was saved before the read began."),
    ];

    private int Reader => Lanes.Length - 1;

    private int InitialStandIns => _isSloppy ? Math.Max(0, _writeQuorum - _live) : 0;

    public override void Begin(TraceWriter writer)
    {
        for (var lane = 1; lane < Reader; lane++)
        {
            var node = Lanes[lane].Id;
            if (Has(Initial.Down, lane))
            {
                writer.AddEvent(lane, TraceEventKind.Crash, $"{node} is down.");
            }
            else
            {
                var status = IsStandIn(lane) ? "stands by" : "has the old value";
                writer.AddEvent(lane, TraceEventKind.Local, $"{node} {status}.");
            }
        }

        for (var lane = 1; lane <= _replicas + InitialStandIns; lane++)
        {
            writer.Send(Writer, lane, $"write {lane}", new BroadcastSentence("The writer sends the new value to"));
            writer.SetMessageLabel("new value");
        }
    }

    public override IEnumerable<StateChange> Shown(QuorumState state, int lane)
    {
        if (lane == Writer)
        {
            return [new("write", IsSaved(state) ? "saved" : $"{Count(state.Stored)} of {_writeQuorum}")];
        }

        if (lane < Reader)
        {
            return [new("value", DescribeValue(state, lane))];
        }

        if (!HasRead(state))
        {
            return [new("read", $"{state.Answers} of {_readQuorum}")];
        }

        return [new("read", state.HasSeen ? "new" : "old")];
    }

    public override IEnumerable<GuardedCommand<QuorumState>> Commands(QuorumState state)
    {
        if (HasRead(state))
        {
            return [];
        }

        var pendingWrites = Enumerable.Range(1, Reader - 1).Where(lane => Has(state.Writes, lane));
        List<GuardedCommand<QuorumState>> commands = [.. pendingWrites.SelectMany(lane => Write(state, lane))];
        if (!state.HasAsked)
        {
            commands.Add(Ask(state));
        }

        var replicas = Enumerable.Range(1, _replicas);
        var pendingReads = replicas.Where(lane => Has(state.Reads, lane));
        commands.AddRange(pendingReads.SelectMany(lane => Read(state, lane)));

        // Links refer to commands by their index, so those that only a sloppy quorum has come last.
        var faultOrder = replicas.OrderBy(lane => WouldExceedCrashLimit(state, lane));
        commands.AddRange(faultOrder.Select(lane => Fault(state, lane)));
        commands.AddRange(UseStandIn(state));
        return commands;
    }

    private static int GetLive(Settings settings) =>
        settings.Whole(QuorumScenario.Replicas) - settings.Whole(QuorumScenario.Down);

    private static ImmutableArray<Lane> GetLanes(Settings settings)
    {
        var standIns = settings.IsOn(QuorumScenario.Sloppy) ? settings.Whole(QuorumScenario.WriteQuorum) : 0;
        return
        [
            new(QuorumLanes.Writer, "client"),
            .. Enumerable.Range(1, settings.Whole(QuorumScenario.Replicas))
                .Select(i => new Lane($"S{i}", QuorumLanes.ReplicaRole)),
            .. Enumerable.Range(1, standIns).Select(i => new Lane($"H{i}", QuorumLanes.StandInRole)),
            new(QuorumLanes.Reader, "client"),
        ];
    }

    /// <summary>Returns the set of all lanes from the first to the last, inclusive, as a bitmask.</summary>
    private static int LaneRange(int first, int last) => (1 << (last + 1)) - (1 << first);

    private static int With(int lanes, int lane) => lanes | (1 << lane);

    private static int Without(int lanes, int lane) => lanes & ~(1 << lane);

    private static bool Has(int lanes, int lane) => (lanes & (1 << lane)) != 0;

    private static int Count(int lanes) => BitOperations.PopCount((uint)lanes);

    private static bool WouldExceedCrashLimit(QuorumState state, int lane) =>
        state.Crashes == 0 && !Has(state.Down, lane);

    private bool IsStandIn(int lane) => lane > _replicas;

    private bool IsSaved(QuorumState state) => Count(state.Stored) >= _writeQuorum;

    private bool HasRead(QuorumState state) => state.Answers == _readQuorum;

    private string DescribeValue(QuorumState state, int lane)
    {
        if (Has(state.Stored, lane))
        {
            return "new";
        }

        return IsStandIn(lane) ? "none" : "old";
    }

    private IEnumerable<GuardedCommand<QuorumState>> Write(QuorumState state, int lane)
    {
        var node = Lanes[lane].Id;
        var withoutMessage = state with { Writes = Without(state.Writes, lane) };
        var name = $"{node} stores the new value";
        var next = withoutMessage with { Stored = With(state.Stored, lane) };
        if (Has(state.Down, lane))
        {
            yield return Cannot(name, state, $"{node} is down.", lane);
        }
        else
        {
            yield return Can(name, next, writer =>
            {
                var progress = IsSaved(next)
                    ? $"The write is saved: it needs {_writeQuorum} and has {Count(next.Stored)}."
                    : $"The writer has {Count(next.Stored)} of the {_writeQuorum} confirmations that it needs.";
                writer.Receive(lane, $"write {lane}", Sentence(name));
                writer.Exchange(lane, Writer, $"{node} confirms the write.", progress);
            });
        }

        yield return Lost($"the write to {node} is lost", withoutMessage, lane, $"write {lane}");
    }

    private IEnumerable<GuardedCommand<QuorumState>> UseStandIn(QuorumState state)
    {
        var recipients = Initial.Writes | state.Stored;
        var reachable = Count(state.Stored | (recipients & ~state.Down));
        if (_isSloppy && reachable < _writeQuorum)
        {
            // The recipients fill the lanes from 1 on, so the next lane is the first unused stand-in.
            var lane = Count(recipients) + 1;
            var write = Write(state, lane).First();
            yield return Can(write.Name, write.Next, writer =>
            {
                writer.Send(
                    Writer,
                    lane,
                    $"write {lane}",
                    new BroadcastSentence("Too few replicas are up, so the writer asks"));
                write.Narrate(writer);
            });
        }
    }

    private GuardedCommand<QuorumState> Ask(QuorumState state)
    {
        const string Name = "the reader asks the replicas";
        if (!IsSaved(state))
        {
            return Cannot(Name, state, "The invariant is about reads that begin after the write is saved.", Reader);
        }

        return Can(Name, state with { HasAsked = true, Reads = LaneRange(1, _replicas) }, writer =>
        {
            for (var lane = 1; lane <= _replicas; lane++)
            {
                writer.Send(Reader, lane, $"read {lane}", new BroadcastSentence("The reader asks"));
            }
        });
    }

    private IEnumerable<GuardedCommand<QuorumState>> Read(QuorumState state, int lane)
    {
        var node = Lanes[lane].Id;
        var withoutMessage = state with { Reads = Without(state.Reads, lane) };
        var name = $"{node} answers the read";
        var hasNewValue = Has(state.Stored, lane);
        var value = hasNewValue ? "new" : "old";
        var next = withoutMessage with { Answers = state.Answers + 1, HasSeen = state.HasSeen || hasNewValue };
        if (Has(state.Down, lane))
        {
            yield return Cannot(name, state, $"{node} is down.", lane);
        }
        else
        {
            yield return Can(name, next, writer =>
            {
                var progress = HasRead(next)
                    ? $"That's enough answers (R = {_readQuorum}), and the newest one counts."
                    : $"The reader has {next.Answers} of the {_readQuorum} answers that it needs.";
                writer.Receive(lane, $"read {lane}", $"{node} gets the read.");
                writer.Exchange(lane, Reader, $"{node} answers with the {value} value.", progress);
            });
        }

        yield return Lost($"the read request to {node} is lost", withoutMessage, lane, $"read {lane}");
    }

    private static GuardedCommand<QuorumState> Lost(string name, QuorumState next, int lane, string message) =>
        Needless(Can(name, next, writer => writer.Drop(lane, message, Sentence(name))));

    private GuardedCommand<QuorumState> Fault(QuorumState state, int lane)
    {
        var node = Lanes[lane].Id;
        if (Has(state.Down, lane))
        {
            if (lane > _live && !IsSaved(state))
            {
                return Cannot(
                    $"{node} restarts",
                    state,
                    "With these settings, it's down until the write is saved.",
                    lane,
                    TraceEventKind.Restart);
            }

            var restarted = state with { Down = Without(state.Down, lane) };
            return Can($"{node} restarts", restarted, lane, TraceEventKind.Restart);
        }

        var mayNeedStandIn = _isSloppy && !IsSaved(state);
        if (state.Crashes == 0 && !mayNeedStandIn)
        {
            return Cannot(
                $"{node} crashes", state, "This run has reached its limit on crashes.", lane, TraceEventKind.Crash);
        }

        var crashed = state with { Down = With(state.Down, lane), Crashes = Math.Max(0, state.Crashes - 1) };
        var crash = Can($"{node} crashes", crashed, lane, TraceEventKind.Crash);

        // A crash matters only if it leads to a stand-in. Replicas are interchangeable, so a search tries just one.
        var liveWithoutWrite = LaneRange(lane, _replicas) & ~state.Down & ~state.Stored;
        var isLastWithoutWrite = liveWithoutWrite == 1 << lane;
        return mayNeedStandIn && isLastWithoutWrite ? crash : Needless(crash);
    }
}

/// <summary>The progress of a write and a read. Sets of nodes are bitmasks, indexed by lane.</summary>
/// <param name="Writes">The nodes with a write in flight.</param>
/// <param name="Stored">The nodes that have the new value.</param>
/// <param name="Reads">The nodes with a read in flight.</param>
/// <param name="Answers">The number of responses to the read.</param>
/// <param name="HasAsked">Whether the read has begun.</param>
/// <param name="HasSeen">Whether an answer had the new value.</param>
/// <param name="Down">The nodes that are down.</param>
/// <param name="Crashes">The number of crashes left.</param>
internal sealed record QuorumState(
    int Writes, int Stored, int Reads, int Answers, bool HasAsked, bool HasSeen, int Down, int Crashes) : IDigested
{
    public void AddTo(Fingerprint digest) => digest
        .Add(Writes).Add(Stored).Add(Reads).Add(Answers).Add(HasAsked ? 1 : 0).Add(HasSeen ? 1 : 0).Add(Down)
        .Add(Crashes);
}
