namespace Interview.Playback.Sandbox.Runs;

// Recording for the page. Before the segment starts, only the latest caption and the leader changes are kept.
internal sealed partial class SandboxRun
{
    private readonly List<LeaderChange> _leaderChanges = [];
    private LeaderChange _leader = new(0, -1, 0);
    private SandboxCaption? _caption;
    private RunSegment? _segment;
    private List<PendingEvent>? _flights;
    private NodeSnapshot?[] _frames = [];

    /// <summary>Continues the run, and records what happens between two times.</summary>
    public RunSegment Play(int fromMs, int untilMs)
    {
        RunUntil(fromMs);
        var stretch = new RunSegment(Now, untilMs) { Names = _system.Names, Members = _system.Members };
        (_segment, _flights, _frames) = (stretch, [.. ListInFlight()], new NodeSnapshot?[_down.Length]);
        if (_caption is not null)
        {
            stretch.News.Add(_caption);
        }

        for (var node = 0; node < _down.Length; node++)
        {
            Record(node);
            foreach (var other in Enumerable.Range(0, node < _system.Members ? node : 0))
            {
                if (_system.HasLink(other, node))
                {
                    stretch.Links.Add([other, node]);
                }
            }
        }

        Advance(untilMs);
        _flights.ForEach(pendingEvent => stretch.Flights.Add(new(
            pendingEvent.Id,
            pendingEvent.From,
            pendingEvent.To,
            pendingEvent.Since,
            pendingEvent.Due,
            pendingEvent.End ?? pendingEvent.Due,
            pendingEvent.Held,
            pendingEvent.Delay,
            _system.GetBadge(pendingEvent))));
        _leaderChanges.ForEach(stretch.Reigns.Add);
        stretch.Broken = Broken;
        return stretch;
    }

    public void Narrate(string happens, string why)
    {
        _caption = new(Now, happens, why);
        _segment?.News.Add(_caption);
    }

    /// <summary>Records a process as the leader from now on, or -1 for no leader.</summary>
    public void SetLeader(int node, int hue) => _leaderChanges.Add(_leader = new(Now, node, hue));

    /// <summary>Records that a process is no longer the leader.</summary>
    public void ClearLeader(int node)
    {
        if (_leader.Node == node)
        {
            SetLeader(-1, 0);
        }
    }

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
        if (_frames[node] is not { } last || last with { At = Now } != frame)
        {
            _segment.Frames.Add(_frames[node] = frame);
        }
    }
}
