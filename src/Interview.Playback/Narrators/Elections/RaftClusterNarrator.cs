using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Sandbox.Runs;
using Interview.Simulation.Scenarios.RaftElection;

namespace Interview.Playback.Narrators.Elections;

/// <summary>Narrates the sandbox's Raft cluster after the faults in the settings.</summary>
internal sealed class RaftClusterNarrator : Narrator<RaftCluster>
{
    public override bool ShowsEvents => false;

    protected override string Invariant => RaftElectionScenario.ClusterIsSafe;

    /// <summary>
    /// The cluster that Play shows. Without any fault, its leader crashes, so that there's an election.
    /// </summary>
    private RaftCluster Played => field ??= Result is { Plan.Acts.IsEmpty: true, Leader: { } leader }
        ? RaftCluster.Of(Settings.With(RaftElectionScenario.Acts, ToggleCrash(leader)).Settings)
        : Result;

    private RaftClusterStory Story => field ??= new(Played);

    public static bool IsAboutCluster(string name) =>
        name == RaftElectionScenario.ClusterIsSafe
        || name == RaftElectionFacts.ServersUp.Name
        || name == RaftElectionFacts.Leader.Name;

    public override bool IsRelevant(string name) => IsAboutCluster(name);

    public override ScenarioResult Summarize()
    {
        var (outcome, sentence, reason) = Judge(Result);
        return new(
            outcome,
            sentence,
            reason,
            new("Votes needed", $"{Result.Majority} of {Result.Plan.Servers}"),
            new("Faults and repairs", $"{Result.Plan.Acts.Length}"))
        {
            Hint = Advise(),
            MainControls = [RaftElectionScenario.Rule, RaftElectionScenario.ClusterServers],
            Taps = InvariantHolds ? [.. Result.Servers.Select(server => $"acts={ToggleCrash(server)}")] : [],
        };
    }

    public override StageScene Draw(Situation situation) => Story.Scene;

    /// <summary>The result is a still. Its script fetches the rest of the run, and keeps it going.</summary>
    public override StageScene DrawResult(Situation situation) =>
        RaftScene.Create(Result.Plan, Result.Settled) with
        {
            Suggested = Result.Plan.Acts.IsEmpty ? Result.Leader?.Node : null,
        };

    protected override IEnumerable<Moment> BuildMoments()
    {
        if (Story.Moments.Count == 0)
        {
            yield return RaftClusterStory.CreateMoment(
                "Start", (int)Story.Scene.Begin, "The servers start.", "Each waits a random time for a leader.");
        }

        foreach (var moment in Story.Moments)
        {
            yield return moment;
        }

        var (_, sentence, reason) = Judge(Played);
        yield return RaftClusterStory.CreateMoment("Result", Played.SettledMs, sentence, reason);
    }

    private static (DesignOutcome Outcome, string Sentence, string Reason) Judge(RaftCluster cluster)
    {
        if (cluster.Violation is { } violation)
        {
            return (DesignOutcome.Breaks, violation.Happens, violation.Why);
        }

        var servers = cluster.Plan.Servers;
        var quorum = DescribeQuorum(cluster);
        if (cluster.ServersUp < cluster.Majority)
        {
            var effect = cluster.Leader is null ? "no one can win an election" : "the leader can't commit";
            return (DesignOutcome.Unavailable, $"With {cluster.ServersUp} of {servers} servers up, {effect}.", quorum);
        }

        return cluster.Leader is { } leader
            ? JudgeLeader(cluster, leader)
            : (DesignOutcome.Unavailable, "No server has won an election yet.", quorum);
    }

    private static (DesignOutcome Outcome, string Sentence, string Reason) JudgeLeader(
        RaftCluster cluster, NodeSnapshot leader)
    {
        var name = cluster.Settled.Names[leader.Node];
        var reachable = cluster.CountReachable(leader.Node);
        if (reachable < cluster.Majority)
        {
            return (
                DesignOutcome.Unavailable,
                $"{name} only reaches {reachable} of {cluster.Plan.Servers} servers, so it can't commit.",
                DescribeQuorum(cluster));
        }

        var followsRules = cluster.Plan.HasRule("right");
        if (cluster.Plan.Acts.IsEmpty && !followsRules)
        {
            return (
                DesignOutcome.Lucky,
                $"{name} leads, and nothing is lost, but only because nothing has failed.",
                "With this [rule|rule], the right fault can break Raft's guarantees.");
        }

        if (cluster.Plan.Acts.IsEmpty)
        {
            return (
                DesignOutcome.Normal,
                $"{name} leads, and copies each write to the other servers.",
                $"Each ring is a timer, which {name}'s heartbeats reset. If one runs out, an election starts.");
        }

        var (sentence, reason) = DescribeRecovery(cluster, leader);
        return (followsRules ? DesignOutcome.Holds : DesignOutcome.Lucky, sentence, reason);
    }

    private static (string Sentence, string Reason) DescribeRecovery(RaftCluster cluster, NodeSnapshot leader)
    {
        var servers = cluster.Plan.Servers;
        var name = cluster.Settled.Names[leader.Node];
        var term = leader.Look.Label;
        var wasElected = cluster.Settled.Reigns[^1].At > cluster.LastActMs;
        if (wasElected)
        {
            var previousTerm = cluster.Settled.Reigns.SkipLast(1).LastOrDefault(reign => reign.Node >= 0)?.Hue ?? 0;
            var votes = $"{cluster.Majority} of {servers} votes";
            return (
                $"{DescribeLastAct(cluster)}, and {name} wins the election for {term}.",
                leader.Look.Hue > previousTerm + 1
                    ? $"In the term before, no candidate got {votes}, so they tried again."
                    : $"Its timer ran out, and it got {votes}. Each server votes once per term.");
        }

        return (
            $"{DescribeLastAct(cluster)}, and {name} still leads {term}.",
            $"{cluster.ServersUp} of {servers} servers are up. {DescribeQuorum(cluster)}");
    }

    private static string DescribeQuorum(RaftCluster cluster) =>
        $"Both votes and commits take {cluster.Majority} of {cluster.Plan.Servers}.";

    private static string DescribeLastAct(RaftCluster cluster)
    {
        var act = cluster.Plan.Acts[^1];
        return act.Kind switch
        {
            SandboxActionKind.Crash => $"{cluster.Settled.Names[act.Target]} crashes",
            SandboxActionKind.Restart => $"{cluster.Settled.Names[act.Target]} is back",
            SandboxActionKind.TimeOut => "A timer fires early",
            SandboxActionKind.Cut => "A link is cut",
            SandboxActionKind.Reconnect => "A link is repaired",
            SandboxActionKind.Drop => "A message is lost",
            _ => "A message is delayed",
        };
    }

    private string Advise()
    {
        if (!InvariantHolds)
        {
            return "The run stops here. Press Play to see why, or choose a preset.";
        }

        if (Result.ServersUp < Result.Majority)
        {
            return "Tap a crashed server to restart it.";
        }

        if (!Result.Plan.HasRule("right"))
        {
            return "Press “Find a way to break it”, or tap a server to crash it.";
        }

        return Result.Plan.Acts.IsEmpty ? "Tap the leader to crash it." : "Tap another server to crash or restart it.";
    }

    /// <summary>The faults so far, followed by a server's crash or restart.</summary>
    private string ToggleCrash(NodeSnapshot server)
    {
        var kind = server.Up ? SandboxActionKind.Crash : SandboxActionKind.Restart;
        return string.Join('_', Result.Plan.Acts.Add(new SandboxAction(Result.SettledMs, kind, server.Node)));
    }
}
