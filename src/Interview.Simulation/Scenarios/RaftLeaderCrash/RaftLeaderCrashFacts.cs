using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Simulation.Scenarios.RaftLeaderCrash;

/// <summary>The facts of the scenario <c>raft-leader-crash</c>.</summary>
internal static class RaftLeaderCrashFacts
{
    public static readonly FactDefinition Leaders = new(
        "possible-leaders", "Possible leaders", "The servers that can win the next election.", string.Empty);

    public static readonly FactDefinition LeaderCount = new(
        "leader-count", "How many can lead", "How many servers can win the next election.", "servers");

    public static readonly FactDefinition Keepers = new(
        "kept-by", "Leaders with the command", "The possible leaders whose log has the command.", string.Empty);

    public static readonly FactDefinition Fate = new(
        "fate",
        "The command",
        "Whether the next leader's log has the command, before the client retries.",
        string.Empty);

    public static readonly FactDefinition Acknowledged = new(
        "acknowledged", "Acknowledged", "Whether the client got its answer before the crash.", string.Empty);

    public static readonly FactDefinition Runs = new(
        "runs", "Runs", "The most times that the command can run by the time the client gets a response.", "times");

    public static readonly ImmutableArray<FactDefinition> Definitions =
        [Leaders, LeaderCount, Keepers, Fate, Acknowledged, Runs];

    public static readonly ImmutableArray<string> Fates = [Kept, Gone, DependsOnLeader];

    private const string Kept = "kept";
    private const string Gone = "gone";
    private const string DependsOnLeader = "depends on the leader";

    public static void AddFacts(RaftLeaderCrashModel model, RunBuilder run)
    {
        var majority = RaftRules.Majority(RaftLeaderCrashStory.Servers);
        var votes = model.Stories.Select(story => ExplainVotes(story, majority)).ToImmutableArray();
        run
            .Fact(Leaders.Name, new WordValue(RaftLeaderCrashModel.Names(model.Leaders)), votes)
            .Fact(LeaderCount.Name, new WholeValue(model.Leaders.Length), votes)
            .Fact(Keepers.Name, new WordValue(RaftLeaderCrashModel.Names(model.Keepers)), votes)
            .Fact(Fate.Name, new WordValue(DescribeFate(model)), votes)
            .Fact(
                Acknowledged.Name,
                new YesNoValue(model.IsAcknowledged),
                new FormulaStep(
                    "A leader answers when a majority has stored the command.",
                    $"{model.Copies} {(model.Copies >= majority ? ">=" : "<")} {majority}"))
            .Fact(
                Runs.Name,
                new WholeValue(model.MaxRuns),
                new FormulaStep(model.WhyOnce, $"at most {model.MaxRuns}"));
    }

    private static FormulaStep ExplainVotes(RaftLeaderCrashStory story, int majority)
    {
        var verb = story.HasCommand ? "has" : "lacks";
        var voters = string.Join(' ', story.Voters.Select(voter => $"S{voter + 1}"));
        return new(
            $"S{story.Candidate + 1} {verb} the command and gets the votes of {voters}.",
            $"{story.Voters.Length} {(story.Wins ? ">=" : "<")} {majority}");
    }

    private static string DescribeFate(RaftLeaderCrashModel model)
    {
        if (model.Keepers.IsEmpty)
        {
            return Gone;
        }

        return model.Keepers.Length == model.Leaders.Length ? Kept : DependsOnLeader;
    }
}
