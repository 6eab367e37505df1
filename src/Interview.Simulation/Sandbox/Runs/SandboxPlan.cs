using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Sandbox.Systems;

namespace Interview.Simulation.Sandbox.Runs;

/// <summary>The inputs that fully determine a sandbox run, as encoded in its URL.</summary>
public sealed record SandboxPlan(
    SystemKind System, int Servers, string Rule, int Seed, ImmutableArray<SandboxAction> Acts)
{
    public const int MinServers = 3;
    public const int MaxServers = 7;
    internal const int MaxActions = 300;
    public const int MaxRunMs = 600_000;
    public const int MaxSegmentMs = 20_000;

    public static SandboxPlan Default { get; } =
        new(SystemKind.All[0], Servers: 5, SystemKind.CorrectRule, Seed: 7, Acts: []);

    /// <summary>The plan in a URL, or the reason it was rejected. Nothing runs before validation.</summary>
    public static (SandboxPlan? Plan, string? Refusal) Parse(Func<string, string?> query)
    {
        var system = SystemKind.Find(query("system") ?? Default.System.Id);
        if (system is null)
        {
            var systemIds = string.Join(", ", SystemKind.All.Select(kind => kind.Id));
            return (null, $"The system must be one of these: {systemIds}.");
        }

        var rule = query("rule") ?? Default.Rule;
        if (!system.Rules.Any(entry => AreEqual(entry.Id, rule)))
        {
            var ruleIds = string.Join(", ", system.Rules.Select(entry => entry.Id));
            return (null, $"The rule must be one of these: {ruleIds}.");
        }

        var servers = ParseNumber(query("servers"), Default.Servers);
        if (servers is null or < MinServers or > MaxServers)
        {
            return (null, "A cluster has 3 to 7 servers.");
        }

        var seed = ParseNumber(query("seed"), Default.Seed);
        if (seed is null)
        {
            return (null, "The seed must be a whole number from 0 to 2,147,483,647.");
        }

        return WithActions(new(system, servers.Value, rule, seed.Value, []), query("acts") ?? string.Empty);
    }

    /// <summary>A non-negative integer, the fallback if the text is missing, or null if it's invalid.</summary>
    public static int? ParseNumber(string? text, int fallback)
    {
        if (text is null)
        {
            return fallback;
        }

        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
    }

    public bool HasRule(string rule) => AreEqual(Rule, rule);

    private static bool AreEqual(string first, string other) => string.Equals(first, other, StringComparison.Ordinal);

    private static (SandboxPlan? Plan, string? Refusal) WithActions(SandboxPlan plan, string text)
    {
        var words = text.Split('_', MaxActions + 1, StringSplitOptions.RemoveEmptyEntries);
        if (words.Length > MaxActions)
        {
            return (null, "A run has at most 300 faults and repairs.");
        }

        var acts = new List<SandboxAction>();
        var members = plan.Servers + plan.System.MoreMembers;
        foreach (var word in words)
        {
            var act = SandboxAction.Parse(word);
            var problem = act switch
            {
                null => "isn't a time, a letter, and a target, such as 1200c0",
                { AtMs: > MaxRunMs } => "comes after the 10 minutes that a run can last",
                _ when acts.Count > 0 && act.AtMs < acts[^1].AtMs => "is earlier than the one before it",
                { IsOnMessage: false } when Math.Max(act.Target, act.Other) >= members => "names an unknown server",
                { IsOnLink: true } when act.Target == act.Other => "needs two different servers",
                _ => null,
            };
            if (problem is not null)
            {
                return (null, string.Create(CultureInfo.InvariantCulture, $"Fault {acts.Count + 1} {problem}."));
            }

            acts.Add(act!);
        }

        return (plan with { Acts = [.. acts] }, null);
    }
}
