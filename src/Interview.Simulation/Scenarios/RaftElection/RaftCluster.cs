using System.Collections.Immutable;
using Interview.Simulation.Sandbox.Runs;
using Interview.Simulation.Sandbox.Systems;

namespace Interview.Simulation.Scenarios.RaftElection;

/// <summary>The sandbox's Raft cluster, once it has dealt with the faults in the scenario's settings.</summary>
public sealed class RaftCluster
{
    internal const string NoActs = "none";

    /// <summary>By then, a healthy cluster has a leader, and has saved a write.</summary>
    internal const int OpeningMs = 4_000;

    /// <summary>How long the run is watched after its last fault.</summary>
    private const int WatchMs = 10_000;

    /// <summary>Long enough for a leader's entries, and then its commit index, to reach the followers.</summary>
    private const int CatchUpMs = 1_000;

    /// <summary>Longer than the longest election timeout.</summary>
    private const int ElectionMs = 2_500;

    private static readonly LastValueCache<(int, string, int, string), RaftCluster> Clusters = new();

    private RaftCluster(SandboxPlan plan)
    {
        Plan = plan;
        LastActMs = plan.Acts.LastOrDefault()?.AtMs ?? 0;
        var watched = new SandboxRun(plan).Play(LastActMs, LastActMs + WatchMs);
        Violation = watched.Broken;
        SettledMs = Violation?.At ?? Math.Max(OpeningMs, FindSettledTime(watched));
        Settled = new SandboxRun(plan).Play(SettledMs, SettledMs);
    }

    public static SystemKind System { get; } = SystemKind.Find("raft")!;

    public SandboxPlan Plan { get; }

    public int LastActMs { get; }

    /// <summary>When the cluster has recovered as far as it can, or broken an invariant.</summary>
    public int SettledMs { get; }

    /// <summary>The cluster at that time.</summary>
    public RunSegment Settled { get; }

    public SandboxViolation? Violation { get; }

    public IEnumerable<NodeSnapshot> Servers => Settled.Frames.Take(Plan.Servers);

    public int ServersUp => Servers.Count(server => server.Up);

    public int Majority => (Plan.Servers / 2) + 1;

    /// <summary>
    /// The leader of the latest term among the servers that are up, or null. A server's hue is its term.
    /// </summary>
    public NodeSnapshot? Leader =>
        Servers.Where(server => server is { Up: true, Look.Leads: true }).MaxBy(server => server.Look.Hue);

    /// <summary>How many servers a server can reach, including itself.</summary>
    public int CountReachable(int server) => Servers.Count(other => other.Up && !IsCut(server, other.Node));

    internal static bool AreValidActs(string text) => ParseActs(text) is not null;

    public static RaftCluster Of(Settings settings)
    {
        var servers = settings.Whole(RaftElectionScenario.ClusterServers);
        var rule = settings.Text(RaftElectionScenario.Rule);
        var seed = settings.Whole(RaftElectionScenario.ClusterSeed);
        var text = settings.Text(RaftElectionScenario.Acts);
        return Clusters.GetOrCreate((servers, rule, seed, text), () =>
        {
            // A smaller cluster lacks some of the servers that the faults name.
            var acts = (ParseActs(text) ?? []).Where(
                act => act.IsOnMessage || Math.Max(act.Target, act.Other) < servers);
            return new RaftCluster(new SandboxPlan(System, servers, rule, seed, [.. acts]));
        });
    }

    private static ImmutableArray<SandboxAction>? ParseActs(string text)
    {
        var query = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["servers"] = $"{SandboxPlan.MaxServers}",
            ["acts"] = text,
        };
        return SandboxPlan.Parse(query.GetValueOrDefault).Plan?.Acts;
    }

    private bool IsCut(int first, int second) => Plan.Acts
        .LastOrDefault(act => act.IsOnLink && ((act.Target, act.Other) == (first, second)
            || (act.Target, act.Other) == (second, first)))?.Kind == SandboxActionKind.Cut;

    private int FindSettledTime(RunSegment watched)
    {
        var latest = watched.Reigns.LastOrDefault();
        if (latest is null or { Node: < 0 })
        {
            return LastActMs + ElectionMs;
        }

        return Math.Max(LastActMs, latest.At) + CatchUpMs;
    }
}
