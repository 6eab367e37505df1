using Interview.Questions.Stories;
using Interview.Simulation.Sandbox.Runs;
using Interview.Simulation.Scenarios.RaftElection;

namespace Interview.Playback.Narrators.Elections;

/// <summary>Tells a cluster's run for a beginner: one write, and then each fault and election.</summary>
internal sealed class RaftClusterStory
{
    /// <summary>A page can't hold all of a long run, so it plays only the end.</summary>
    private const int MaxPlayedMs = 15_000;

    private const int MaxCaptions = 10;

    /// <summary>A caption's picture is later, so that it shows what follows. raft.js skips to the event.</summary>
    private const int CaptionDelayMs = 240;

    private readonly RaftCluster _cluster;
    private readonly RunSegment _segment;

    public RaftClusterStory(RaftCluster cluster)
    {
        _cluster = cluster;
        _segment = new SandboxRun(cluster.Plan).Play(Math.Max(0, cluster.SettledMs - MaxPlayedMs), cluster.SettledMs);
        var write = FindWrite();
        var start = write.FirstOrDefault()?.At ?? _segment.From;
        Moments = [.. write, .. ListCaptions(write.LastOrDefault()?.At ?? start)];
        Scene = RaftScene.Create(cluster.Plan, _segment) with { Begin = start };
    }

    public IReadOnlyList<Moment> Moments { get; }

    public RaftScene Scene { get; }

    public static Moment CreateMoment(string name, int time, string happens, string why) =>
        new(happens, why, Actions: [], IsKept: null, Event: null) { At = time, Name = name };

    /// <summary>Follows the first write, if it's saved before the first fault.</summary>
    private List<Moment> FindWrite()
    {
        var firstFault = _cluster.Plan.Acts.FirstOrDefault()?.AtMs ?? _segment.Until;
        var answer = _segment.Flights.FirstOrDefault(flight => flight.Badge is { Name: "answer", Text: "✓" });
        var copy = _segment.Flights.FirstOrDefault(flight => flight.Badge is { Name: "log entry", Text: "1" });
        var request = _segment.Flights.LastOrDefault(
            flight => flight.Badge.Name == "write" && flight.End <= copy?.Sent);
        if (answer is null || copy is null || request is null || answer.End > firstFault)
        {
            return [];
        }

        var leader = _segment.Names[copy.From];
        var isEarly = _cluster.Plan.HasRule("early");
        List<Moment> moments =
        [
            CreateMoment(
                "Leader",
                request.Sent - 1,
                $"{leader} is the leader, and the other servers follow it.",
                "Each ring is a timer, which the leader's heartbeats reset. If one runs out, an election starts."),
            CreateMoment(
                "Write",
                GetMiddle(request),
                $"A client sends the write “1” to {leader}.",
                "Only the leader takes writes, so it alone decides their order."),
            CreateMoment(
                "Copy",
                GetMiddle(copy),
                $"{leader} appends it to its log, and sends a copy to each follower.",
                "It isn't committed yet: so far, only one server has it."),
            CreateMoment(
                "Saved",
                isEarly ? answer.End : GetMiddle(answer),
                isEarly
                    ? $"{leader} tells the client that it's saved, without waiting for a majority."
                    : $"A majority has it now, so {leader} commits it, and tells the client.",
                ExplainCommit()),
        ];
        return [.. moments.OrderBy(moment => moment.At)];
    }

    private string ExplainCommit() => _cluster.Plan.HasRule("early") || _cluster.Plan.HasRule("blind")
        ? "Under this rule, a server that lacks the write can still win an election."
        : "Any two majorities share a server. That's why a committed write survives an election.";

    private static int GetMiddle(MessageSnapshot flight) => (flight.Sent + flight.End) / 2;

    private IEnumerable<Moment> ListCaptions(double after)
    {
        var captions = _segment.News.Where(caption => caption.At >= after).TakeLast(MaxCaptions).ToList();
        var limits = captions.Skip(1).Select(next => next.At - 1).Append(_segment.Until);
        return captions.Zip(limits, (caption, limit) => CreateMoment(
            GetName(caption),
            Math.Max(caption.At, Math.Min(caption.At + CaptionDelayMs, limit)),
            caption.Happens,
            caption.Why));
    }

    private string GetName(SandboxCaption caption)
    {
        if (_cluster.Plan.Acts.FirstOrDefault(act => act.AtMs == caption.At) is { } act)
        {
            return act.Kind.ToString();
        }

        return _segment.Reigns.Any(reign => reign.At == caption.At && reign.Node >= 0) ? "Wins" : "Vote";
    }
}
