using System.Collections.Immutable;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.DualWrite;

/// <summary>The <c>dual-write</c> state machine: service, relay, and broker steps in any order.</summary>
/// <remarks>
/// The service may crash at the configured point, and must if that's before its first call. If relay crashes are
/// enabled, the relay may crash once, between publishing and saving its checkpoint. Everything else runs to completion.
/// </remarks>
internal sealed class DualWriteSystem : GuardedSystem<DualWriteState>
{
    private const int Service = 0;
    private const int Database = 1;
    private const int Broker = 2;
    private const int Consumer = 3;
    private const int Relay = 4;
    private const string CrashName = "the service crashes";

    private readonly string _order;
    private readonly string _crash;
    private readonly bool _deduplicates;
    private readonly bool _hasRelay;
    private readonly bool _marksFirst;

    public DualWriteSystem(Settings settings)
        : base(
            new Lane("service", "creates users"),
            new Lane("database", "rows"),
            new Lane("broker", "events"),
            new Lane("consumer", "sends the welcome email"),
            new Lane("relay", "publishes what is stored"))
    {
        _order = settings.Text(DualWriteScenario.Order);
        _crash = settings.Text(DualWriteScenario.CrashPoint);
        _deduplicates = settings.IsOn(DualWriteScenario.Dedup);
        _hasRelay = _order is DualWriteScenario.Outbox or DualWriteScenario.Cdc;
        _marksFirst = settings.IsOn(DualWriteScenario.MarkFirst);
        var repeats = _hasRelay && settings.IsOn(DualWriteScenario.RelayDuplicates);
        Initial = new(
            Service: 0, IsDown: false, HasRow: false, RelayStep.Fetch, RelayCrashes: repeats ? 1 : 0, Published: 0,
            Delivered: 0, Effects: 0);
    }

    public override DualWriteState Initial { get; }

    public override ImmutableArray<StateInvariant<DualWriteState>> Promises =>
    [
        new(
            "published-iff-row",
            state => !IsSettled(state) || state.HasRow == IsPublished(state),
            state => state.HasRow
                ? "The user exists, and the consumer will never hear about it."
                : "The consumer has heard about a user that does not exist."),
        new("effect-once", state => state.Effects <= 1, _ => "The user gets the welcome email twice."),
    ];

    /// <summary>The number of calls that the service makes. With a relay, it only stores the row.</summary>
    private int Calls => _hasRelay ? 1 : 2;

    public override IEnumerable<StateChange> Shown(DualWriteState state, int lane) => lane switch
    {
        Service => [new("state", state.IsDown ? "down" : "up")],
        Database => [new("row", state.HasRow ? "stored" : "none")],
        Broker => [new("events", $"{state.Published}")],
        Consumer => [new("emails", $"{state.Effects}")],
        _ => [new("state", state.Relay == RelayStep.Down ? "down" : "up")],
    };

    public override IEnumerable<GuardedCommand<DualWriteState>> Commands(DualWriteState state)
    {
        var commands = Serve(state).ToList();
        if (_hasRelay)
        {
            commands.AddRange(GetRelayCommands(state));
        }

        commands.AddRange(Deliver(state));
        return commands;
    }

    private static bool IsPublished(DualWriteState state) => state.Published > 0;

    private bool IsSettled(DualWriteState state)
    {
        var isServiceDone = state.IsDown || state.Service == Calls;
        var isRelayDone = !_hasRelay || !state.HasRow || state.Relay == RelayStep.Idle;
        return isServiceDone && isRelayDone;
    }

    private IEnumerable<GuardedCommand<DualWriteState>> Serve(DualWriteState state)
    {
        if (state.IsDown)
        {
            yield break;
        }

        if (state.Service == 0 && _crash == "before")
        {
            yield return Cannot(
                "the service makes its first call", state, "With these settings, it crashes first.", Service);
        }
        else if (state.Service < Calls)
        {
            var storingCall = _order == DualWriteScenario.BrokerFirst ? 1 : 0;
            yield return state.Service == storingCall ? Store(state) : Publish(state);
        }

        yield return IsAtCrashPoint(state)
            ? Can(CrashName, state with { IsDown = true }, Service, TraceEventKind.Crash)
            : Cannot(CrashName, state, WhenItCrashes, Service, TraceEventKind.Crash);
    }

    private bool IsAtCrashPoint(DualWriteState state) => state.Service switch
    {
        0 => _crash == "before",

        // With a relay, the service's first call is also its last.
        1 => _crash == "between" || (_hasRelay && _crash == "after"),
        _ => _crash == "after",
    };

