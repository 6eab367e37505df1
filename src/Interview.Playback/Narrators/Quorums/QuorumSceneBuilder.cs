using Interview.Simulation.Formulas.Quorums;
using Interview.Simulation.Scenarios.Quorum;
using Interview.Simulation.Traces;
using static Interview.Playback.Narrators.Quorums.QuorumScene;

namespace Interview.Playback.Narrators.Quorums;

/// <summary>Draws a trace of the quorum scenario, whether or not it was steered.</summary>
internal sealed class QuorumSceneBuilder(QuorumSystem system, Trace trace, Func<int, double> getTime)
{
    private readonly IReadOnlyList<RunEvent> _events = RunEvent.CreateAll(trace);

    /// <summary>Builds the scene.</summary>
    /// <param name="taps">For each replica, the query that a tap on it applies. May be empty.</param>
    public QuorumScene Build(IReadOnlyList<string> taps)
    {
        var replicas = ListLanes(QuorumLanes.ReplicaRole)
            .Select((id, index) => CreateReplica(id, id, taps.ElementAtOrDefault(index)));
        var standIns = ListLanes(QuorumLanes.StandInRole)
            .Select((id, index) => CreateReplica(id, index == 0 ? "Stand-in" : $"Stand-in {index + 1}", change: null));
        return new QuorumScene(
            new Client("Writer", system.WriteQuorum, FindWriteResult()),
            new Client("Reader", system.ReadQuorum, FindReadResult()),
            [.. replicas],
            [.. standIns])
        {
            Begin = -1,
            End = getTime(_events.Count - 1),
        };
    }

    private static bool StartsOrEndsOutage(RunEvent runEvent) =>
        runEvent.Kind is TraceEventKind.Crash or TraceEventKind.Restart || runEvent.Data is QuorumEvent.ReplicaReturned;

    private IEnumerable<string> ListLanes(string role) =>
        trace.Lanes.Where(lane => lane.Role == role).Select(lane => lane.Id);

    private IEnumerable<RunEvent> ListReceipts(string lane) =>
        _events.Where(runEvent => runEvent.Lane == lane && runEvent.Kind == TraceEventKind.Receive);

    private Replica CreateReplica(string id, string name, string? change)
    {
        var outages = _events.Where(runEvent => runEvent.Lane == id && StartsOrEndsOutage(runEvent));
        return new Replica(
            name,
            FindArrival(id, QuorumLanes.Writer),
            FindArrival(id, QuorumLanes.Reader),
            [.. outages.Select(fault => getTime(fault.Number))],
            change);
    }

    private double? FindArrival(string replica, string client)
    {
        var arrival = ListReceipts(replica).FirstOrDefault(receipt => receipt.Cause!.Lane == client);
        return arrival is null ? null : getTime(arrival.Number);
    }

    private OperationResult? FindWriteResult()
    {
        var lastReply = ListReceipts(QuorumLanes.Writer).ElementAtOrDefault(system.WriteQuorum - 1);
        return lastReply is null
            ? FindFailure(QuorumLanes.Writer)
            : new OperationResult(getTime(lastReply.Number), "saved");
    }

    private OperationResult? FindReadResult()
    {
        if (ListReceipts(QuorumLanes.Reader).Count() < system.ReadQuorum)
        {
            return FindFailure(QuorumLanes.Reader);
        }

        return trace.FirstViolation() is { } violation
            ? new OperationResult(getTime(violation), "sees old", DesignOutcome.Breaks)
            : new OperationResult(getTime(_events.Count - 1), "sees new", DesignOutcome.Holds);
    }

    private OperationResult? FindFailure(string client)
    {
        var refusal = _events.FirstOrDefault(item => item.Lane == client && item.Data is QuorumEvent.Refused);
        return refusal is null
            ? null
            : new OperationResult(getTime(refusal.Number), "failed", DesignOutcome.Unavailable);
    }
}
