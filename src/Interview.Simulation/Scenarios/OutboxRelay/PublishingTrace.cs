using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.OutboxRelay;

/// <summary>Builds the trace of relays publishing one payment's events.</summary>
internal sealed class PublishingTrace
{
    private const int Outbox = 0;
    private const int FirstRelay = 1;

    private static readonly ImmutableArray<string> Events = ["paid", "refunded", "settled", "closed"];

    private readonly bool _isShared;
    private readonly bool _hasCrash;
    private readonly int _relays;
    private readonly TraceBuilder _trace;
    private readonly List<string> _unpublished;
    private readonly List<string> _arrived = [];

    /// <summary>Initializes the trace, before any relay has claimed a row.</summary>
    /// <param name="relay">How events get to the broker.</param>
    /// <param name="relays">How many relays and events there are.</param>
    /// <param name="hasCrash">Whether relay A crashes after publishing.</param>
    public PublishingTrace(string relay, int relays, bool hasCrash)
    {
        _isShared = relay == OutboxRelayScenario.Shared;
        _relays = relays;
        _hasCrash = hasCrash;
        _unpublished = [.. Events.Take(relays)];
        _trace = new TraceBuilder(
        [
            new Lane("outbox", "table"),
            .. Enumerable.Range(0, relays).Select(index => new Lane(Name(index), "relay")),
            new Lane("broker", "broker"),
        ]);
    }

    private int Broker => FirstRelay + _relays;

    public Trace Run()
    {
        if (_isShared)
        {
            Overtake();
        }
        else
        {
            TakeAll();
        }

        return _trace.Build();
    }

    private static string Name(int relay) => $"{(char)('A' + relay)}";

    private static string FormatList(List<string> events) =>
        events.Count == 0 ? "empty" : string.Join(", ", events);

    private static string Quote(IReadOnlyCollection<string> events) =>
        string.Join(", ", events.Select(eventName => $"\"{eventName}\""));

    /// <summary>Adds a run in which each relay claims one event, and the last relay publishes first.</summary>
    private void Overtake()
    {
        for (var relay = 0; relay < _relays; relay++)
        {
            Take(relay, "the oldest unclaimed row", Quote([Events[relay]]));
        }

        for (var relay = _relays - 1; relay >= 0; relay--)
        {
            Publish(relay, [Events[relay]]);
        }

        _trace.Add(
            Broker, TraceEventKind.Violation,
            $"\"{Events[_relays - 1]}\" has arrived before \"{Events[0]}\", which happened first.");
    }

    /// <summary>Adds a run in which relay A owns the payment and publishes all its events.</summary>
    private void TakeAll()
    {
        ImmutableArray<string> events = [.. Events.Take(_relays)];
        Take(0, "the rows for its payments", Quote(events));
        for (var relay = 1; relay < _relays; relay++)
        {
            Take(relay, "the rows for its payments", "nothing");
        }

        Publish(0, events);
    }

    private void Take(int relay, string rows, string found)
    {
        var name = Name(relay);
        _trace.Deliver(
            FirstRelay + relay, Outbox, $"Relay {name} asks for {rows}.",
            _isShared ? $"The oldest unclaimed row is {found}, and now it's locked." : $"It finds {found}.");
        _trace.Deliver(
            Outbox, FirstRelay + relay, $"The outbox returns {found}.", $"Relay {name} has {found}.",
            new StateChange("has", found));
    }

    private void Publish(int relay, ImmutableArray<string> events)
    {
        Send(relay, events);
        if (_hasCrash && relay == 0)
        {
            _trace.Add(FirstRelay, TraceEventKind.Crash, "Relay A crashes before it deletes what it has published.");
            _trace.Add(FirstRelay, TraceEventKind.Restart, "Relay A restarts, and finds the same rows again.");
            Send(relay, events);
        }

        _unpublished.RemoveAll(row => events.Contains(row, StringComparer.Ordinal));
        _trace.Deliver(
            FirstRelay + relay, Outbox, $"Relay {Name(relay)} deletes what it has published.",
            _unpublished.Count == 0 ? "The outbox is empty." : $"The outbox still has {Quote(_unpublished)}.",
            new StateChange("rows", FormatList(_unpublished)));
    }

    private void Send(int relay, ImmutableArray<string> events)
    {
        foreach (var eventName in events)
        {
            _arrived.Add(eventName);
            _trace.Deliver(
                FirstRelay + relay, Broker, $"Relay {Name(relay)} publishes \"{eventName}\".",
                $"The broker has {Quote(_arrived)}.", new StateChange("events", FormatList(_arrived)));
        }
    }
}