    private string WhenItCrashes => _crash switch
    {
        "none" => "With these settings, it doesn't crash.",
        "before" => "With these settings, it crashes only before its first call.",
        "between" => "With these settings, it crashes only right after its first call.",
        _ => "With these settings, it crashes only after its last call.",
    };

    private GuardedCommand<DualWriteState> Store(DualWriteState state)
    {
        var (name, outcome) = _order switch
        {
            DualWriteScenario.Outbox => (
                "the service inserts the user and the event in one transaction",
                "The row and the outbox entry are committed together."),
            DualWriteScenario.Cdc => (
                "the service inserts the user", "The row is committed, and so it appears in the database's log."),
            _ => ("the service inserts the user", "The row is committed."),
        };
        return Can(
            name,
            state with { Service = state.Service + 1, HasRow = true },
            writer => writer.Exchange(Service, Database, Sentence(name), outcome));
    }

    private static GuardedCommand<DualWriteState> Publish(DualWriteState state) => Can(
        "the service publishes the event",
        state with { Service = state.Service + 1, Published = 1 },
        writer => writer.Exchange(
            Service, Broker, "The service publishes the event.", "The event is in the broker's log.", label: "event"));

    private GuardedCommand<DualWriteState> PublishFromRelay(DualWriteState state) => Can(
        "the relay publishes the event",
        state with { Relay = _marksFirst ? RelayStep.Idle : RelayStep.Mark, Published = state.Published + 1 },
        writer => writer.Exchange(
            Relay, Broker, "The relay publishes the event.", "The event is in the broker's log.", label: "event"));

    private GuardedCommand<DualWriteState> SaveCheckpoint(DualWriteState state) => Can(
        "the relay saves a checkpoint",
        state with { Relay = _marksFirst ? RelayStep.Publish : RelayStep.Idle },
        writer => writer.Exchange(Relay, Database, "The relay saves a checkpoint.", "The checkpoint is stored."));

    private GuardedCommand<DualWriteState> CrashRelay(DualWriteState state)
    {
        var name = $"the relay crashes before it {(_marksFirst ? "publishes the event" : "saves a checkpoint")}";
        var down = state with { Relay = RelayStep.Down, RelayCrashes = state.RelayCrashes - 1 };
        return state.RelayCrashes > 0
            ? Can(name, down, Relay, TraceEventKind.Crash)
            : Cannot(name, state, "The relay has reached its crash limit for this run.", Relay, TraceEventKind.Crash);
    }

    private GuardedCommand<DualWriteState> RestartRelay(DualWriteState state) => Can(
        $"the relay restarts and finds {(_marksFirst ? "nothing left to publish" : "no checkpoint")}",
        state with { Relay = _marksFirst ? RelayStep.Idle : RelayStep.Fetch },
        Relay,
        TraceEventKind.Restart);

    private IEnumerable<GuardedCommand<DualWriteState>> GetRelayCommands(DualWriteState state)
    {
        const string FetchName = "the relay reads the unpublished changes";
        var firstStep = _marksFirst ? RelayStep.Mark : RelayStep.Publish;
        if (!state.HasRow)
        {
            yield return Cannot(FetchName, state, "Nothing is committed, so there is nothing to publish.", Relay);
        }
        else if (state.Relay == RelayStep.Fetch)
        {
            yield return Can(FetchName, state with { Relay = firstStep }, writer => writer.Exchange(
                Database, Relay, "The database returns the change.", "The relay reads it."));
        }
        else if (state.Relay is RelayStep.Publish or RelayStep.Mark)
        {
            yield return state.Relay == RelayStep.Publish ? PublishFromRelay(state) : SaveCheckpoint(state);
            if (state.Relay != firstStep)
            {
                yield return CrashRelay(state);
            }
        }
        else if (state.Relay == RelayStep.Down)
        {
            yield return RestartRelay(state);
        }
    }

    private IEnumerable<GuardedCommand<DualWriteState>> Deliver(DualWriteState state)
    {
        if (state.Delivered == state.Published)
        {
            yield break;
        }

        var next = state with { Delivered = state.Delivered + 1 };
        var applies = state.Delivered == 0 || !_deduplicates;
        if (applies)
        {
            next = next with { Effects = state.Effects + 1 };
        }

        var outcome = applies
            ? "The consumer sends the welcome email."
            : "The consumer recognizes the event's ID and ignores it.";
        yield return Can(
            "the broker delivers the event",
            next,
            writer => writer.Exchange(Broker, Consumer, "The broker delivers the event.", outcome));
    }
}
