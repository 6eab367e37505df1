namespace Interview.Simulation.Sandbox.Runs;

// Recording for the page. Before the segment starts, only the latest caption and the leader changes are kept.
public sealed partial class SandboxRun
{
    private const int NoLeader = -1;

    private readonly List<LeaderChange> _leaderChanges = [];
    private LeaderChange _leader = new(At: 0, NoLeader, Hue: 0);
    private SandboxCaption? _caption;
    private RunSegment? _segment;
    private List<PendingEvent>? _flights;
    private NodeSnapshot?[] _frames = [];

    /// <summary>Continues the run, and records what happens between two times.</summary>
    public RunSegment Play(int fromMs, int untilMs)
    {
        RunUntil(fromMs);
        var segment = new RunSegment(Now, untilMs) { Names = _system.Names, Members = _system.Members };
        _segment = segment;
        _flights = [.. ListInFlight()];
        _frames = new NodeSnapshot?[_down.Length];
        if (_caption is not null)
        {
            segment.News.Add(_caption);
        }

        for (var node = 0; node < _down.Length; node++)
        {
            Record(node);
        }

        RecordLinks(segment);
        Advance(untilMs);
        foreach (var flight in _flights)
        {
            segment.Flights.Add(CreateMessageSnapshot(flight));
        }

        _leaderChanges.ForEach(segment.Reigns.Add);
        segment.Broken = Broken;
        return segment;
    }

    internal void Narrate(string happens, string why)
    {
        _caption = new(Now, happens, why);
        _segment?.News.Add(_caption);
    }

    /// <summary>Records a process as the leader from now on, or -1 for no leader.</summary>
    internal void SetLeader(int node, int hue)
    {
        _leader = new(Now, node, hue);
        _leaderChanges.Add(_leader);
    }

    /// <summary>Records that a process is no longer the leader.</summary>
    internal void ClearLeader(int node)
    {
        if (_leader.Node == node)
        {
            SetLeader(NoLeader, hue: 0);
        }
    }

    private void RecordLinks(RunSegment segment)
    {
        for (var node = 0; node < _system.Members; node++)
        {
            for (var other = 0; other < node; other++)
            {
                if (_system.HasLink(other, node))
                {
                    segment.Links.Add([other, node]);
                }
            }
        }
    }

    private MessageSnapshot CreateMessageSnapshot(PendingEvent flight) => new(
        flight.Id,
        flight.From,
        flight.To,
        flight.Since,
        flight.Due,
        flight.End ?? flight.Due,
        flight.Held,
        flight.Delay,
        _system.GetBadge(flight));

    private void Record(int node)
    {
        if (_segment is null)
        {
            return;
        }

        var timer = FindNextTimer(node) is { } next
            ? new TimerSnapshot(_system.GetTimerName(node, next.Id), next.Since, next.Due)
            : null;
        var frame = new NodeSnapshot(Now, node, IsUp(node), _system.GetAppearance(node), timer, _system.Score);
        var previous = _frames[node];
        if (previous is null || previous with { At = Now } != frame)
        {
            _frames[node] = frame;
            _segment.Frames.Add(frame);
        }
    }
}
