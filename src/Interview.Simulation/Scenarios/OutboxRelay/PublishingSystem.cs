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

    public override PublishingState Initial => new(
        Sequence.Repeat(relays + 1, 0), Arrived: 0, Marked: 0, [], HasCrashed: false, HasLost: false);

    public override ImmutableArray<Promise<PublishingState>> Promises =>
    [
        new(
            OutboxRelayScenario.InOrder,
            state => state.Log.Distinct().SequenceEqual(state.Log.Distinct().Order()),
            state => $"The broker has event {state.Log.Max()} before event {state.Log[^1]}."),
    ];

    private int Broker => relays + 1;

    public override void Begin(TraceWriter writer) =>
        writer.AddEvent(Outbox, $"The outbox has {relays} events of a payment.");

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
        Enumerable.Range(1, relays).SelectMany(relay => state.Held[relay] == 0 ? Take(state, relay)
            : (state.Arrived & (1 << relay)) == 0 ? Publish(state, relay)
            : Mark(state, relay));

    private static string FormatList(IEnumerable<int> events) =>
        string.Join(", ", events) is [_, ..] all ? all : "none";

    private IEnumerable<int> Free(PublishingState state) =>
        Enumerable.Range(1, relays).Where(value => (state.Marked & (1 << value)) == 0 && !state.Held.Contains(value));

    private IEnumerable<GuardedCommand<PublishingState>> Take(PublishingState state, int relay)
    {
        if (Free(state).FirstOrDefault() is not (var number and > 0))
        {
            yield break;
        }

        var who = $"Relay {Lanes[relay].Id}";
        var name = $"relay {Lanes[relay].Id} takes event {number}";
        yield return !isShared && relay > 1
            ? Cannot(name, state, "All events of this payment belong to relay A.")
            : Can(name, state with { Held = state.Held.With(relay, number) }, writer =>
            {
                writer.Call(relay, Outbox, (
                    $"{who} asks for the oldest free row.", $"The outbox locks event {number}.",
                    $"The outbox answers with event {number}.", Sentence(name)));
                writer.Send(relay, $"{relay}", $"{who} publishes event {number}.");
            });
    }

    private IEnumerable<GuardedCommand<PublishingState>> Publish(PublishingState state, int relay)
    {
        var number = state.Held[relay];
        var again = state.Log.Contains(number) ? " again" : "";
        yield return Can(
            $"event {number} reaches the broker",
            state with { Arrived = state.Arrived | (1 << relay), Log = state.Log.Add(number) },
            writer => writer.Receive(Broker, $"{relay}", $"The broker gets event {number}{again}."));
        var lossy = state.HasLost ? null : state with { HasLost = true };
        yield return Resent($"event {number}", state, lossy, (relay, Broker, $"{relay}"));
        yield return Cannot(
            $"relay {Lanes[relay].Id} crashes", state, "Here, a relay crashes only after the broker has its event.");
    }

    private IEnumerable<GuardedCommand<PublishingState>> Mark(PublishingState state, int relay)
    {
        var who = $"relay {Lanes[relay].Id}";
        var number = state.Held[relay];
        var free = state with { Held = state.Held.With(relay, 0), Arrived = state.Arrived & ~(1 << relay) };
        var marks = $"{who} marks event {number} as published";
        var crashes = $"{who} crashes";
        yield return Can(marks, free with { Marked = state.Marked | (1 << number) }, writer =>
            writer.Exchange(relay, Outbox, Sentence(marks), $"The outbox is done with event {number}."));
        yield return !mayCrash ? Cannot(crashes, state, "With these settings, no relay crashes.")
            : state.HasCrashed ? Cannot(crashes, state, "This run has had one crash, and that's its limit.")
            : Can(crashes, free with { HasCrashed = true }, writer =>
            {
                writer.AddEvent(relay, TraceEventKind.Crash, Sentence($"{crashes} before it marks event {number}"));
                writer.AddEvent(Outbox, $"The outbox frees event {number}.");
                writer.AddEvent(relay, TraceEventKind.Restart, Sentence($"{who} restarts"));
            });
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
