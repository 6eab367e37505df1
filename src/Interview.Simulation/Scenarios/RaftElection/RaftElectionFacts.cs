using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.RaftElection;

/// <summary>The facts of the scenario <c>raft-election</c>.</summary>
public static class RaftElectionFacts
{
    internal static readonly FactDefinition Risk = new(
        "risk",
        "Two close timeouts",
        "The chance that the two earliest timeouts are less than one message delay apart.",
        string.Empty);

    internal static readonly FactDefinition Split = new(
        "split",
        "Split vote",
        "The chance that the first round has no winner.",
        string.Empty);

    internal static readonly FactDefinition Earliest = new(
        "mean-earliest", "Mean earliest timeout", "When the first follower starts an election, on average.",
        "milliseconds");

    internal static readonly FactDefinition Majority = new(
        "majority", "Majority", "The votes that a leader needs.", "votes");

    internal static readonly FactDefinition Votes = new(
        "votes", "Votes", "How many votes the candidate can get, including its own.", "votes");

    internal static readonly FactDefinition Voters = new(
        "voters", "Voters", "The servers whose logs let them vote for the candidate.", string.Empty);

    internal static readonly FactDefinition CanWin = new(
        "can-win", "Can win", "Whether the candidate can get a majority.", string.Empty);

    internal static readonly FactDefinition PossibleLeaders = new(
        "possible-leaders", "Possible leaders", "The servers that can get a majority.", string.Empty);

    public static readonly FactDefinition ServersUp = new(
        "servers-up", "Servers up", "How many of the running cluster's servers are up after its faults.", "servers");

    public static readonly FactDefinition Leader = new(
        "leader", "Leader", "The server that leads the running cluster after its faults, or none.", string.Empty);

    public static readonly FactDefinition Winners = new(
        "winners", "Winners", "How many servers win the election under the voting rules.", "servers");

    internal static readonly ImmutableArray<FactDefinition> Definitions =
        [Risk, Split, Earliest, Majority, Votes, Voters, CanWin, PossibleLeaders, ServersUp, Leader, Winners];

    private const int Digits = 6;
    private const int Trials = 20_000;
    private const int Rounds = 4_000;

    internal static void AddFacts(RaftCluster cluster, RunBuilder run) => run
        .Fact(ServersUp.Name, new WholeValue(cluster.ServersUp))
        .Fact(Leader.Name, new WordValue(cluster.Leader is { } leader ? cluster.Settled.Names[leader.Node] : "none"));

    internal static void AddFacts(RaftElectionModel model, ulong seed, RunBuilder run)
    {
        var timeouts = model.Timeouts;
        var delay = model.DelayMs;
        var random = new Xoshiro256(seed);
        var risk = timeouts.ChanceWithin(delay);
        var voters = model.GetVoters(model.Candidate);
        var votesStep = new FormulaStep(
            "A server only votes for a log at least as up to date as its own, by last term and then by length.",
            $"{voters.Length} votes, {model.Majority} needed");
        run
            .Fact(
                Risk.Name,
                new DecimalValue(risk.Value, Digits),
                risk.Steps,
                timeouts.SampleChanceWithin(delay, Trials, random))
            .Fact(
                Split.Name,
                new DecimalValue(model.Split.Value, Digits),
                model.Split.Steps,
                Draw.Share(Rounds, () => RaftElectionRound.Draw(model, random).Winner(model) < 0))
            .Fact(Earliest.Name, new DecimalValue(timeouts.MeanEarliestMs.Value, 2), timeouts.MeanEarliestMs.Steps)
            .Fact(
                Majority.Name,
                new WholeValue(model.Majority),
                new FormulaStep(
                    "The failed leader still counts toward the cluster size.",
                    $"floor({model.Servers} / 2) + 1 = {model.Majority}"))
            .Fact(Votes.Name, new WholeValue(voters.Length), votesStep)
            .Fact(Voters.Name, new WordValue(RaftElectionModel.Names(voters)), votesStep)
            .Fact(CanWin.Name, new YesNoValue(voters.Length >= model.Majority), votesStep)
            .Fact(PossibleLeaders.Name, new WordValue(RaftElectionModel.Names(model.PossibleLeaders)));
    }
}
