using System.Globalization;
using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.FailoverLoss;

/// <summary>
/// Builds the trace of the last fully replicated write, the last acknowledged write, the crash, and a read.
/// </summary>
/// <remarks>A write reaches an asynchronous replica after the configured lag.</remarks>
internal sealed class FailoverLossTrace
{
    private const int Client = 0;
    private const int Leader = 1;
    private const int Near = 2;
    private const int Far = 3;
    private const int MicrosecondsPerSecond = 1_000_000;

    /// <summary>When the last fully replicated write is made, in seconds. The crash follows after the lag.</summary>
    private const int ReplicatedAtSeconds = 2;

    private readonly TraceBuilder _trace = new(
    [
        new Lane("client", "client"), new Lane("L", "leader"), new Lane("R1", "replica"), new Lane("R2", "replica"),
    ]);

    private readonly string _mode;

    /// <summary>The in-flight copies of the last write.</summary>
    private readonly List<(int Replica, int Sending)> _inFlight = [];

    private FailoverLossTrace(string mode)
    {
        _mode = mode;
    }

    private bool WaitsForReplica => _mode != "async";

    public static Trace Build(int rate, decimal lag, string mode, string promoted, bool isBehind)
    {
        var run = new FailoverLossTrace(mode);
        var replicated = ReplicatedAtSeconds * rate;
        var last = (int)Math.Ceiling(rate * (ReplicatedAtSeconds + lag));
        var isLagging = last > replicated;
        var crashAtMicroseconds = (ReplicatedAtSeconds * MicrosecondsPerSecond) + (long)(lag * MicrosecondsPerSecond);
        run.Write(replicated, ReplicatedAtSeconds * MicrosecondsPerSecond);
        run.Arrive(replicated, crashAtMicroseconds);
        if (isLagging)
        {
            run.Write(last, crashAtMicroseconds);
            run.Lose(last);
        }

        run._trace.Add(Leader, TraceEventKind.Crash, "L crashes and loses its disk.");
        var newLeader = promoted == "other" ? Far : Near;
        if (mode == "majority-log")
        {
            newLeader = run.Elect(triesFar: promoted == "other" && isLagging);
        }

        run._trace.Add(newLeader, TraceEventKind.Local, $"R{newLeader - 1} is the new leader.");
        run._trace.Name("takes over");
        run.Read(newLeader, loses: isBehind && isLagging, replicated, last);
        return run._trace.Build();
    }

    private void Write(int number, long atMicroseconds)
    {
        _trace.AtMicroseconds = atMicroseconds;
        var asked = _trace.Add(Client, TraceEventKind.Send, $"The client sends write {number} to L.");
        _trace.Receive(Leader, asked, $"L stores write {number}.", Stored(number));
        if (WaitsForReplica)
        {
            _trace.Receive(Near, Send(Near, number), $"R1 stores write {number}.", Stored(number));
            var stored = _trace.Add(Near, TraceEventKind.Send, $"R1 acknowledges write {number}.");
            _trace.Receive(Leader, stored, $"L knows that two nodes have write {number}.");
        }

        var done = _trace.Add(Leader, TraceEventKind.Send, $"L acknowledges write {number} to the client.");
        _trace.Receive(Client, done, $"The client gets the acknowledgment for write {number}.");
        if (!WaitsForReplica)
        {
            _inFlight.Add((Near, Send(Near, number)));
        }

        _inFlight.Add((Far, Send(Far, number)));
    }

    private int Send(int replica, int number) =>
        _trace.Add(Leader, TraceEventKind.Send, $"L sends write {number} to R{replica - 1}.");

    private void Arrive(int number, long atMicroseconds)
    {
        _trace.AtMicroseconds = atMicroseconds;
        foreach (var (replica, sending) in _inFlight)
        {
            _trace.Receive(replica, sending, $"R{replica - 1} stores write {number}.", Stored(number));
        }

        _inFlight.Clear();
    }

    private void Lose(int number)
    {
        foreach (var (replica, sending) in _inFlight)
        {
            _trace.Drop(replica, sending, $"Write {number} does not reach R{replica - 1} before L dies.");
        }
    }

    /// <summary>Elects R1 with both replicas' votes, optionally after a failed candidacy by R2.</summary>
    private int Elect(bool triesFar)
    {
        if (triesFar)
        {
            var asked = _trace.Add(Far, TraceEventKind.Send, "R2 asks R1 for its vote.");
            _trace.Receive(Near, asked, "R1 refuses: its log is longer than R2's.");
        }

        var vote = _trace.Add(Near, TraceEventKind.Send, "R1 asks R2 for its vote.");
        _trace.Receive(Far, vote, "R2 votes for R1, whose log is at least as long.");
        return Near;
    }

    private void Read(int leader, bool loses, int replicated, int last)
    {
        var asked = _trace.Add(Client, TraceEventKind.Send, $"The client asks R{leader - 1} for write {last}.");
        if (!loses)
        {
            _trace.Receive(leader, asked, $"R{leader - 1} has write {last}.");
            _trace.Add(leader, TraceEventKind.Local, "Every acknowledged write is there.");
            return;
        }

        _trace.Receive(leader, asked, $"R{leader - 1} only has writes up to {ProseNumber.Of(replicated)}.");
        var lost = last - replicated;
        var violation = lost == 1
            ? $"1 acknowledged write is gone: write {last}."
            : $"{ProseNumber.Of(lost)} acknowledged writes are gone, up to write {last}.";
        _trace.Add(leader, TraceEventKind.Violation, violation);
    }

    private static StateChange Stored(int number) => new("last write", number.ToString(CultureInfo.InvariantCulture));
}
