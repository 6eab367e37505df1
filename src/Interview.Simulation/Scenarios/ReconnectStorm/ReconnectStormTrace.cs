using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.ReconnectStorm;

/// <summary>Builds the trace of the restart and the rounds of reconnection attempts.</summary>
internal sealed class ReconnectStormTrace
{
    private const int Phones = 0;
    private const int Login = 1;
    private const int Server = 2;
    private const int MaxRounds = 3;
    private const long MicrosecondsPerSecond = 1_000_000;

    private readonly ReconnectStormModel _model;
    private readonly TraceBuilder _trace = new(
        [new Lane("Phones", "clients"), new Lane("Login", "login service"), new Lane("Server", "chat server")])
    {
        AtMicroseconds = 0,
    };

    private ReconnectStormTrace(ReconnectStormModel model)
    {
        _model = model;
    }

    public static Trace Build(ReconnectStormModel model)
    {
        var run = new ReconnectStormTrace(model);
        if (model.IsDrained)
        {
            run.Drain();
        }
        else
        {
            run.Restart();
        }

        return run._trace.Build();
    }

    private void Drain()
    {
        _trace.Add(
            Server, TraceEventKind.Local,
            "The server leaves the load balancer, and disconnects its phones in small groups.");
        _trace.Name("drains");
        Exchange(_model.FirstMinute[0]);
        _trace.Add(Server, TraceEventKind.Crash, "The server restarts. No phone is connected to it anymore.");
    }

    private void Restart()
    {
        var phones = ProseNumber.Count(_model.Clients, "phone");
        _trace.Add(
            Server, TraceEventKind.Crash, $"The chat server restarts, and {phones} lose their connection.",
            new StateChange("connected", "0"));
        var rounds = _model.FirstMinute;
        Exchange(rounds[0]);
        if (!_model.KeepsUp)
        {
            _trace.Add(Login, TraceEventKind.Violation, ReconnectStormFacts.PeakReason(_model));
        }

        foreach (var round in rounds.Take(MaxRounds).Skip(1))
        {
            Exchange(round);
        }

        if (rounds.Length > MaxRounds)
        {
            Exchange(rounds[^1]);
        }

        if (!_model.IsBackInAMinute)
        {
            var end = Math.Max(rounds[^1].End, _model.OfflineSeconds ?? ReconnectStormModel.Minute);
            _trace.AtMicroseconds = end * MicrosecondsPerSecond;
            _trace.Add(Phones, TraceEventKind.Violation, ReconnectStormFacts.OfflineReason(_model));
        }
    }

    private void Exchange(LoginRound round)
    {
        var phones = ProseNumber.Count(round.Phones, "phone");
        var tries = round.Phones == 1 ? "tries" : "try";
        var spread = round.Seconds == 1 ? "within a second" : $"over {ProseNumber.Count(round.Seconds, "second")}";
        _trace.AtMicroseconds = round.Start * MicrosecondsPerSecond;
        var asked = _trace.Add(
            Phones, TraceEventKind.Send, $"At second {round.Start}, {phones} {tries} to log in {spread}.");
        var admitted = round.Admitted == 0 ? "none" : ProseNumber.Of(round.Admitted);
        _trace.Receive(Login, asked, $"The login service lets {admitted} of them in.");
        _trace.AtMicroseconds = round.End * MicrosecondsPerSecond;
        var rejected = round.Left == 0 ? "no one" : ProseNumber.Of(round.Left);
        var answered = _trace.Add(Login, TraceEventKind.Send, $"The login service turns {rejected} away.");
        _trace.Receive(
            Phones, answered,
            $"{ProseNumber.Count(round.Left, "phone")} {(round.Left == 1 ? "is" : "are")} still offline.",
            new StateChange("offline", ProseNumber.Of(round.Left)));
    }
}
