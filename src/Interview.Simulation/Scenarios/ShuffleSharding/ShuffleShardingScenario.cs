using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.ShuffleSharding;

/// <summary>A scenario that shows the blast radius of a tenant whose requests crash every server they reach.</summary>
public sealed class ShuffleShardingScenario : IScenario
{
    internal const string Assignment = "assignment";
    internal const string Servers = "servers";
    internal const string Size = "size";
    internal const string Retry = "retry";
    public const string All = "all";
    public const string Shuffled = "shuffled";

    private const string Shards = "shards";
    private const string LoseAll = "lose-all";
    private const string LoseAny = "lose-any";
    private const string Failing = "failing";
    private const string FewFail = "few-fail";
    private const int Tenants = 4;
    private const int BadTenant = 0;
    private const int MaxFailingPercent = 5;

    public string Id => "shuffle-sharding";

    public int Version => 1;

    public string Title => "One tenant crashes its servers. Who goes down with it?";

    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Assignment,
            "Assignment",
            "Which servers a tenant gets: one of several fixed groups, all of them, or a random subset.",
            ["fixed", All, Shuffled]),
        new WholeNumber(Servers, "Servers", "How many servers there are.", "servers", 4, 100, 8),
        new WholeNumber(Size, "Shard size", "How many servers a tenant gets.", "servers", 1, 5, 2, AtMost: Servers),
        new Switch(Retry, "Retries", "A failed request is sent to the tenant's other servers.", Default: true),
    ];

    public ImmutableArray<Invariant> Invariants { get; } =
        [new(FewFail, "Requests fail for at most 5% of the other tenants.")];

    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Shuffle sharding",
            "Each tenant gets a random subset, so few have the same one. The others retry on a server that's still up.",
            "assignment=shuffled"),
        new("More groups", "Fixed groups work as well, but you need five times the servers for that.", "servers=40"),
    ];

    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Shards, "Possible shards", "How many different sets of servers a tenant can get.", "shards"),
        new(LoseAll, "Lose all servers", "The share of tenants that have the same servers as the bad one.", ""),
        new(LoseAny, "Lose a server", "The share of tenants that have at least one of its servers.", ""),
        new(Failing, "Requests fail", "The share of tenants that see errors.", ""),
    ];

    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("For what share of the other tenants do requests fail?", Failing, []),
        new("How many different shards are there?", Shards, []),
    ];

    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var shards = new TenantShards(settings);
        var holds = 100 * shards.Failing.Numerator <= MaxFailingPercent * shards.Failing.Denominator;
        var reason = $"Requests fail for {ProseNumber.Of((long)shards.Failing.Numerator)} in "
            + $"{ProseNumber.Of((long)shards.Failing.Denominator)} of the other tenants, and 1 in 20 is allowed.";
        return new RunBuilder(this, settings, seed)
            .Fact(Shards, Number.ToFactValue(shards.Shards))
            .Fact(
                LoseAll,
                new FractionValue(shards.LoseAll),
                new FormulaStep("One out of all possible shards.", $"1 / {shards.Shards}"))
            .Fact(
                LoseAny,
                new FractionValue(shards.LoseAny),
                new FormulaStep(
                    "The shards that overlap with the bad tenant's, divided by all shards.", $"{shards.LoseAny}"))
            .Fact(
                Failing,
                new FractionValue(shards.Failing),
                new FormulaStep(
                    shards.Retries
                        ? "With retries, one server that's up is enough."
                        : "Without retries, one dead server means errors.",
                    $"{shards.Failing}"))
            .Verdict(FewFail, holds, reason)
            .Build(BuildTrace(shards, holds, reason));
    }

    private static Trace BuildTrace(TenantShards shards, bool holds, string reason)
    {
        var trace = new TraceBuilder(
        [
            .. Enumerable.Range(0, Tenants).Select(tenant => new Lane($"Tenant {(char)('A' + tenant)}", "tenant")),
            .. Enumerable.Range(1, shards.Shown).Select(server => new Lane($"S{server}", "server")),
        ]);
        var dead = shards.Examples[BadTenant];
        foreach (var server in dead)
        {
            trace.Deliver(
                BadTenant, Tenants + server, $"Tenant A sends its bad request to S{server + 1}.",
                $"S{server + 1} gets it.");
            trace.Add(Tenants + server, TraceEventKind.Crash, $"S{server + 1} crashes.");
        }

        foreach (var (tenant, servers) in shards.Examples.Index().Skip(1))
        {
            var (text, state) = DescribeImpact(shards, servers, dead);
            trace.Add(
                tenant,
                TraceEventKind.Local,
                $"Tenant {(char)('A' + tenant)} {text}.",
                new StateChange("state", state));
        }

        trace.Add(BadTenant, holds ? TraceEventKind.Local : TraceEventKind.Violation, reason);
        return trace.Build();
    }

    private static (string Text, string State) DescribeImpact(
        TenantShards shards, ImmutableArray<int> servers, ImmutableArray<int> dead)
    {
        var alive = servers.Except(dead).Count();
        if (alive == servers.Length)
        {
            return ("notices nothing", "fine");
        }

        if (alive == 0)
        {
            return ("has no server left", "down");
        }

        if (shards.Retries)
        {
            return ("retries on a server that's up", "retries");
        }

        return ("gets errors from a dead server", "errors");
    }
}
