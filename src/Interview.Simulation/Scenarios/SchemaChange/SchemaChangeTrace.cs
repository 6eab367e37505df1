using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.SchemaChange;

/// <summary>Builds the trace of a migration's first and last attempts, and the requests that they block.</summary>
internal sealed class SchemaChangeTrace
{
    private const int Report = 0;
    private const int Migration = 1;
    private const int App = 2;
    private const int Table = 3;
    private const int MaxUngroupedRequests = 4;
    private const long MicrosecondsPerMs = 1000;

    private readonly SchemaChangeModel _model;
    private readonly List<(long AtMicroseconds, Action AddToTrace)> _steps = [];
    private readonly TraceBuilder _trace = new(
    [
        new Lane("Report", "client"), new Lane("Migration", "client"), new Lane("App", "client"),
        new Lane("Table", "PostgreSQL"),
    ]);

    private SchemaChangeTrace(SchemaChangeModel model)
    {
        _model = model;
        if (model.ReportMs > 0)
        {
            _steps.Add((model.ReportMs * MicrosecondsPerMs, EndReport));
        }

        Plan(model.Tries[0]);
        if (model.Tries.Length > 1)
        {
            Plan(model.Tries[^1]);
        }
    }

    public static Trace Build(SchemaChangeModel model)
    {
        var run = new SchemaChangeTrace(model);

        // OrderBy is stable, so simultaneous events keep the order in which they were scheduled.
        foreach (var (at, addToTrace) in run._steps.OrderBy(step => step.AtMicroseconds))
        {
            run._trace.AtMicroseconds = at;
            addToTrace();
        }

        if (!model.Holds)
        {
            run._trace.Add(App, TraceEventKind.Violation, SchemaChangeFacts.Explain(model));
        }

        return run._trace.Build();
    }

    private void Plan(MigrationAttempt attempt)
    {
        _steps.Add((attempt.StartMs * MicrosecondsPerMs, () => Start(attempt)));
        for (var index = 0; index < Math.Min(MaxUngroupedRequests, attempt.Waiting); index++)
        {
            var number = index + 1;
            _steps.Add((attempt.ArrivesAtMicroseconds(index), () => Request(number)));
        }

        if (attempt.Waiting > _model.Connections)
        {
            _steps.Add((attempt.ArrivesAtMicroseconds(_model.Connections), RunOutOfConnections));
        }

        if (attempt.Waiting > MaxUngroupedRequests)
        {
            _steps.Add((attempt.ArrivesAtMicroseconds(attempt.Waiting - 1), () => RequestMore(attempt.Waiting)));
        }

        _steps.Add((attempt.EndMs * MicrosecondsPerMs, () => End(attempt)));
    }

    private void EndReport()
    {
        Exchange(Report, Table, "The report is done.", "The table is free for the next request in line.");
        _trace.SetData(MigrationEvent.TableFreed);
    }

    private void Start(MigrationAttempt attempt)
    {
        const string Request = "The migration runs ALTER TABLE. It needs an exclusive lock.";
        if (attempt.StartMs < _model.ReportMs)
        {
            Exchange(Migration, Table, Request, "The report is still reading, so ALTER TABLE waits.");
            return;
        }

        Exchange(Migration, Table, Request, "No one else is using it, so ALTER TABLE gets its lock.");
        _trace.SetData(MigrationEvent.LockGranted);
    }

    private void Request(int number) => Exchange(
        App, Table, $"Request {number} wants to use the table.", "It has to wait behind ALTER TABLE.",
        new StateChange("waiting", $"{number}"));

    private void RunOutOfConnections() => _trace.Add(
        App, TraceEventKind.Local,
        $"All {ProseNumber.Of(_model.Connections)} connections are in use, and the next request finds none.");

    private void RequestMore(long waiting) => Exchange(
        App, Table, $"{ProseNumber.Count(waiting - MaxUngroupedRequests, "more request")} lined up.",
        $"Now {ProseNumber.Of(waiting)} requests are waiting.", new StateChange("waiting", ProseNumber.Of(waiting)));

    private void End(MigrationAttempt attempt)
    {
        if (attempt.GetsLock)
        {
            var how = _model.WorkMs == 0
                ? "The table is changed within milliseconds."
                : $"The table has been rewritten. That took {ProseNumber.Count(_model.WorkMs / 1000, "second")}.";
            Exchange(Table, Migration, how, "The migration is done, and releases its lock.");
        }
        else
        {
            Exchange(
                Table, Migration, $"The lock timeout expires, after {ProseNumber.Of(_model.TimeoutMs)} ms.",
                "The migration gives up, and tries again later.");
            _trace.SetData(MigrationEvent.GaveUp);
        }

        if (attempt.Waiting > 0)
        {
            var answered = _trace.Add(
                Table,
                TraceEventKind.Send,
                $"The queue clears: {ProseNumber.Count(attempt.Waiting, "request")} in one go.");
            _trace.Receive(App, answered, "The app has all its answers.", new StateChange("waiting", "0"));
        }
    }

    private void Exchange(int from, int to, string sent, string received, params ImmutableArray<StateChange> changes)
    {
        var sending = _trace.Add(from, TraceEventKind.Send, sent, changes);
        _trace.Receive(to, sending, received);
    }
}
