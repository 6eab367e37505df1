using System.Collections.Immutable;
using Interview.Simulation.Formulas.Quorums;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Quorum;

/// <summary>Builds the trace of a placement: crashes, the write, recoveries, and the read.</summary>
internal sealed class QuorumTrace
{
    private const int Writer = 0;

    private readonly QuorumPlacement _placement;
    private readonly ImmutableArray<Lane> _lanes;
    private readonly TraceBuilder _trace;

    private QuorumTrace(QuorumPlacement placement)
    {
        _placement = placement;
        _lanes =
        [
            new Lane(QuorumLanes.Writer, "client"),
            .. placement.Replicas.Select(replica => new Lane(replica.Name, QuorumLanes.ReplicaRole)),
            .. Enumerable.Range(1, placement.StandIns).Select(i => new Lane($"H{i}", QuorumLanes.StandInRole)),
            new Lane(QuorumLanes.Reader, "client"),
        ];
        _trace = new TraceBuilder(_lanes);
    }

    private int Reader => _lanes.Length - 1;

    private QuorumSystem System => _placement.System;

    public static Trace Build(QuorumPlacement placement)
    {
        var run = new QuorumTrace(placement);
        run.Crash();
        if (placement.WriteWorks)
        {
            run.Write();
            run.ChangeOutages();
            run.Read();
        }
        else
        {
            run.Refuse(Writer, "write", run.System.WriteQuorum, placement.Live);
        }

        return run._trace.Build();
    }

    private void Crash()
    {
        foreach (var lane in Replicas(replica => replica.IsDown))
        {
            _trace.Add(lane, TraceEventKind.Crash, $"{_lanes[lane].Id} goes down.");
        }
    }

    private void Write()
    {
        var standIns = Enumerable.Range(System.Replicas + 1, _placement.StandIns);
        foreach (var lane in Replicas(replica => replica.HoldsWrite).Concat(standIns))
        {
            var isStandIn = lane > System.Replicas;
            Exchange(
                Writer,
                lane,
                "the new value",
                isStandIn ? "keeps the new value as a hint for a replica that is down" : "stores the new value",
                "an acknowledgment");
        }

        _trace.Add(
            Writer, TraceEventKind.Local,
            $"The write is acknowledged: W = {System.WriteQuorum} "
            + $"{(System.WriteQuorum == 1 ? "answer is" : "answers are")} in.");
        _trace.Name("is done");
        _trace.SetData(QuorumEvent.WriteAcknowledged);
    }

    private void ChangeOutages()
    {
        if (_placement.HaveReturned)
        {
            foreach (var lane in Replicas(replica => replica.IsDown))
            {
                _trace.Add(lane, TraceEventKind.Local, $"{_lanes[lane].Id} is back, still without the new value.");
                _trace.Name("is back");
                _trace.SetData(QuorumEvent.ReplicaReturned);
            }
        }

        foreach (var lane in Replicas(replica => replica.HoldsWrite).Take(_placement.HoldersDown))
        {
            _trace.Add(lane, TraceEventKind.Crash, $"{_lanes[lane].Id} goes down.");
        }
    }

    private void Read()
    {
        if (_placement.Outcome == QuorumOutcome.ReadRefused)
        {
            Refuse(Reader, "read", System.ReadQuorum, _placement.LiveAtRead);
            return;
        }

        foreach (var lane in Replicas(replica => replica.IsAsked))
        {
            var value = _placement.Replicas[lane - 1].HoldsWrite ? "the new value" : "the old value";
            Exchange(Reader, lane, "a read request", "looks up the value", value);
        }

        if (_placement.Outcome == QuorumOutcome.Misses)
        {
            _trace.Add(
                Reader,
                TraceEventKind.Violation,
                "The read returns the old value, although the new one was acknowledged before the read began.");
        }
        else
        {
            _trace.Add(Reader, TraceEventKind.Local, "The read returns the new value, the newest of its answers.");
        }
    }

    private void Exchange(int client, int server, string request, string work, string answer)
    {
        var clientName = _lanes[client].Id;
        var serverName = _lanes[server].Id;
        var sent = _trace.Add(client, TraceEventKind.Send, $"The {clientName} sends {request} to {serverName}.");
        _trace.Receive(server, sent, $"{serverName} {work}.");
        var answered = _trace.Add(server, TraceEventKind.Send, $"{serverName} answers with {answer}.");
        _trace.Receive(client, answered, $"The {clientName} gets {answer} from {serverName}.");
    }

    private void Refuse(int client, string operation, int needed, int live)
    {
        _trace.Add(
            client,
            TraceEventKind.Local,
            $"The {operation} is refused: it needs {needed} of the replicas, and {live} can be reached.");
        _trace.SetData(QuorumEvent.Refused);
    }

    /// <summary>Returns the lanes of the matching replicas. S1 is lane 1.</summary>
    private IEnumerable<int> Replicas(Func<ReplicaPlacement, bool> predicate) =>
        Enumerable.Range(1, System.Replicas).Where(lane => predicate(_placement.Replicas[lane - 1]));
}
