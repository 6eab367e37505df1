using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.RaftElection;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class RaftElectionNarrator : ClusterSceneNarrator
{
    private const int MinTimeout = 150;

    protected override string Stage => $"({JoinRow(["S1 (leader)", .. Servers[1..]])})";

    private string[] Servers => CreateNames("S", GetInt("n"));

    private bool HasUnequalLogs => HasSetting("logs", "different");

    private RunEvent[] Timeouts => GetEvents(TraceEventKind.Timer);

    private string SplitVotePercent => FormatOdds("split");

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        $"{Prose.Capitalize(SplitVotePercent)} of elections need another round, "
            + $"{(IsKept ? "within" : "above")} the 1% goal.",
        $"[d|{GetInt("d")} ms delay] vs. [w|{GetInt("w")} ms spread]"
            + (HasUnequalLogs ? ", with [logs|unequal logs]" : ""),
        new KeyFigure("Votes needed", $"{GetFact("majority")} of {Servers.Length}"),
        HasUnequalLogs
            ? CreateFigure($"S{GetInt("candidate")} can get", "votes")
            : new KeyFigure("Two or more candidates", Prose.Capitalize(FormatOdds("risk"))),
        new KeyFigure("Mean first timeout", Prose.FormatTime(GetFact("mean-earliest") / 1000)))
    {
        Hint = HasUnequalLogs
            ? "One example round. A server won't vote for a log that's behind its own."
            : "One example round. Each candidate votes for itself.",
    };

    protected override StepScene DrawSteps(Situation situation) => CreateScene(situation) with
    {
        // The run doesn't record when a timer that a request reset would have expired.
        Timers = Servers.ToDictionary(
            server => server,
            server =>
                1000 * Timeouts.FirstOrDefault(runEvent => runEvent.Lane == server)?.Seconds
                    ?? MinTimeout + GetInt("w"),
            StringComparer.Ordinal),
        Clock = [.. situation.Moments.Select(moment => moment.Event is { } number ? 1000 * Events[number].Seconds : 0)],
    };

    protected override IEnumerable<Moment> BuildMoments()
    {
        var (majority, first) = (GetFact("majority"), Timeouts[0]);
        var rivals = GetLanes(Timeouts[1..]);
        yield return CreateStep(
            Events[0],
            HasSetting("leader-up")
                ? "S1 is no longer the leader, and its heartbeats stop."
                : $"S1, the leader of {Servers.Length} servers, crashes.",
            $"Each server waits a random time, between {MinTimeout} and {MinTimeout + GetInt("w")} ms, "
            + "before it runs for leader.",
            [HasSetting("leader-up") ? "S1 (follower)" : "S1 down", .. HasUnequalLogs ? LabelLogs() : []]);
        yield return CreateStep(
            first,
            $"{first.Lane} times out first, after {Prose.FormatTime(first.Seconds)}, and votes for itself.",
            $"It needs {majority} votes, and its requests take {GetInt("d")} ms to arrive.",
            LabelCandidate(first), $"{first.Lane}: 1 of {majority}");
        if (rivals.Length > 0)
        {
            yield return CreateStep(
                Timeouts[^1],
                $"{Prose.FormatList(rivals, "times", "time")} out, too.",
                "No vote request has arrived yet, and a server votes only once per term.",
                [.. Timeouts[1..].Select(LabelCandidate), $"{JoinNames(rivals)}: 1 of {majority}"]);
        }

        var winner = Events.FirstOrDefault(runEvent => runEvent["role"] == "leader")?.Lane;
        yield return CreateStep(
            null,
            winner is null
                ? "No candidate gets a majority, so there's no leader."
                : $"{winner} gets a majority, and becomes the leader.",
            (Events.Any(runEvent => runEvent.Mentions("its log"))
                ? "A server rejects a candidate whose log is behind. "
                : "")
            + $"The first round has no winner in {SplitVotePercent} of elections, "
            + $"which {(IsKept ? "meets" : "misses")} the goal of under 1%.",
            GetLanes(Timeouts).SelectMany(candidate => BuildVoteActions(candidate, winner)));
    }

    /// <summary>The outcome is certain if a request beats every other timeout, or none of them.</summary>
    private string FormatOdds(string fact) => GetInt("d") switch
    {
        0 when !HasUnequalLogs => "0%",
        var delay when delay >= GetInt("w") => "100%",
        _ => Prose.FormatChance(GetFact(fact)),
    };

    private string LabelCandidate(RunEvent timeout) =>
        HasUnequalLogs ? "" : $"{timeout.Lane} (ran at {Prose.FormatTime(timeout.Seconds)})";

    private IEnumerable<string> LabelLogs() => RaftElectionModel.Of(Settings).Logs.Zip(
        Servers,
        (log, server) => $"{server} (terms {string.Join(',', Enumerable.Range(1, log.LastIndex).Select(log.TermAt))})");

    private IEnumerable<string> BuildVoteActions(string candidate, string? winner)
    {
        var voters = GetLanes(GetEvents(TraceEventKind.Receive).Where(runEvent => runEvent["vote"] == candidate));
        return
        [
            $"{JoinNames(voters)} -> {candidate}: yes", $"{JoinNames(voters)}: voted",
            candidate == winner
                ? $"{candidate}: won"
                : $"{candidate}: "
                    + $"{voters.Length + 1} of {GetFact("majority")}{MarkWrong(winner is null && !IsKept)}",
            candidate == winner ? $"{candidate} (leader)" : "",
        ];
    }
}
