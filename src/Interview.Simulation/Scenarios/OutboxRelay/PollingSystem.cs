using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.OutboxRelay;

/// <summary>The <c>outbox-relay</c> state machine for one relay that polls while transactions commit.</summary>
/// <remarks>An event gets its number when it's inserted, and can be seen once it's committed.</remarks>
internal sealed class PollingSystem(string relay, int transactions) : GuardedSystem<PollingState>(
[
    .. Enumerable.Range(1, transactions).Select(number => new Lane($"T{number}", "transaction")),
    new("outbox", "table"), new("A", "relay"), new("broker", "broker"),
])
{
    public override PollingState Initial => new(Sequence.Repeat(transactions, 0), Committed: [], Published: []);

    public override ImmutableArray<StateInvariant<PollingState>> Promises =>
    [
        new(
            OutboxRelayScenario.NothingSkipped,
            state => !Skipped(state).Any(),
            state => $"Event {Skipped(state).First()} is never published: the relay only looks for numbers above "
                + $"{state.Published.Max()}."),
    ];

    private int Outbox => transactions;

    private int Relay => transactions + 1;

    private int Broker => transactions + 2;

    public override IEnumerable<StateChange> Shown(PollingState state, int lane)
    {
        if (lane == Outbox)
        {
            return [new("committed", FormatList(state.Committed))];
        }

        if (lane == Relay)
        {
            return [];
        }

        if (lane == Broker)
        {
            return [new("events", FormatList(state.Published))];
        }

        return [new("event", state.Numbers[lane] == 0 ? "none" : $"{state.Numbers[lane]}")];
    }

    public override IEnumerable<GuardedCommand<PollingState>> Commands(PollingState state) =>
    [
        .. Enumerable.Range(0, transactions)
            .Where(lane => !state.Committed.Contains(state.Numbers[lane]))
            .Select(lane => Step(state, lane)),
        Poll(state),
    ];

    private static string FormatList(IEnumerable<int> events)
    {
        var list = string.Join(", ", events);
        return list.Length == 0 ? "none" : list;
    }

    /// <summary>Returns the unpublished events that a relay that polls by number has already passed.</summary>
    private IEnumerable<int> Skipped(PollingState state) => state.Committed.Except(state.Published)
        .Where(number => relay == OutboxRelayScenario.ByNumber && state.Published.Any(other => other > number));

    private GuardedCommand<PollingState> Step(PollingState state, int lane)
    {
        var transaction = Lanes[lane].Id;
        var number = state.Numbers[lane];
        var next = state.Numbers.Max() + 1;
        if (number == 0)
        {
            var inserted = state with { Numbers = state.Numbers.With(lane, next) };
            return Can($"{transaction} inserts an event", inserted, writer => writer.Exchange(
                lane, Outbox, $"{transaction} inserts an event.",
                $"It gets number {next}, and no one else sees it yet."));
        }

        return Can($"{transaction} commits", state with { Committed = state.Committed.Add(number) }, writer =>
            writer.Exchange(lane, Outbox, $"{transaction} commits.", $"Event {number} is visible now."));
    }

    private GuardedCommand<PollingState> Poll(PollingState state)
    {
        const string Name = "relay A publishes what's new";
        var waiting = state.Committed.Except(state.Published).Except(Skipped(state)).ToArray();
        var oldestOpen =
            state.Numbers.Where(number => number > 0).Except(state.Committed).DefaultIfEmpty(int.MaxValue).Min();
        var found = relay switch
        {
            OutboxRelayScenario.Log => waiting,
            OutboxRelayScenario.ByNumber => [.. waiting.Order()],
            _ => [.. waiting.Where(number => number < oldestOpen).Order()],
        };
        if (found.Length == 0)
        {
            var reason = waiting.Length == 0
                ? "It would find no new event."
                : $"It waits for the open transaction that has event {oldestOpen}.";
            return Cannot(Name, state, reason, Relay);
        }

        var noun = found.Length == 1 ? "event" : "events";
        var events = $"{noun} {FormatList(found)}";
        return Can(Name, state with { Published = [.. state.Published, .. found] }, writer =>
        {
            writer.Exchange(Outbox, Relay, $"The outbox shows {events}.", $"Relay A reads {events}.");
            writer.Exchange(Relay, Broker, $"Relay A publishes {events}.", $"The broker gets {events}.", label: events);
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
