using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.OutboxRelay;

/// <summary>The <c>outbox-relay</c> state machine for several relays publishing one payment's events.</summary>
/// <remarks>A relay takes the oldest free row, publishes it, and marks it. Its crash frees the row.</remarks>
internal sealed class PublishingSystem(bool isShared, int relays, bool mayCrash) : GuardedSystem<PublishingState>(
[
    new("outbox", "table"),
    .. Enumerable.Range(0, relays).Select(relay => new Lane($"{(char)('A' + relay)}", "relay")),
    new("broker", "broker"),
])
{
    private const int Outbox = 0;
    private const int RelayA = 1;

    public override PublishingState Initial => new(
        Sequence.Repeat(relays + 1, 0), Arrived: 0, Marked: 0, Log: [], HasCrashed: false, HasLost: false);

    public override ImmutableArray<StateInvariant<PublishingState>> Promises =>
    [
        new(
            OutboxRelayScenario.InOrder,
            state => state.Log.Distinct().SequenceEqual(state.Log.Distinct().Order()),
            state => $"The broker has event {state.Log.Max()} before event {state.Log[^1]}."),
    ];

    private int Broker => relays + 1;

    public override void Begin(TraceWriter writer) =>
        writer.AddEvent(Outbox, $"The outbox has {relays} events for a payment.");

    public override IEnumerable<StateChange> Shown(PublishingState state, int lane)
    {
        if (lane == Outbox)
        {
            return [new("free", FormatList(Free(state)))];
        }

        if (lane == Broker)
        {
            return [new("events", FormatList(state.Log))];
        }

        return [new("event", state.Held[lane] == 0 ? "none" : $"{state.Held[lane]}")];
    }

    public override IEnumerable<GuardedCommand<PublishingState>> Commands(PublishingState state) =>
        Enumerable.Range(1, relays).SelectMany(relay => GetRelayCommands(state, relay));

    private static string FormatList(IEnumerable<int> events)
    {
        var list = string.Join(", ", events);
        return list.Length == 0 ? "none" : list;
    }

    private static bool HasBit(int bits, int index) => (bits & (1 << index)) != 0;

    private static int SetBit(int bits, int index) => bits | (1 << index);

    private static int ClearBit(int bits, int index) => bits & ~(1 << index);

    private IEnumerable<GuardedCommand<PublishingState>> GetRelayCommands(PublishingState state, int relay)
    {
        if (state.Held[relay] == 0)
        {
            return Take(state, relay);
        }

        return HasBit(state.Arrived, relay) ? Mark(state, relay) : Publish(state, relay);
    }

    private IEnumerable<int> Free(PublishingState state) =>
        Enumerable.Range(1, relays).Where(number => !HasBit(state.Marked, number) && !state.Held.Contains(number));

    private IEnumerable<GuardedCommand<PublishingState>> Take(PublishingState state, int relay)
    {
        var number = Free(state).FirstOrDefault();
        if (number == 0)
        {
            yield break;
        }

        var relayName = $"Relay {Lanes[relay].Id}";
        var name = $"relay {Lanes[relay].Id} takes event {number}";
        if (!isShared && relay > RelayA)
        {
            yield return Cannot(name, state, "All events of this payment belong to relay A.", relay);
            yield break;
        }

        yield return Can(name, state with { Held = state.Held.With(relay, number) }, writer =>
        {
            writer.Call(relay, Outbox, (
                $"{relayName} asks for the oldest unclaimed row.", $"The outbox locks event {number}.",
                $"The outbox answers with event {number}.", Sentence(name)));
            writer.SetMessageLabel($"event {number}");
            writer.Send(relay, Broker, $"{relay}", $"{relayName} publishes event {number}.");
            writer.SetMessageLabel($"event {number}");
        });
    }

    private IEnumerable<GuardedCommand<PublishingState>> Publish(PublishingState state, int relay)
    {
        var number = state.Held[relay];
        var again = state.Log.Contains(number) ? " again" : "";
        yield return Can(
            $"event {number} reaches the broker",
            state with { Arrived = SetBit(state.Arrived, relay), Log = state.Log.Add(number) },
            writer => writer.Receive(Broker, $"{relay}", $"The broker gets event {number}{again}."));
        var afterLoss = state.HasLost ? null : state with { HasLost = true };
        yield return Resent($"event {number}", state, afterLoss, (From: relay, To: Broker, Message: $"{relay}"));
        yield return Cannot(
            $"relay {Lanes[relay].Id} crashes",
            state,
            "Here, a relay crashes only after the broker has its event.",
            relay,
            TraceEventKind.Crash);
    }

    private IEnumerable<GuardedCommand<PublishingState>> Mark(PublishingState state, int relay)
    {
        var relayName = $"relay {Lanes[relay].Id}";
        var number = state.Held[relay];
        var free = state with { Held = state.Held.With(relay, 0), Arrived = ClearBit(state.Arrived, relay) };
        var marks = $"{relayName} marks event {number} as published";
        var crashes = $"{relayName} crashes";
        yield return Can(marks, free with { Marked = SetBit(state.Marked, number) }, writer =>
            writer.Exchange(relay, Outbox, Sentence(marks), $"The outbox is done with event {number}."));
        if (!mayCrash)
        {
            yield return Cannot(crashes, state, "With these settings, no relay crashes.", relay, TraceEventKind.Crash);
        }
        else if (state.HasCrashed)
        {
            yield return Cannot(
                crashes, state, "This run has had one crash, and that's its limit.", relay, TraceEventKind.Crash);
        }
        else
        {
            yield return Can(crashes, free with { HasCrashed = true }, writer =>
            {
                writer.AddEvent(relay, TraceEventKind.Crash, Sentence($"{crashes} before it marks event {number}"));
                writer.AddEvent(Outbox, $"The outbox frees event {number}.");
                writer.AddEvent(relay, TraceEventKind.Restart, Sentence($"{relayName} restarts"));
            });
        }
    }
}

/// <summary>Which relay has which event, and what the broker has.</summary>
/// <param name="Held">By lane: the event that a relay has taken, or 0.</param>
/// <param name="Arrived">A bit for each relay whose event has reached the broker.</param>
/// <param name="Marked">A bit for each event that's marked as published.</param>
/// <param name="Log">What the broker got, in order.</param>
/// <param name="HasCrashed">Whether a relay has crashed.</param>
/// <param name="HasLost">Whether a message was lost.</param>
internal sealed record PublishingState(
    Sequence<int> Held, int Arrived, int Marked, Sequence<int> Log, bool HasCrashed, bool HasLost) : IDigested
{
    public void AddTo(Fingerprint digest) =>
        digest.AddAll(Held).Add(Arrived).Add(Marked).AddAll(Log).Add(HasCrashed ? 1 : 0).Add(HasLost ? 1 : 0);
}
