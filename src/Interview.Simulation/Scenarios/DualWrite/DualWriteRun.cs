
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.DualWrite;

/// <summary>A service that stores a row and publishes an event, with crashes, and a consumer of the event.</summary>
/// <remarks>
/// The outbox and change data capture delegate publishing to a relay, which works from stored data and so survives a
/// service crash. If the relay crashes after publishing but before recording its progress, it publishes again.
/// </remarks>
internal sealed class DualWriteRun
{
    private const int Service = 0;
    private const int Database = 1;
    private const int Broker = 2;
    private const int Consumer = 3;
    private const int Relay = 4;

    private readonly string _order;
    private readonly string _crash;
    private readonly TraceBuilder _trace;

    public DualWriteRun(Settings settings)
    {
        _order = settings.Text(DualWriteScenario.Order);
        _crash = settings.Text(DualWriteScenario.CrashPoint);
        HasRelay = _order is DualWriteScenario.Outbox or DualWriteScenario.Cdc;
        List<Lane> lanes =
        [
            new("service", "creates users"),
            new("database", "rows"),
            new("broker", "events"),
            new("consumer", "sends the welcome email"),
        ];
        if (HasRelay)
        {
            lanes.Add(new Lane("relay", "publishes what is stored"));
        }

        _trace = new TraceBuilder([.. lanes]);
        Serve();
        var relayCrashes = settings.IsOn(DualWriteScenario.RelayDuplicates);
        if (HasRelay && HasRow && settings.IsOn(DualWriteScenario.MarkFirst))
        {
            RunRelayThatMarksFirst(relayCrashes);
        }
        else if (HasRelay && HasRow)
        {
            RunRelay(relayCrashes);
        }

        Consume(settings.IsOn(DualWriteScenario.Dedup));
        End();
    }

    public bool HasRelay { get; }

    public bool HasRow { get; private set; }

    /// <summary>The number of times the event is delivered, or 0 if it was never published.</summary>
    public int Deliveries { get; private set; }

    /// <summary>The number of times the consumer applied its effect.</summary>
    public int Effects { get; private set; }

    public bool IsPublished => Deliveries > 0;

    public Trace Trace => _trace.Build();

    private bool IsOutbox => _order == DualWriteScenario.Outbox;

    private void Serve()
    {
        CrashIfAt("before");
        if (HasCrashed)
        {
            return;
        }

        if (_order == DualWriteScenario.BrokerFirst)
        {
            Publish(Service);
        }
        else
        {
            Store();
        }

        CrashIfAt("between");
        if (HasCrashed)
        {
            return;
        }

        if (_order == DualWriteScenario.DatabaseFirst)
        {
            Publish(Service);
        }
        else if (_order == DualWriteScenario.BrokerFirst)
        {
            Store();
        }

        CrashIfAt("after");
    }

    private bool HasCrashed { get; set; }

    private void CrashIfAt(string point)
    {
        if (string.Equals(_crash, point, StringComparison.Ordinal))
        {
            HasCrashed = true;
            _trace.Add(Service, TraceEventKind.Crash, "The service crashes.");
        }
    }

    private void Store()
    {
        HasRow = true;
        var (sendText, receiveText) = _order switch
        {
            DualWriteScenario.Outbox => (
                "The service inserts the user and the event in one transaction.",
                "The row and the outbox entry are committed together."),
            DualWriteScenario.Cdc => (
                "The service inserts the user.", "The row is committed, and so it appears in the database's log."),
            _ => ("The service inserts the user.", "The row is committed."),
        };
        Exchange(Service, Database, sendText, receiveText);
    }

    /// <summary>Runs the relay, which publishes the stored event and records its progress.</summary>
    private void RunRelay(bool crashes)
    {
        Fetch();
        Publish(Relay);
        if (crashes)
        {
            CrashRelay(IsOutbox ? "marked the entry" : "stored its log position");
            Fetch();
            Publish(Relay);
        }

        RecordProgress();
    }

    /// <summary>Runs a relay that records its progress first, so that a restart finds nothing left to do.</summary>
    private void RunRelayThatMarksFirst(bool crashes)
    {
        Fetch();
        RecordProgress();
        if (crashes)
        {
            CrashRelay("published the event");
        }
        else
        {
            Publish(Relay);
        }
    }

    private void CrashRelay(string nextStep)
    {
        _trace.Add(Relay, TraceEventKind.Crash, $"The relay crashes before it has {nextStep}.");
        _trace.Add(
            Relay, TraceEventKind.Restart,
            IsOutbox
                ? "The relay restarts and looks for unpublished entries."
                : "The relay restarts from its last checkpoint.");
    }

    private void RecordProgress()
    {
        if (IsOutbox)
        {
            Exchange(Relay, Database, "The relay marks the entry as published.", "The update is committed.");
        }
        else
        {
            _trace.Add(Relay, TraceEventKind.Local, "The relay stores its log position, after this change.");
        }
    }

    private void Fetch()
    {
        if (IsOutbox)
        {
            Exchange(Database, Relay, "The database returns the outbox entry.", "The relay reads the entry.");
        }
        else
        {
            Exchange(Database, Relay, "The database streams its log.", "The relay reads the change from the log.");
        }
    }

    private void Publish(int publisher)
    {
        Deliveries++;
        var name = publisher == Relay ? "relay" : "service";
        Exchange(publisher, Broker, $"The {name} publishes the event.", "The event is in the broker's log.");
    }

    private void Consume(bool deduplicates)
    {
        for (var delivery = 1; delivery <= Deliveries; delivery++)
        {
            var sent = _trace.Add(Broker, TraceEventKind.Send, "The broker delivers the event.");
            if (delivery > 1 && deduplicates)
            {
                _trace.Receive(Consumer, sent, "The consumer recognizes the event's ID and ignores it.");
                continue;
            }

            Effects++;
            var emails = new StateChange("emails", Effects == 1 ? "1" : "2");
            _trace.Receive(Consumer, sent, "The consumer sends the welcome email.", emails);
        }
    }

    private void End()
    {
        if (HasRow && !IsPublished)
        {
            _trace.Add(Broker, TraceEventKind.Violation, "The user exists, and the consumer will never hear about it.");
        }
        else if (!HasRow && IsPublished)
        {
            _trace.Add(Consumer, TraceEventKind.Violation, "The consumer has heard about a user that does not exist.");
        }
        else if (Effects > 1)
        {
            _trace.Add(Consumer, TraceEventKind.Violation, "The user gets the welcome email twice.");
        }
    }

    private void Exchange(int from, int to, string sendText, string receiveText)
    {
        var sent = _trace.Add(from, TraceEventKind.Send, sendText);
        _trace.Receive(to, sent, receiveText);
    }
}
