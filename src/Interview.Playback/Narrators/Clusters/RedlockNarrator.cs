using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.Redlock;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class RedlockNarrator : ClusterSceneNarrator
{
    public override IReadOnlyList<Slot> Slots => [Client];

    protected override string[] Hues => [$"{Client} 1", $"{Client} 2"];

    protected override string FailureText => "gives up";

    protected override string Stage => $"{Client.Label} 1 | {Client.Label} 2 / {JoinRow(Servers)}";

    private string[] Servers => [.. Run.Trace.Lanes.Select(lane => lane.Id).Where(lane => lane[0] == 'S')];

    private Slot Client => GetSlot("client", "client");

    public override ScenarioResult Summarize()
    {
        var model = RedlockModel.Of(Settings);
        var second = Prose.FormatCount(model.SecondGrants.Length, "grant");
        return new ScenarioResult(
            GetOutcome(hasFailedOperation: !model.FirstHolds),
            model switch
            {
                { Validity: <= 0 } => $"{Client.Label} 1 runs out of time before it can use the lock.",
                { FirstHolds: false } => $"Too few servers are up for {Client} 1 to get the lock.",
                { SecondHolds: false } =>
                    $"In this run, {Client} 2 is turned away, and only {Client} 1 holds the lock.",
                { JumpForgets: true } =>
                    $"A [jump|clock jump] expires S2's key, and both {Client.Plural} hold the lock.",
                _ => $"S1 forgets its key in a [restart|restart], and both {Client.Plural} hold the lock.",
            },
            model switch
            {
                { Validity: <= 0 } => $"[ttl|TTL {model.TtlMs} ms] − {model.ElapsedMs} ms to acquire − drift ≤ 0",
                { FirstHolds: false } => $"{model.Live} up < majority of {model.Majority}",
                _ => $"{Client.Label} 2: {second} {(IsKept ? "<" : "≥")} majority of {model.Majority}",
            },
            new KeyFigure("Grants needed", $"{model.Majority} of {model.Servers}"),
            CreateFigure($"{Client.Label} 1 got", "first-grants"),
            new KeyFigure("Valid for", model.FirstHolds ? Prose.FormatTime(GetFact("validity") / 1000) : "No lock"))
        {
            Hint = model is { FirstHolds: true, JumpMs: > 0, JumpForgets: false }
                ? "S2's key will still expire early, after this attempt."
                : "",
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var down = GetLanes(GetEvents(TraceEventKind.Drop).Where(runEvent => runEvent.Mentions("is down")));
        yield return CreateStep(
            null,
            $"The lock lives on {Servers.Length} servers, and it's free.",
            $"{Prose.Capitalize(Client.WithArticle)} needs a yes from {GetFact("majority")} of them. "
                + $"The TTL is {Prose.FormatTime(GetInt("ttl") / 1000.0)}.",
            $"{JoinNames(Servers)}: free", $"{JoinNames(down)} down");
        var counts = Events.First(runEvent => runEvent.Event.Name == "counts its grants");
        if (GetFact("acquired") == 0)
        {
            yield return CreateStep(
                null,
                $"{Client.Label} 1 doesn't get the lock, and releases whatever it got.",
                GetFact("first-grants") < GetFact("majority")
                    ? $"Only {Prose.FormatCount(GetFact("first-grants"), "server says", "servers say")} yes."
                    : "Asking took so long that the lock has already expired.",
                [.. BuildLockActions(1, "no lock"), $"{Client.Label} 1: gives up"]);
            yield break;
        }

        yield return CreateStep(
            counts,
            $"{GetFact("first-grants")} servers say yes, so {Client} 1 has the lock.",
            $"It's good for another {Prose.FormatTime(GetFact("validity") / 1000)}.",
            BuildLockActions(1, "has lock"));
        foreach (var fault in Events.Where(
            runEvent => runEvent.Kind == TraceEventKind.Restart || runEvent.Mentions("jumps")))
        {
            yield return NarrateFault(fault, fault.Lane);
        }

        yield return NarrateSecondClient();
    }

    private Moment NarrateSecondClient() =>
        CreateStep(
            null,
            IsKept
                ? $"{Client.Label} 2 needs a yes from {GetFact("majority")} servers, "
                    + $"but gets {GetFact("second-grants")}."
                : $"{GetFact("second-grants")} servers say yes to {Client} 2. Now both {Client.Plural} have the lock.",
            IsKept
                ? $"The others still remember {Client} 1, or don't answer."
                : $"A server forgot {Client} 1 and said yes again, and neither {Client} can tell.",
            BuildLockActions(2, IsKept ? "no lock" : "has lock!"));

    private Moment NarrateFault(RunEvent runEvent, string server) =>
        runEvent.Mentions("has lost")
            ? CreateStep(
                runEvent,
                $"{server} crashes and restarts, and has forgotten the lock.",
                "It hadn't written the lock to disk yet.",
                $"{server}: free")
        : runEvent.Mentions("no request")
            ? CreateStep(
                runEvent,
                $"{server} crashes, and stays out until every lock has expired.",
                "That way, it can't grant a lock that it has forgotten.",
                $"{server} down", $"{server}:")
        : runEvent.Kind == TraceEventKind.Restart
            ? CreateStep(
                runEvent,
                $"{server} crashes and restarts, and still remembers the lock.",
                "It wrote the lock to disk before it said yes.",
                $"{server}: {Client} 1")
        : CreateStep(
            runEvent,
            $"{server}'s clock jumps ahead by {Prose.FormatTime(GetInt("jump") / 1000.0)}.",
            runEvent.Mentions("dropped")
                ? "To that server, the lock has expired."
                : "That's too little to expire the lock yet.",
            runEvent.Mentions("dropped") ? $"{server}: free" : "");

    private string[] BuildLockActions(int client, string result)
    {
        var granted = GetLanes(Events.Where(runEvent => runEvent["key"] == $"C{client}"));
        return
        [
            $"{Client.Label} {client} -> {JoinNames(granted)}: lock", $"{JoinNames(granted)}: {Client} {client}",
            $"outline yes to {Client} {client}: {JoinNames(granted)}",
            $"{Client.Label} {client}: {granted.Length} of {Servers.Length}, {result}",
        ];
    }
}
