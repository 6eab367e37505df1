using Interview.Playback.Drawing;
using Interview.Playback.Narrators.Quorums;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.Redlock;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class RedlockNarrator : ClusterSceneNarrator
{
    /// <summary>S1 restarts, and S2's clock jumps. The other servers are interchangeable.</summary>
    private const int ServersWithOwnFault = 2;

    public override IReadOnlyList<Slot> Slots => [Client];

    public override Trace Trace => RedlockTrace.Build(Model, Down.LiveFirst);

    public override IEnumerable<KeyValuePair<string, string>> SteeredNames => Down.ModelNames;

    protected override string[] Hues => [$"{Client} 1", $"{Client} 2"];

    protected override string FailureText => "gives up";

    protected override string Stage => $"{Client.Label} 1 | {Client.Label} 2 / {JoinRow(Servers)}";

    protected override TapTarget[] Targets =>
    [
        HasSetting("restart", "none")
            ? new("Crash S1 and restart it", "restart=without-fsync", "S1")
            : new("Keep S1 running", "restart=none", "S1"),
        Model.JumpMs > 0
            ? new("Correct S2's clock", "jump=0", "S2")
            : new("Move S2's clock ahead", $"jump={Model.TtlMs}", "S2"),
        .. Servers.Zip(Down.ListToggles(), CreateToggle).Skip(ServersWithOwnFault),
    ];

    private RedlockModel Model => field ??= RedlockModel.Of(Settings);

    private string[] Servers => CreateNames("S", Model.Servers);

    /// <summary>The servers that are down. A selection of S1 or S2 is ignored: each has its own fault.</summary>
    private DownReplicas Down => field ??= DownReplicas.Parse(
        string.Join('.', Selection.Split('.').Where(number => number is not ("1" or "2"))), Model.Servers, Model.Down);

    /// <summary>The servers' names in the model's order.</summary>
    private string[] ModelServers => [.. Down.LiveFirst.Select(number => $"S{number}")];

    private Slot Client => GetSlot("client", "client");

    private bool HasFault => !HasSetting("restart", "none") || Model.JumpMs > 0 || Model.Down > 0;

    public override ScenarioResult Summarize() => new(
        Judge(),
        Model switch
        {
            { Validity: <= 0 } => $"{Client.Label} 1 runs out of time before it can use the lock.",
            { FirstHolds: false } => $"Too few servers are up for {Client} 1 to get the lock.",
            _ when !HasFault => $"{Client.Label} 1 has a majority of the servers, so {Client} 2 is turned away.",
            { SecondHolds: false } =>
                $"{Client.Label} 2 is turned away. Without fencing, a pause or clock jump is still unsafe.",
            { JumpForgets: true } => $"A [jump|clock jump] expires S2's key, and both {Client.Plural} hold the lock.",
            _ => $"S1 [restart|restarts] at once without its key, and both {Client.Plural} hold the lock.",
        },
        Model switch
        {
            { Validity: <= 0 } => $"[ttl|TTL {Model.TtlMs} ms] − {Model.ElapsedMs} ms to acquire − drift ≤ 0",
            { FirstHolds: false } =>
                $"{Model.Live} of {Model.Servers} servers are up, and a lock takes {Model.Majority}",
            _ => $"{Client.Label} 2 gets {Model.SecondGrants.Length} of {Model.Servers} servers, "
                + $"and a lock takes {Model.Majority}",
        },
        new KeyFigure("Grants needed", $"{Model.Majority} of {Model.Servers}"),
        CreateFigure($"{Client.Label} 1 got", "first-grants"),
        new KeyFigure("Valid for", Model.FirstHolds ? Prose.FormatTime(GetFact("validity") / 1000) : "No lock"))
    {
        Hint = "Tap S1 for a restart, S2 for a clock jump, or another to stop it.",
        Selection = Down.Selection,
        Taps = [.. Targets.Select(target => target.Change)],
    };

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return CreateStep(
            null,
            $"The lock lives on {Servers.Length} servers, and it's free.",
            $"{Prose.Capitalize(Client.WithArticle)} needs a yes from {GetFact("majority")} of them. "
                + $"The TTL is {Prose.FormatTime(GetInt("ttl") / 1000.0)}.",
            $"{JoinNames(ModelServers[..Model.Live])}: free", $"{JoinNames(ModelServers[Model.Live..])} down");
        var grantsCounted = Events.First(runEvent => runEvent.Event.Name == "counts its grants");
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
            grantsCounted,
            $"{GetFact("first-grants")} servers say yes, so {Client} 1 has the lock.",
            $"It's good for another {Prose.FormatTime(GetFact("validity") / 1000)}.",
            BuildLockActions(1, "has lock"));
        if (GetEvents(TraceEventKind.Restart) is [var restart])
        {
            yield return NarrateRestart(restart);
        }

        if (Events.FirstOrDefault(runEvent => runEvent.Event.Name == "has a clock jump") is { } jump)
        {
            yield return NarrateJump(jump);
        }

        yield return NarrateSecondClient();
    }

    private DesignOutcome Judge()
    {
        if (!Model.FirstHolds)
        {
            return DesignOutcome.Unavailable;
        }

        return HasFault ? JudgeDesign(isSafe: false) : DesignOutcome.Normal;
    }

    private Moment NarrateSecondClient()
    {
        if (InvariantHolds)
        {
            return CreateStep(
                null,
                $"{Client.Label} 2 needs a yes from {GetFact("majority")} servers, "
                    + $"but gets {GetFact("second-grants")}.",
                $"The others still remember {Client} 1, or don't answer.",
                BuildLockActions(2, "no lock"));
        }

        return CreateStep(
            null,
            $"{GetFact("second-grants")} servers say yes to {Client} 2. Now both {Client.Plural} have the lock.",
            $"A server forgot {Client} 1 and said yes again, and neither {Client} can tell.",
            [.. BuildLockActions(2, "has lock!"), FormatCount(1, Model.FirstGrants, "has lock!")]);
    }

    private TapTarget CreateToggle(string server, string change)
    {
        var isUp = Array.IndexOf(ModelServers, server) < Model.Live;
        return new(isUp ? $"Take {server} down" : $"Bring {server} back", change, server);
    }

    private Moment NarrateJump(RunEvent jump)
    {
        var happens = $"S2's clock jumps ahead by {Prose.FormatTime(Model.JumpMs / 1000.0)}.";
        if (Model.JumpForgets)
        {
            return CreateStep(jump, happens, "To that server, the lock has expired.", "S2: free, fast clock");
        }

        return CreateStep(jump, happens, "That's too little to expire it yet.", $"S2: {Client} 1, fast clock");
    }

    private Moment NarrateRestart(RunEvent restart) => Model.Restart switch
    {
        "without-fsync" => CreateStep(
            restart,
            "S1 crashes and restarts, and has forgotten the lock.",
            "It hadn't written the lock to disk yet.",
            "S1: free, lost a key"),
        "delayed" => CreateStep(
            restart,
            "S1 crashes, and stays out until every lock has expired.",
            "That way, it can't grant a lock that it has forgotten.",
            "S1 down",
            "S1:"),
        _ => CreateStep(
            restart,
            "S1 crashes and restarts, and still remembers the lock.",
            "It wrote the lock to disk before it said yes.",
            $"S1: {Client} 1, on disk"),
    };

    private string[] BuildLockActions(int client, string result)
    {
        var granted = client == 1
            ? ModelServers[..Model.FirstGrants]
            : [.. Model.SecondGrants.Select(server => ModelServers[server])];
        var forgetful = client == 1 ? [] : granted.Intersect(ModelServers[..Model.FirstGrants], StringComparer.Ordinal);
        return
        [
            $"{Client.Label} {client} -> {JoinNames(granted)}: lock", $"{JoinNames(granted)}: {Client} {client}",
            $"{JoinNames(forgetful)}: {Client} 2, lost a key",
            FormatCount(client, granted.Length, result),
        ];
    }

    private string FormatCount(int client, int grants, string result) =>
        $"{Client.Label} {client}: {grants} of {Servers.Length}, {result}";
}
