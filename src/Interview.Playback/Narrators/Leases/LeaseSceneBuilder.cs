using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.LeaseAndFence;
using Interview.Simulation.Traces;
using static Interview.Playback.Narrators.Leases.LeaseScene;

namespace Interview.Playback.Narrators.Leases;

/// <summary>Draws a trace of the lease scenario, whether or not it was steered.</summary>
internal sealed class LeaseSceneBuilder(
    LeaseResult result, IReadOnlyList<RunEvent> events, Func<int, double> getTime, LeaseLabels labels)
{
    private const int LockLane = 0;
    private const int WorkerALane = 1;
    private const int StorageLane = 2;
    private const int WorkerBLane = 3;

    private LeaseStory Story => result.Story;

    private double Duration => result.DurationMs / 1000.0;

    private RunEvent? Expiry => Find(LeaseLanes.Locks, TraceEventKind.Timer);

    public LeaseScene Build()
    {
        var requests = events.Where(IsDrawnRequest);
        return new LeaseScene(
            ["Lock service", $"{labels.Worker} A", labels.Store, $"{labels.Worker} B"],
            Duration,
            [.. events.Select(GetInstant).Distinct()],
            [.. ListBarsForA(), .. ListBarsForB(), .. ListStoredData()],
            [.. requests.Select(CreateRequest)],
            [.. events.Select(CreateMark).OfType<Mark>()])
        {
            Begin = -1,
            End = getTime(events.Count - 1),
        };
    }

    private static bool IsDrawnRequest(RunEvent arrival)
    {
        if (arrival.Lane != LeaseLanes.Storage || arrival.Cause?.Data is not LeaseEvent.Request request)
        {
            return false;
        }

        // A token that B shows first is part of its read's label, unless it's dropped and no read follows.
        return request.Kind != StorageStepKind.Announce || arrival.Kind == TraceEventKind.Drop;
    }

    private static int GetLane(RunEvent worker) => worker.Lane == LeaseLanes.A ? WorkerALane : WorkerBLane;

    private static Style GetStyle(string worker) => worker == LeaseLanes.A ? Style.WorkerA : Style.WorkerB;

    private string[] ListLeaseLabels(string worker, long token) => labels.ShowsTokens
        ? [$"{worker}'s lease, token {token}", $"{worker}, token {token}", $"{worker}: {token}", worker]
        : [$"{worker}'s lease", worker];

    private Instant GetInstant(RunEvent runEvent) => new(getTime(runEvent.Number), runEvent.Seconds);

    private double GetLeaseEnd(RunEvent grant) => Math.Min(Duration, grant.Seconds + result.TtlSeconds);

    private RunEvent? Find(string lane, TraceEventKind kind) =>
        events.FirstOrDefault(runEvent => runEvent.Lane == lane && runEvent.Kind == kind);

    private IEnumerable<Bar> ListBarsForA()
    {
        var start = GetInstant(events[0]);
        var pause = Find(LeaseLanes.A, TraceEventKind.Pause);
        var write = events.FirstOrDefault(runEvent => runEvent is { Lane: LeaseLanes.A, Data: LeaseEvent.Request });
        var stop = Story.GivesUp ? result.PauseStartSeconds : Duration;
        var end = (write ?? Find(LeaseLanes.A, TraceEventKind.Crash))?.Seconds ?? stop;
        var renewal = events.LastOrDefault(runEvent => runEvent.Data is LeaseEvent.Renewal);
        var leaseEnd = GetLeaseEnd(renewal ?? events[0]);
        yield return new Bar(LockLane, start, leaseEnd, Style.WorkerA, ListLeaseLabels("A", LeaseStory.TokenOfA));
        yield return new Bar(WorkerALane, start, pause?.Seconds ?? end, Style.WorkerA, "works");
        if (pause is not null)
        {
            var label = write is null ? "paused" : $"paused for {Prose.FormatNumber(end - pause.Seconds)} s";
            yield return new Bar(WorkerALane, GetInstant(pause), end, Style.Paused, label, "paused");
        }

        var arrival = events.FirstOrDefault(runEvent => runEvent.Cause == write) ?? events[^1];
        if (write is not null && arrival.Seconds > write.Seconds)
        {
            yield return new Bar(
                WorkerALane, GetInstant(write), arrival.Seconds, Style.Waiting, "its write is delayed", "delayed");
        }
    }

    private IEnumerable<Bar> ListBarsForB()
    {
        yield return new Bar(
            WorkerBLane,
            GetInstant(events[0]),
            Expiry?.Seconds ?? Duration,
            Style.Waiting,
            "waits for the lock",
            "waits");
        if (Expiry is not { } expiry)
        {
            yield break;
        }

        // B keeps its lease alive while it waits.
        var wait = Story.WaitOfBMs / 1000.0;
        var start = GetInstant(expiry);
        var leaseEnd = Math.Min(Duration, GetLeaseEnd(expiry) + wait);
        var end = Find(LeaseLanes.B, TraceEventKind.Crash)?.Seconds ?? leaseEnd;
        yield return new Bar(LockLane, start, leaseEnd, Style.WorkerB, ListLeaseLabels("B", LeaseStory.TokenOfB));
        if (wait > 0)
        {
            var waitEnd = Math.Min(end, start.Second + wait);
            yield return new Bar(WorkerBLane, start, waitEnd, Style.Waiting, "waits one more TTL", "one TTL", "TTL");
            start = start with { Second = waitEnd };
        }

        yield return new Bar(WorkerBLane, start, end, Style.WorkerB, "holds the lock", "holds");
    }

    private IEnumerable<Bar> ListStoredData()
    {
        var writes = events.Where(runEvent => runEvent.Data is LeaseEvent.WriteResult { IsApplied: true }).ToList();
        var hasLoss = Find(LeaseLanes.Storage, TraceEventKind.Violation) is not null;
        foreach (var (index, write) in writes.Index())
        {
            var worker = write.Cause!.Lane;
            var label = $"{worker}'s {labels.Data}";
            var next = writes.ElementAtOrDefault(index + 1);
            yield return new Bar(
                StorageLane, GetInstant(write), next?.Seconds ?? Duration, GetStyle(worker), label, worker)
            {
                LostAt = hasLoss && next is not null ? getTime(next.Number) : null,
            };
        }
    }

    private Mark CreateRequest(RunEvent arrival)
    {
        var (style, text) = DescribeRequest(arrival);
        return new Mark(GetLane(arrival.Cause!), GetInstant(arrival), style, text);
    }

    private (Style Style, string Text) DescribeRequest(RunEvent arrival)
    {
        if (arrival.Kind == TraceEventKind.Drop)
        {
            return (Style.Dropped, "dropped");
        }

        var request = arrival.Cause!;
        var data = (LeaseEvent.Request)request.Data!;
        var token = Story.Fences ? $" ({data.Token})" : "";
        if (data.Kind == StorageStepKind.Read)
        {
            return (Style.Read, Story.Announces ? $"read{token}" : "read");
        }

        if (arrival.Data is LeaseEvent.WriteResult { IsApplied: false })
        {
            return (Style.Rejected, $"rejected{token}");
        }

        if (request.Lane == LeaseLanes.A && arrival.Number > Expiry?.Number)
        {
            return (Style.Late, $"late write{token}");
        }

        return (GetStyle(request.Lane), $"write{token}");
    }

    private Mark? CreateMark(RunEvent runEvent) => runEvent switch
    {
        { Kind: TraceEventKind.Timer } when Story.Precaution == LeaseAndFenceScenario.Revoke =>
            new Mark(LockLane, GetInstant(runEvent), Style.Expired, $"revokes {LeaseStory.TokenOfA}"),
        { Kind: TraceEventKind.Timer } => new Mark(
            LockLane, GetInstant(runEvent), Style.Expired, $"expires at {Prose.FormatNumber(runEvent.Seconds)} s"),
        { Kind: TraceEventKind.Crash } => new Mark(GetLane(runEvent), GetInstant(runEvent), Style.Crashed, "crashed"),
        { Cause.Data: LeaseEvent.Check } => new Mark(
            LockLane, GetInstant(runEvent), Style.Renewed, Story.GivesUp ? "asks: expired" : "asks: still current"),
        { Lane: LeaseLanes.Locks, Cause.Lane: LeaseLanes.A } =>
            new Mark(LockLane, GetInstant(runEvent), Style.Renewed, "renewed"),
        _ => null,
    };
}
