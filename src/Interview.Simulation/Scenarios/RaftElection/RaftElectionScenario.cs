using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Sandbox.Runs;

namespace Interview.Simulation.Scenarios.RaftElection;

/// <summary>A scenario that shows how Raft's election timeouts affect split votes, and which servers can win.</summary>
public sealed class RaftElectionScenario : IPlayableScenario
{
    internal const string Servers = "n";
    internal const string Window = "w";
    internal const string Delay = "d";
    internal const string Logs = "logs";
    internal const string EqualLogs = "equal";
    internal const string DifferentLogs = "different";
    internal const string LeaderIsUp = "leader-up";
    internal const string Candidate = "candidate";

    public const string View = "view";
    internal const string OddsView = "odds";
    public const string ClusterView = "cluster";
    public const string ClusterServers = "servers";
    public const string Rule = "rule";
    public const string Acts = "acts";
    internal const string ClusterSeed = "cluster-seed";

    public const string VotingView = "voting";
    public const string VoteStorage = "vote-storage";
    public const string LogCheck = "log-check";
    public const string WinWith = "win-with";
    public const string Election = "election";

    public const string ClusterIsSafe = "cluster-safe";
    public const string VotingIsSafe = "voting-safe";

    /// <inheritdoc/>
    public string Id => "raft-election";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "The leader is down. Who takes over?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Servers,
            "Servers",
            "How many servers the cluster has. S1 is the failed leader, and the others are followers.",
            "servers", 3, 7, 5),
        new WholeNumber(
            Window, "w, timeout window", "Election timeouts are drawn from 150 ms to 150 ms + w.", "milliseconds", 1,
            300, 150),
        new WholeNumber(Delay, "d, message delay", "How long every message takes.", "milliseconds", 0, 100, 10),
        new OneOf(
            Logs,
            "Logs",
            "Whether all logs are equal, or end differently: S1 1 1 2 4; S2 and S3 1 1 2; S4 1 1; S5 1 1 3; others "
            + "1 1 2 (the terms of the entries).",
            [EqualLogs, DifferentLogs]),
        new Switch(
            LeaderIsUp,
            "S1 votes",
            "The old leader, cut off for a while, is back as a follower and can vote and run for leader.",
            false),
        new WholeNumber(
            Candidate, "Candidate", "The server whose possible votes are counted, S1 to S7.", "", 1, 7, 5, Servers),
        new OneOf(
            View,
            "View",
            "What the page draws: the odds of a split vote, which the settings above decide; a running cluster, "
            + "which the next four decide; or one election's votes, which the last four decide.",
            [OddsView, ClusterView, VotingView]),
        new OneOf(
            Rule, "Rules", "Whether the cluster follows Raft, or a variant that sounds reasonable but isn't safe.",
            [.. RaftCluster.System.Rules.Select(rule => rule.Id)]),
        new WholeNumber(
            ClusterServers, "Servers in the cluster", "How many servers the running cluster has.", "servers",
            SandboxPlan.MinServers, SandboxPlan.MaxServers, 5),
        new OneOf(
            Acts, "Faults", "The cluster's faults and repairs, as in the sandbox's URL: 4000c0 crashes S1 at 4 s.",
            [RaftCluster.NoActs, "4000c0"])
        {
            IsValidCustomValue = RaftCluster.AreValidActs,
        },
        new WholeNumber(
            ClusterSeed, "Cluster's seed", "Decides the cluster's random timeouts and delays.", "", 0, 100_000, 7),
        new OneOf(VoteStorage, "Votes are kept", "Whether a vote survives a restart.", [RaftVoting.OnDisk, "memory"]),
        new OneOf(
            LogCheck, "Voters compare",
            "What a voter compares: the term of the last entry and then the length, only one of them, or nothing.",
            [RaftVoting.UpToDate, RaftVoting.Length, RaftVoting.LastTerm, "none"]),
        new OneOf(
            WinWith, "A candidate needs", "A majority of all servers, a majority of those that answer, or every vote.",
            [RaftVoting.Majority, RaftVoting.Reachable, "all"]),
        new OneOf(
            Election, "Election",
            "Two candidates run while a voter restarts or the network is split, or one runs with a stale log that's "
            + "longer or shorter than the others.",
            [RaftVoting.Restart, RaftVoting.Split, RaftVoting.LongerLog, RaftVoting.ShorterLog]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("one-leader", "A term has at most one leader."),
        new("leader-complete", "Every possible leader has all committed entries."),
        new("quick-election", "Fewer than 1% of first rounds end without a leader."),
        new(ClusterIsSafe, "In the running cluster, a term has one leader, saved writes survive, and reads are fresh."),
        new(VotingIsSafe, "Under the voting rules, the election has at most one winner, with every committed entry."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Widen the window",
            "The timeouts are farther apart, so the first request usually arrives before a second server times out. "
            + "On average, the cluster goes longer without a leader.",
            "w=300"),
        new(
            "Keep messages much faster than the timeouts",
            "Only servers whose timeouts are within one message delay can become rival candidates. You need servers "
            + "close to each other, and disks that persist a vote quickly.",
            "d=1"),
        new(
            "Ask before starting an election (PreVote)",
            "A server that comes back with an old log no longer forces a new term on a working group. Split votes "
            + "are just as likely, and each election takes one more round of messages."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => RaftElectionFacts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new(
            "What is the chance that the two earliest timeouts of the followers are closer together than the delay?",
            RaftElectionFacts.Risk.Name,
            []),
        new(
            "After how many milliseconds, on average, does the first follower start an election?",
            RaftElectionFacts.Earliest.Name,
            []),
        new("How many votes can the given candidate get, including its own?", RaftElectionFacts.Votes.Name, []),
        new("Can the given candidate win?", RaftElectionFacts.CanWin.Name, ["yes", "no"]),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = RaftElectionModel.Of(settings);
        var run = new RunBuilder(this, settings, seed);
        RaftElectionFacts.AddFacts(model, seed, run);
        run.Verdict("one-leader", model.OneLeader, model.WhyOneLeader);
        run.Verdict("leader-complete", model.LeaderComplete, model.WhyComplete);
        run.Verdict("quick-election", model.IsQuick, model.WhyQuick);

        var cluster = RaftCluster.Of(settings);
        RaftElectionFacts.AddFacts(cluster, run);
        var violation = cluster.Violation;
        run.Verdict(ClusterIsSafe, violation is null, violation?.Happens ?? "Nothing broke in this run.");

        var voting = new RaftVoting(settings);
        run.Fact(RaftElectionFacts.Winners.Name, new WholeValue(voting.Winners.Count));
        run.Verdict(VotingIsSafe, voting.IsSafe, voting.Outcome);
        return run.Result(cluster).Build(RaftElectionTrace.Build(model, seed, violation, voting));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new ElectionSystem(RaftElectionModel.Of(settings)).ToModel();
}
