using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;
using static Interview.Simulation.InvariantText;

namespace Interview.Simulation.Scenarios.StaleLeader;

/// <summary>Builds the trace of the partition, the election, the write, and the read, in time order.</summary>
internal sealed class StaleLeaderTrace(StaleLeaderModel model)
{
    private const int S1 = 0;
    private const int S2 = 1;
    private const int S3 = 2;
    private const int Writer = 3;
    private const int Reader = 4;
    private const int S4 = 5;
    private const int S5 = 6;

    private readonly TraceBuilder _trace = new(ListLanes(model));

    public static ImmutableArray<Lane> ListLanes(StaleLeaderModel model)
    {
        ImmutableArray<Lane> lanes =
        [
            new("S1", "old leader"), new("S2", "server"), new("S3", "server"),
            new("writer", "client"), new("reader", "client"),
        ];
        if (model.HasFiveServers)
        {
            return [.. lanes, new("S4", "server"), new("S5", "server")];
        }

        return lanes;
    }

    public static Trace Build(StaleLeaderModel model)
    {
        var run = new StaleLeaderTrace(model);

        // At equal times recovery and commits come before reads.
        ImmutableArray<(int At, Action AddEvents)> parts =
        [
            (0, run.Isolate),
            (model.ElectedAt, run.Elect),
            (model.HealsAt, run.Heal),
            (model.CommittedAt, run.Write),
            (model.ReadAt, run.Read),
        ];
        foreach (var (at, addEvents) in parts.OrderBy(part => part.At))
        {
            run._trace.AtMicroseconds = at * 1000L;
            addEvents();
        }

        return run._trace.Build();
    }

    private void Isolate()
    {
        _trace.Add(S1, TraceEventKind.Local, "S1 leads term 1 and has just had its heartbeat answered.");
        _trace.Add(S1, TraceEventKind.Partition, $"S1 is cut off from {model.MajoritySide} and does not know it.");
        if (model.HasFiveServers)
        {
            _trace.Add(S4, TraceEventKind.Local, "S4 is cut off, too, and keeps following S1.");
        }
    }

    private void Elect()
    {
        _trace.Add(
            S2,
            TraceEventKind.Timer,
            $"S2 hasn't heard from a leader for {model.ElectedAt} ms and starts an election in term 2.");
        Exchange(S2, S3, "S2 asks S3 for its vote.", "S3 gets the request and votes for S2.", "S3 sends its vote.");
        if (model.HasFiveServers)
        {
            Exchange(S2, S5, "S2 asks S5 for its vote.", "S5 votes for S2.", "S5 sends its vote.");
        }

        _trace.Add(
            S2,
            TraceEventKind.Local,
            $"S2 leads term 2 with {model.WinningVotes}.",
            new StateChange("role", "leader"));
    }

    private void Heal()
    {
        _trace.Add(S1, TraceEventKind.Heal, $"After {ProseNumber.Of(model.HealsAt)} ms S1 can reach the others again.");
        var sent = _trace.Add(S2, TraceEventKind.Send, "S2 sends S1 a heartbeat for term 2.");
        _trace.Receive(
            S1, sent, "S1 learns of term 2 and steps down.", new StateChange("role", "follower"));
    }

    private void Write()
    {
        _trace.Add(Writer, TraceEventKind.Invoke, "The writer writes the new value.");
        var asked = _trace.Add(Writer, TraceEventKind.Send, "The writer sends the new value to S2.");
        _trace.Receive(S2, asked, "S2 stores the new value.", new StateChange("value", "new"));
        Exchange(S2, S3, "S2 sends the new value to S3.", "S3 stores the new value.", "S3 confirms to S2.");
        if (model.HasFiveServers)
        {
            Exchange(S2, S5, "S2 sends the new value to S5.", "S5 stores the new value.", "S5 confirms to S2.");
        }

        var done = _trace.Add(S2, TraceEventKind.Send, "S2 has a majority and acknowledges the write.");
        _trace.Receive(Writer, done, "The writer gets the acknowledgment.");
        _trace.Add(Writer, TraceEventKind.Return, "The write is done.");
    }

    private void Read()
    {
        _trace.Add(Reader, TraceEventKind.Invoke, "The reader reads.");
        var asked = _trace.Add(Reader, TraceEventKind.Send, "The reader asks S1 for the value.");
        _trace.Receive(S1, asked, $"S1 gets the read. {DescribeOldLeaderReaction()}");
        if (model.Answer == StaleLeaderModel.NoAnswer)
        {
            _trace.Add(Reader, TraceEventKind.Return, $"The reader gets no answer: {model.WhyNot}.");
            return;
        }

        var speaker = S1;
        if (model.IsHealed)
        {
            var passedOn = _trace.Add(S1, TraceEventKind.Send, "S1 forwards the read to S2.");
            _trace.Receive(S2, passedOn, "S2 gets the read.");
            speaker = S2;
        }

        var answered = _trace.Add(speaker, TraceEventKind.Send, $"S{speaker + 1} answers with the {model.Answer}.");
        _trace.Receive(Reader, answered, $"The reader gets the {model.Answer}.");
        if (model.IsStale)
        {
            _trace.Add(
                Reader,
                TraceEventKind.Violation,
                "The read returns the old value, although the new one was acknowledged at "
                + $"{ProseNumber.Of(model.CommittedAt)} ms, "
                + "before the read began.");
        }
        else
        {
            _trace.Add(Reader, TraceEventKind.Return, $"The read returns the {model.Answer}, as it should.");
        }
    }

    private string DescribeOldLeaderReaction()
    {
        if (model.IsHealed)
        {
            return "It knows that it's no longer the leader.";
        }

        if (model.Mode == StaleLeaderScenario.Local)
        {
            return "It believes that it's the leader and reads its local state.";
        }

        if (model.Mode == StaleLeaderScenario.ReadIndex)
        {
            return $"It asks {model.MajoritySide} to confirm that it's the leader, and hears nothing.";
        }

        return model.LeaseLasts
            ? Text($"By its clock {model.LocalTime:#,0.###} of {model.Lease} ms of its lease have elapsed.")
            : "Its lease has expired.";
    }

    private void Exchange(int from, int to, string sends, string receives, string answers)
    {
        var sent = _trace.Add(from, TraceEventKind.Send, sends);
        _trace.Receive(to, sent, receives);
        var answered = _trace.Add(to, TraceEventKind.Send, answers);
        _trace.Receive(from, answered, $"S{from + 1} gets a response from {ListLanes(model)[to].Id}.");
    }
}
