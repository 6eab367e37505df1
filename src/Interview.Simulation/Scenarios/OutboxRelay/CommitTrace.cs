using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.OutboxRelay;

/// <summary>Builds the trace of a relay that polls while transactions commit out of order, last first.</summary>
internal sealed class CommitTrace
{
    private readonly string _relay;
    private readonly int _transactions;
    private readonly TraceBuilder _trace;
    private readonly List<string> _arrived = [];
    private bool _isCrashPending;

    /// <summary>Initializes the trace, before any transaction has inserted an event.</summary>
    /// <param name="relay">How the relay finds events.</param>
    /// <param name="transactions">How many transactions there are.</param>
    /// <param name="hasCrash">Whether the relay crashes after it has published for the first time.</param>
    public CommitTrace(string relay, int transactions, bool hasCrash)
    {
        _relay = relay;
        _transactions = transactions;
        _isCrashPending = hasCrash;
        _trace = new TraceBuilder(
        [
            .. Enumerable.Range(1, transactions).Select(number => new Lane($"T{number}", "transaction")),
            new Lane("outbox", "table"), new Lane("A", "relay"), new Lane("broker", "broker"),
        ]);
    }

    private int Outbox => _transactions;

    private int Relay => _transactions + 1;

    private int Broker => _transactions + 2;

    public Trace Run()
    {
        var all = Enumerable.Range(1, _transactions).ToImmutableArray();
        foreach (var number in all)
        {
            Ask(
                number - 1, $"T{number} inserts an event.", $"It gets the number {number}, and isn't committed yet.",
                $"The database confirms event {number}.");
            _trace.Name("has inserted");
        }

        Commit(_transactions);
        Poll(isFirst: true, _relay == OutboxRelayScenario.Horizon ? [] : [_transactions]);
        var committedLate = all[..^1];
        foreach (var number in committedLate)
        {
            Commit(number);
        }

        var foundInSecondPoll = _relay switch
        {
            OutboxRelayScenario.ByNumber => [],
            OutboxRelayScenario.Horizon => all,
            _ => committedLate,
        };
        Poll(isFirst: false, foundInSecondPoll);
        if (_relay == OutboxRelayScenario.ByNumber)
        {
            _trace.Add(
                Broker, TraceEventKind.Violation,
                $"Event 1 never arrives: the relay only asks for numbers above {_transactions}.");
        }

        return _trace.Build();
    }

    private void Ask(int from, string sending, string receipt, string answer)
    {
        _trace.Deliver(from, Outbox, sending, receipt);
        _trace.Deliver(Outbox, from, answer, from == Relay ? "The relay has its answer." : $"T{from + 1} continues.");
    }

    private void Commit(int transaction)
    {
        Ask(
            transaction - 1, $"T{transaction} commits.", $"Event {transaction} is visible now.",
            "The database confirms the commit.");
        _trace.Name("has committed");
    }

    private void Poll(bool isFirst, ImmutableArray<int> found)
    {
        var highestPublished = isFirst ? 0 : _transactions;
        var asked = _relay switch
        {
            OutboxRelayScenario.ByNumber => $"events with a number above {highestPublished}",
            OutboxRelayScenario.Horizon => "events from before the oldest open transaction",
            _ => "everything that's been committed since its last poll",
        };
        var numbers = found.IsEmpty ? "no event" : $"event {string.Join(", ", found)}";
        Ask(Relay, $"The relay asks for {asked}.", $"It finds {numbers}.", $"The database returns {numbers}.");
        Publish(found);
        if (_isCrashPending && !found.IsEmpty)
        {
            _isCrashPending = false;
            _trace.Add(Relay, TraceEventKind.Crash, "The relay crashes before it records what it has published.");
            _trace.Add(Relay, TraceEventKind.Restart, "The relay restarts, and finds the same events again.");
            Publish(found);
        }
    }

    private void Publish(ImmutableArray<int> events)
    {
        foreach (var number in events)
        {
            _arrived.Add($"{number}");
            var arrived = string.Join(", ", _arrived);
            _trace.Deliver(
                Relay, Broker, $"The relay publishes event {number}.", $"The broker has event {arrived}.",
                new StateChange("events", arrived));
        }
    }
}
