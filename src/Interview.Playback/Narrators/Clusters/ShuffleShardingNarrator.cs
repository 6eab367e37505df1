using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.ShuffleSharding;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class ShuffleShardingNarrator : ClusterSceneNarrator
{
    /// <summary>The index of tenant A, whose request crashes its servers.</summary>
    private const int BadTenant = 0;

    private TenantShards Shards => field ??= new TenantShards(Settings);

    private string[] Tenants => [.. Run.Trace.Lanes.Where(lane => lane.Role == "tenant").Select(lane => lane.Id)];

    private string Odds => GetFact("failing") >= 0.01
        ? Prose.FormatPercent(Math.Round(GetFact("failing"), 3))
        : $"1 in {Prose.FormatNumber(Math.Round(1 / GetFact("failing")))}";

    private string GoalComparison => InvariantHolds ? "within" : "above";

    protected override string? FailureText => InvariantHolds ? "down" : null;

    protected override string Stage => $"{JoinRow(Tenants)} / {JoinRow(CreateNames("S", Shards.Shown))}";

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        DescribeResult(),
        Shards.Assignment switch
        {
            ShuffleShardingScenario.All => $"Every tenant shares all [servers|{Shards.Servers} servers]",
            ShuffleShardingScenario.Shuffled => $"[servers|{Shards.Servers}] choose [size|{Shards.Size}] = "
                + Prose.FormatCount(Shards.Shards, "possible shard"),
            _ => $"[servers|{Shards.Servers} servers] in groups of [size|{Shards.Size}] make "
                + Prose.FormatCount(Shards.Shards, "shard"),
        },
        new KeyFigure("Servers down", $"{Shards.Size} of {Shards.Servers}"),
        new KeyFigure("Tenants affected", Prose.FormatPercent(GetFact("lose-any"))),
        new KeyFigure("Tenants cut off", Shards.Shards == 1 ? "100%" : $"1 in {Prose.FormatNumber(Shards.Shards)}"))
    {
        Hint = Shards.Shown < Shards.Servers
            ? $"Four of many tenants, and {Shards.Shown} of the {Shards.Servers} servers."
            : "Four of many tenants.",
    };

    protected override StepScene DrawSteps(Situation situation) => CreateScene(situation) with
    {
        Tally = DotTally.Of(GetFact("failing"), $"Of all other tenants, {Odds} see errors", situation),
    };

    protected override IEnumerable<Moment> BuildMoments()
    {
        var dead = GetServers(BadTenant);
        var states = Events.Where(runEvent => runEvent["state"] is not null).ToArray();
        yield return CreateStep(
            null,
            Shards.Shown < Shards.Servers
                ? $"Your tenants share {Shards.Servers} servers, of which you see {Shards.Shown}."
                : $"Your tenants share {Shards.Servers} servers.",
            Shards.Assignment switch
            {
                ShuffleShardingScenario.All => "Every tenant can reach all of them.",
                ShuffleShardingScenario.Shuffled => $"Each tenant gets {Shards.Size} of them at random.",
                _ => $"They form {Prose.FormatCount(Shards.Shards, "fixed group")}, and each tenant gets one.",
            },
            Tenants.Select((tenant, index) => $"{tenant} -> {JoinNames(GetServers(index))}:"));
        yield return CreateStep(
            GetEvents(TraceEventKind.Crash)[^1],
            "A request from tenant A crashes every server that it reaches.",
            "Its retries make sure that it reaches all of A's servers.",
            $"{Tenants[BadTenant]} -> {JoinNames(dead)}: bad", $"{JoinNames(dead)} down", $"{Tenants[BadTenant]}: bad");
        yield return CreateStep(
            null,
            $"Requests fail for {Odds} of the other tenants, which is {GoalComparison} your 5%.",
            Shards.Retries
                ? "A tenant is only down if it has exactly the same servers as A."
                : "Without retries, every tenant that shares a server with A sees errors.",
            [
                .. states.SelectMany(
                    (runEvent, index) => BuildRequestActions(runEvent.Lane, GetServers(index + 1), runEvent["state"]!)),
                $"{Tenants[BadTenant]}: bad{MarkWrong(!InvariantHolds)}",
            ]);
    }

    private string DescribeResult()
    {
        var damage = Shards.Retries ? "One bad tenant takes down" : "Without retries, one bad tenant hurts";
        return $"{damage} {Odds} of the others, {GoalComparison} the 5% goal.";
    }

    private string[] BuildRequestActions(string tenant, string[] servers, string state) =>
    [
        $"{tenant} -x {JoinNames(servers.Intersect(GetServers(BadTenant), StringComparer.Ordinal))}:",
        $"{tenant} -> {JoinNames(servers.Except(GetServers(BadTenant), StringComparer.Ordinal))}:",
        $"{tenant}: {state}{MarkWrong(!InvariantHolds && (state is "down" or "errors"))}",
    ];

    private string[] GetServers(int tenant) => [.. Shards.Examples[tenant].Select(server => $"S{server + 1}")];
}
