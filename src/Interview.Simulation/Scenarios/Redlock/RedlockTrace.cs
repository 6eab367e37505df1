using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Redlock;

/// <summary>Builds the trace of both lock attempts, with the restart and clock jump between them.</summary>
public sealed class RedlockTrace
{
    private const int FirstClient = 0;
    private const int S1Lane = 1;
    private const int S2Lane = 2;

    private readonly RedlockModel _model;
    private readonly TraceBuilder _trace;
    private readonly string[] _names;

    private RedlockTrace(RedlockModel model, IEnumerable<int> numbers)
    {
        _names = [.. numbers.Select(number => $"S{number}")];
        _model = model;
        _trace = new TraceBuilder(
        [
            new Lane("C1", "client"),
            .. _names.Select(name => new Lane(name, "lock server")),
            new Lane("C2", "client"),
        ]);
    }

    private int SecondClient => _model.Servers + 1;

    /// <summary>Builds the trace, optionally with other numbers in the servers' names.</summary>
    public static Trace Build(RedlockModel model, IEnumerable<int>? numbers = null)
    {
        var run = new RedlockTrace(model, numbers ?? Enumerable.Range(1, model.Servers));
        run.AddFirstAttempt();
        run.AddFaults();
        run.AddSecondAttempt();
        return run._trace.Build();
    }

    private void AddFirstAttempt()
    {
        var servers = _model.Servers;
        var grants = _model.FirstGrants;
        _trace.AtMicroseconds = 0;
        for (var server = 0; server < servers; server++)
        {
            var whyNot = server < _model.Live ? "cannot be reached by C1" : "is down";
            Ask(FirstClient, server, grants: server < grants, whyNot);
        }

        for (var server = 0; server < grants; server++)
        {
            _trace.AtMicroseconds = 1000L * _model.ElapsedMs * (server + 1) / grants;
            Grant(FirstClient, server);
        }

        _trace.AtMicroseconds = 1000L * _model.ElapsedMs;
        var result = _model.FirstHolds
            ? $"C1 holds the lock: {grants} of {servers} servers, {_model.TimeLeft}."
            : $"C1 does not get the lock ({grants} of {servers} servers, {_model.TimeLeft}) and releases its keys.";
        _trace.Add(FirstClient, TraceEventKind.Local, result);
        _trace.Name("counts its grants");
    }

    private void AddFaults()
    {
        if (_model.Restart != "none")
        {
            _trace.Add(S1Lane, TraceEventKind.Crash, "S1 crashes.");
            _trace.Add(S1Lane, TraceEventKind.Restart, _model.Restart switch
            {
                "without-fsync" => "S1 is back and has lost the writes that were not on disk.",
                "with-fsync" => "S1 is back and has read every write from its disk.",
                _ => $"S1 is back and accepts no requests for {ProseNumber.Of(_model.TtlMs)} ms.",
            });
        }

        if (_model.JumpMs > 0 && _model.FirstHolds)
        {
            var jump = $"The clock on S2 jumps forward by {ProseNumber.Of(_model.JumpMs)} ms";
            _trace.Add(S2Lane, TraceEventKind.Local, _model.JumpForgets
                ? $"{jump}, so the key appears to have expired and is dropped."
                : $"{jump}, which is less than the key's remaining TTL.");
            _trace.Name("has a clock jump");
        }
    }

    private void AddSecondAttempt()
    {
        for (var server = 0; server < _model.Servers; server++)
        {
            var isDown = server >= _model.Live;
            var whyNot = isDown ? "is down" : "accepts no requests yet";
            if (_model.SecondGrants.Contains(server))
            {
                Ask(SecondClient, server, grants: true, whyNot);
                Grant(SecondClient, server);
            }
            else if (isDown || !_model.Answers(server))
            {
                Ask(SecondClient, server, grants: false, whyNot);
            }
            else
            {
                var asked = _trace.Add(SecondClient, TraceEventKind.Send, $"C2 asks {_names[server]} for the lock.");
                _trace.Receive(server + 1, asked, $"{_names[server]} has the key for C1 and refuses.");
            }
        }

        var count = _model.SecondGrants.Length;
        if (!_model.SecondHolds)
        {
            _trace.Add(SecondClient, TraceEventKind.Local, $"C2 does not get the lock: {count} of {_model.Majority}.");
            return;
        }

        _trace.Add(SecondClient, TraceEventKind.Local, $"C2 holds the lock: {count} of {_model.Servers} servers.");
        if (_model.FirstHolds)
        {
            _trace.Add(SecondClient, TraceEventKind.Violation, "C1 and C2 hold the lock at the same time.");
        }
    }

    private void Ask(int client, int server, bool grants, string whyNot)
    {
        var clientName = client == FirstClient ? "C1" : "C2";
        var serverName = _names[server];
        var asked = _trace.Add(client, TraceEventKind.Send, $"{clientName} asks {serverName} for the lock.");
        if (grants)
        {
            _trace.Receive(
                server + 1,
                asked,
                $"{serverName} stores the key for {clientName}.",
                new StateChange("key", clientName));
        }
        else
        {
            _trace.Drop(server + 1, asked, $"{serverName} {whyNot}.");
        }
    }

    private void Grant(int client, int server)
    {
        var clientName = client == FirstClient ? "C1" : "C2";
        var serverName = _names[server];
        var granted = _trace.Add(server + 1, TraceEventKind.Send, $"{serverName} grants the lock.");
        _trace.Receive(client, granted, $"{clientName} has a grant from {serverName}.");
    }
}
