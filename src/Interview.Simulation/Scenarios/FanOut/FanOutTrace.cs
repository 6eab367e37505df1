using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;
using Request = Interview.Simulation.Formulas.Tails.FanOut;

namespace Interview.Simulation.Scenarios.FanOut;

/// <summary>
/// Builds the trace of one request, which is slow if the invariant is violated. A fast call takes 10 ms, and a slow
/// call 1 s.
/// </summary>
internal sealed class FanOutTrace
{
    private const int Client = 0;
    private const int MaxServers = 6;
    private const long FastCallMicroseconds = 10_000;
    private const long SlowCallMicroseconds = 1_000_000;

    private readonly Request _request;
    private readonly int _servers;

    /// <summary>The number of the slow server, from 1, or 0 if none is slow.</summary>
    private readonly int _slowServer;

    private readonly TraceBuilder _trace;

    private FanOutTrace(Request request, bool isSlow, Xoshiro256 random)
    {
        _request = request;
        _servers = Math.Min(MaxServers, request.Calls);
        _slowServer = isSlow ? 1 + random.Below(_servers) : 0;
        _trace = new TraceBuilder(
        [
            new Lane("client", "client"),
            .. Enumerable.Range(1, _servers).Select(server => new Lane($"S{server}", "server")),
            new Lane("copy", "server"),
        ]);
    }

    public static Trace Build(Request request, bool hedges, bool helps, bool holds, Xoshiro256 random)
    {
        // Even without a violation, a slow first call shows the benefit of a timely hedge.
        var isHedgeTimely = hedges && helps;
        var isSlow = !holds || (isHedgeTimely && request.Slow > 0);
        var run = new FanOutTrace(request, isSlow, random);
        run.Ask();
        if (isSlow && isHedgeTimely && holds)
        {
            run.Hedge();
        }
        else if (isSlow)
        {
            run.WaitForSlow(hedges);
        }

        run.Answer(holds);
        return run._trace.Build();
    }

    private void Ask()
    {
        _trace.AtMicroseconds = 0;
        var servers = ProseNumber.Count(_request.Calls, "server");
        if (_request.Calls > _servers)
        {
            servers += $", of which S1 to S{_servers} are shown";
        }

        _trace.Add(Client, TraceEventKind.Invoke, $"The request asks {servers}.");
        var sent = new int[_servers];
        foreach (var server in Enumerable.Range(1, _servers))
        {
            sent[server - 1] = _trace.Add(Client, TraceEventKind.Send, $"The client asks S{server}.");
        }

        foreach (var server in Enumerable.Range(1, _servers))
        {
            var text = server == _slowServer ? $"S{server} is slow this time." : $"S{server} works.";
            _trace.Receive(server, sent[server - 1], text);
            _trace.SetData(new ServerCall(IsSlow: server == _slowServer));
        }

        _trace.AtMicroseconds = FastCallMicroseconds;
        foreach (var server in Enumerable.Range(1, _servers).Where(server => server != _slowServer))
        {
            Reply(server, $"S{server}");
        }
    }

    private void Answer(bool holds)
    {
        var missing = _request.Spare switch
        {
            0 => string.Empty,
            1 => ", without the slowest one if it is late",
            var spare => $", without the slowest {spare} if they are late",
        };
        var milliseconds = (_trace.AtMicroseconds ?? 0) / 1000;
        _trace.Add(
            Client, TraceEventKind.Return,
            $"The request is answered after {ProseNumber.Of(milliseconds)} ms{missing}.");
        if (!holds)
        {
            _trace.Add(Client, TraceEventKind.Violation, "The request is slow, and so are more than 1 in 100.");
        }
    }

    private void Hedge()
    {
        var sent = _trace.Add(
            Client, TraceEventKind.Send, $"S{_slowServer} is late, so the client asks its replica too.");
        var copyLane = _servers + 1;
        _trace.Receive(copyLane, sent, "The copy works.");
        _trace.AtMicroseconds = 2 * FastCallMicroseconds;
        Reply(copyLane, "The copy");
    }

    private void WaitForSlow(bool hedges)
    {
        _trace.AtMicroseconds = SlowCallMicroseconds;
        if (_request.Spare > 0)
        {
            var others = ProseNumber.Count(_request.Spare, "other server");
            _trace.Add(Client, TraceEventKind.Local, $"S{_slowServer} and {others} are slow.");
        }

        if (hedges)
        {
            _trace.Add(Client, TraceEventKind.Local, "The hedged call is no faster.");
        }

        Reply(_slowServer, $"S{_slowServer}");
    }

    private void Reply(int lane, string name)
    {
        var sent = _trace.Add(lane, TraceEventKind.Send, $"{name} answers.");
        _trace.Receive(Client, sent, "The client gets the response.");
    }
}
