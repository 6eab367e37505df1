using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.OutboxRelay;

/// <summary>The <c>outbox-relay</c> state machine for one relay that polls while transactions commit.</summary>
/// <remarks>An event gets its number when it's inserted, and can be seen once it's committed.</remarks>
internal sealed class PollingSystem(string relay, int transactions) : GuardedSystem<PollingState>(
[
    .. Enumerable.Range(1, transactions).Select(value => new Lane($"T{value}", "transaction")),
    new("outbox", "table"), new("A", "relay"), new("broker", "broker"),
])
{
    public override PollingState Initial => new(Sequence.Repeat(transactions, 0), [], []);

    public override ImmutableArray<Promise<PollingState>> Promises =>
    [
        new(
            OutboxRelayScenario.NothingSkipped,
            state => !Skipped(state).Any(),
            state => $"Event {Skipped(state).First()} is never published: the relay only looks for numbers above "
                + $"{state.Published.Max()}."),
    ];

    private int Outbox => transactions;

    public override IEnumerable<StateChange> Shown(PollingState state, int lane) => (lane - Outbox) switch
    {
        < 0 => [new("event", state.Numbers[lane] == 0 ? "none" : $"{state.Numbers[lane]}")],
        0 => [new("committed", FormatList(state.Committed))],
        1 => [],
        _ => [new("events", FormatList(state.Published))],
    };

    public override IEnumerable<GuardedCommand<PollingState>> Commands(PollingState state) =>
    [
        .. Enumerable.Range(0, transactions)
            .Where(value => !state.Committed.Contains(state.Numbers[value]))
            .Select(value => Step(state, value)),
        Poll(state),
    ];

    private static string FormatList(IEnumerable<int> events) =>
        string.Join(", ", events) is [_, ..] all ? all : "none";

    private IEnumerable<int> Skipped(PollingState state) => state.Committed.Except(state.Published)
        .Where(number => relay == OutboxRelayScenario.ByNumber && state.Published.Any(other => other > number));

    private GuardedCommand<PollingState> Step(PollingState state, int lane)
    {
        var who = Lanes[lane].Id;
        var number = state.Numbers[lane];
        var next = state.Numbers.Max() + 1;
        if (number == 0)
        {
            return Can($"{who} inserts an event", state with { Numbers = state.Numbers.With(lane, next) }, writer =>
                writer.Exchange(
                    lane, Outbox, $"{who} inserts an event.", $"It gets number {next}, and no one else sees it yet."));
        }

        return Can($"{who} commits", state with { Committed = state.Committed.Add(number) }, writer =>
            writer.Exchange(lane, Outbox, $"{who} commits.", $"Event {number} can be seen now."));
    }

    private GuardedCommand<PollingState> Poll(PollingState state)
    {
        const string Name = "relay A publishes what's new";
        var waiting = state.Committed.Except(state.Published).Except(Skipped(state)).ToArray();
        var oldestOpen =
            state.Numbers.Where(number => number > 0).Except(state.Committed).DefaultIfEmpty(int.MaxValue).Min();
        var found = relay == OutboxRelayScenario.Log
            ? waiting
            : [.. waiting.Where(value => relay == OutboxRelayScenario.ByNumber || value < oldestOpen).Order()];
        if (found.Length == 0)
        {
            return Cannot(Name, state, waiting.Length == 0
                ? "It would find no new event."
                : $"It waits for the open transaction that has event {oldestOpen}.");
        }

        var events = $"{(found.Length == 1 ? "event" : "events")} {FormatList(found)}";
        return Can(Name, state with { Published = [.. state.Published, .. found] }, writer =>
        {
            writer.Exchange(Outbox, Outbox + 1, $"The outbox shows {events}.", $"Relay A reads {events}.");
            writer.Exchange(Outbox + 1, Outbox + 2, $"Relay A publishes {events}.", $"The broker gets {events}.");
        });
    }
}

/// <summary>The events that have been inserted, committed, and published.</summary>
/// <param name="Numbers">The number of each transaction's event; 0 before it's inserted.</param>
/// <param name="Committed">The events in the order of their commits.</param>
/// <param name="Published">The events that the broker got, in order.</param>
internal sealed record PollingState(Sequence<int> Numbers, Sequence<int> Committed, Sequence<int> Published) : IDigested
{
    public void AddTo(Fingerprint digest) => digest.AddAll(Numbers).AddAll(Committed).AddAll(Published);
}
