using System.Collections.Immutable;
using Interview.Simulation.Formulas.Leases;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.LeaseAndFence;

/// <summary>The <c>lease-and-fence</c> state machine, timed by a <see cref="LeaseStory"/>.</summary>
/// <param name="story">The times of A's pause and lease, and whether storage checks tokens.</param>
/// <remarks>
/// Time jumps to the next due event. The choices are whether A pauses, and one fault: a lost request, a crashed holder,
/// or a delay of A's write. Other requests arrive instantly. If A doesn't pause, it writes only while its lease is
/// valid. If it pauses, even for 0 s, it checked the lease before the pause. At equal times, the lease expires and B
/// reads first, then A acts, then B writes.
/// </remarks>
internal sealed class LeaseSystem(LeaseStory story) : GuardedSystem<LeaseState>(
    new Lane(LeaseLanes.Locks, "lock service"),
    new Lane(LeaseLanes.A, "client"),
    new Lane(LeaseLanes.B, "client"),
    new Lane(LeaseLanes.Storage, "storage"))
{
    private const int Locks = 0;
    private const int A = 1;
    private const int B = 2;
    private const int Storage = 3;

    private readonly LeaseTimes _times = new(story);

    public override LeaseState Initial { get; } = new(
        AtMs: 0, A: HolderStep.Works, Renewals: 0, B: HolderStep.Waits, Known: null,
        story.Fences ? FencedStorage.Fenced : FencedStorage.Open, IsOutOfOrder: false, Lost: null, Faults: 1);

    public override ImmutableArray<StateInvariant<LeaseState>> Promises { get; } =
    [
        new("tokens-in-order", state => !state.IsOutOfOrder, _ => "Storage has applied token 33 after token 34."),
        new(
            "no-lost-write",
            state => state.Lost is null,
            state => $"The write from {state.Lost} is gone: it was overwritten by a client that had not read it."),
    ];

    public override long? GetTime(LeaseState before, LeaseState after) => 1000 * after.AtMs;

    public override void Begin(TraceWriter writer)
    {
        writer.Send(Locks, A, "grant", $"The lock service grants the lease to A, token {LeaseStory.TokenOfA}.");
        writer.Receive(A, "grant", "A has the lease.");
        writer.Send(B, Locks, "wait", "B asks for the lease.");
        writer.Receive(Locks, "wait", "The lock service makes B wait.");
    }

    public override IEnumerable<StateChange> Shown(LeaseState state, int lane) => lane switch
    {
        Locks =>
        [
            new("holder", state.B == HolderStep.Waits ? "A" : "B"),
            new("lease of A ends", LeaseText.Time(_times.EndOfLease(state))),
        ],
        A => [new("token", $"{LeaseStory.TokenOfA}"), new("state", LeaseText.Describe(state.A))],
        B =>
        [
            new("token", state.B == HolderStep.Waits ? "none" : $"{LeaseStory.TokenOfB}"),
            new("state", LeaseText.Describe(state.B)),
            new("has read", state.Known ?? "nothing"),
        ],
        _ =>
        [
            new("value", state.Storage.Value ?? "nothing"),
            new("highest token", state.Storage.HighestToken is { } token ? $"{token}" : "none"),
        ],
    };

    public override IEnumerable<GuardedCommand<LeaseState>> Commands(LeaseState state)
    {
        var dueA = _times.DueA(state);
        var dueB = _times.DueB(state);
        var isInFlight = LeaseRequest.Of(state) is not null;

        // At equal times, A acts after B's read, but before B's write.
        var isAFirst = dueA < dueB || (dueA == dueB && state.B == HolderStep.Works);
        var isTurnOfA = dueA <= story.HorizonMs && isAFirst;

        // After a delay of A's write, the run continues until B has written.
        var canBAct = dueB <= story.HorizonMs || (state.HasDelay && dueB < long.MaxValue);
        var isTurnOfB = canBAct && !isTurnOfA;
        var request = LeaseRequest.Of(state)?.Commands(state) ?? [];
        var ofA = isTurnOfA && !isInFlight ? ActA(state with { AtMs = dueA }) : LeaseText.WhyNotA(state, dueA);
        var ofB = isTurnOfB && !isInFlight ? ActB(state with { AtMs = dueB }) : LeaseText.WhyNotB(state, dueB);
        return [.. request, .. ofA, .. ofB, .. Crash(state, A, state.A), .. Crash(state, B, state.B), .. Delay(state)];
    }

    private static IEnumerable<GuardedCommand<LeaseState>> Delay(LeaseState state)
    {
        if (state is { A: HolderStep.Written, Faults: > 0 })
        {
            var next = state with { A = HolderStep.Delayed, HasDelay = true, Faults = 0 };
            yield return Can("the network holds up the write from A", next, A, TraceEventKind.Local);
        }
        else if (state.A == HolderStep.Delayed)
        {
            yield return new LeaseRequest(IsOfA: true, StorageStepKind.Write).Arrive(state);
        }
    }

    private IEnumerable<GuardedCommand<LeaseState>> ActA(LeaseState now)
    {
        switch (now.A)
        {
            case HolderStep.Works when now.AtMs < story.PausedAtMs:
                yield return Can("A renews its lease", now with { Renewals = now.Renewals + 1 }, writer =>
                {
                    writer.Send(A, Locks, "renewal", "A renews its lease.");
                    writer.SetData(new LeaseEvent.Renewal());
                    writer.Receive(Locks, "renewal", "The lock service resets A's TTL.");
                });
                break;
            case HolderStep.Paused:
                yield return Can(
                    "A resumes, unaware of its pause", now with { A = HolderStep.Resumed }, A, TraceEventKind.Resume);
                break;
            case HolderStep.Resumed:
                yield return Write(now, "A writes without rechecking its lease");
                break;
            default:
                foreach (var command in Decide(now))
                {
                    yield return command;
                }

                break;
        }
    }

    /// <summary>Returns A's options when it's ready to write: pause first, or write now.</summary>
    private IEnumerable<GuardedCommand<LeaseState>> Decide(LeaseState now)
    {
        const string WriteName = "A checks its lease and writes";
        if (story.Crashes)
        {
            var crashed = now with { A = HolderStep.Crashed };
            yield return Can("A crashes before it writes", crashed, A, TraceEventKind.Crash);
            yield break;
        }

        if (story.Rechecks && now.AtMs >= _times.EndOfLease(now))
        {
            var stopped = now with { A = HolderStep.Done };
            yield return Can("A hears that its lease has expired, and stops", stopped, A, TraceEventKind.Local);
            yield break;
        }

        if (story.WriteOfAMs > story.PausedAtMs)
        {
            yield return Can("A is paused", now with { A = HolderStep.Paused }, A, TraceEventKind.Pause);
        }

        // Even with a pause of 0 s, A checked its lease before the pause, so it writes.
        var isPauseZero = story.WriteOfAMs == story.PausedAtMs;
        yield return now.AtMs < _times.EndOfLease(now) || isPauseZero
            ? Write(now, WriteName)
            : Cannot(WriteName, now, $"A sees that its lease ended at {LeaseText.Time(_times.EndOfLease(now))}.", A);
    }

    private static GuardedCommand<LeaseState> Write(LeaseState now, string name) =>
        Can(name, now with { A = HolderStep.Written }, writer =>
        {
            writer.Send(A, Storage, "A", $"{name}, token {LeaseStory.TokenOfA}.");
            writer.SetMessageLabel("write");
            writer.SetData(new LeaseEvent.Request(StorageStepKind.Write, LeaseStory.TokenOfA));
        });

    private IEnumerable<GuardedCommand<LeaseState>> ActB(LeaseState now)
    {
        if (now.B == HolderStep.Waits)
        {
            var first = story.Announces ? HolderStep.Announces : HolderStep.Reads;
            var name = $"B acquires the lease with token {LeaseStory.TokenOfB}";
            yield return Can(name, now with { B = first }, writer =>
            {
                writer.AddEvent(Locks, TraceEventKind.Timer, "A's lease expires.");
                writer.Send(Locks, B, "grant", $"The lock service grants the lease to B, token {LeaseStory.TokenOfB}.");
                writer.Receive(B, "grant", "B has the lease.");
            });
        }
        else
        {
            var (name, next, kind, label) = now.B switch
            {
                HolderStep.Announces =>
                    ("B shows its token to storage", HolderStep.Announced, StorageStepKind.Announce, ""),
                HolderStep.Reads => ("B reads from storage", HolderStep.Asked, StorageStepKind.Read, "read"),
                _ => ("B writes to storage", HolderStep.Written, StorageStepKind.Write, "write"),
            };
            yield return Can(name, now with { B = next }, writer =>
            {
                writer.Send(B, Storage, "B", $"{name}, token {LeaseStory.TokenOfB}.");
                writer.SetData(new LeaseEvent.Request(kind, LeaseStory.TokenOfB));
                writer.SetMessageLabel(label);
            });
        }
    }

    private static IEnumerable<GuardedCommand<LeaseState>> Crash(LeaseState state, int client, HolderStep step)
    {
        var canCrash = step
            is HolderStep.Announces or HolderStep.Reads or HolderStep.Works or HolderStep.Paused or HolderStep.Resumed;
        if (!canCrash)
        {
            yield break;
        }

        var name = client == A ? "A crashes" : "B crashes";
        if (state.Faults == 0)
        {
            yield return Cannot(name, state, "This run allows only one fault.", client, TraceEventKind.Crash);
            yield break;
        }

        var crashed = client == A ? state with { A = HolderStep.Crashed } : state with { B = HolderStep.Crashed };
        yield return Can(name, crashed with { Faults = 0 }, client, TraceEventKind.Crash);
    }
}
