using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Simulation.Scenarios.RaftFigure8;

/// <summary>The facts of the scenario <c>raft-figure8</c>.</summary>
internal static class RaftFigure8Facts
{
    public static readonly FactDefinition Logs = new(
        "logs", "Logs at the crash", "The term of each log entry on S1 to S5 when S1 crashes.", string.Empty);

    public static readonly FactDefinition Copies = new(
        "copies", "Copies of the old entry", "How many servers hold the term 2 entry when S1 crashes.", "servers");

    public static readonly FactDefinition Committed = new(
        "old-committed", "Marked committed", "Whether S1 marked the term 2 entry as committed.", string.Empty);

    public static readonly FactDefinition Votes = new(
        "votes", "Votes for S5", "How many votes S5 gets after S1 crashes, including its own.", "votes");

    public static readonly FactDefinition Voters = new(
        "voters", "Voters for S5", "The servers that vote for S5.", string.Empty);

    public static readonly FactDefinition CanWin = new(
        "can-win", "S5 wins", "Whether S5 gets a majority of the five votes.", string.Empty);

    public static readonly FactDefinition Replaced = new(
        "replaced",
        "Old entry replaced",
        "Whether the term 3 entry overwrites the term 2 entry on any server.",
        string.Empty);

    public static readonly FactDefinition CopiesLeft = new(
        "copies-left", "Copies at the end", "How many servers, up or down, still hold the term 2 entry.", "servers");

    public static readonly ImmutableArray<FactDefinition> Definitions =
        [Logs, Copies, Committed, Votes, Voters, CanWin, Replaced, CopiesLeft];

    private const int S1 = 0;
    private const int S5 = 4;

    public static void AddFacts(RaftFigure8Story story, RunBuilder run)
    {
        var majority = RaftRules.Majority(story.Before.Length);
        var votes = Enumerable.Range(0, story.Before.Length)
            .Select(server => ExplainVote(story, server))
            .ToImmutableArray();
        var logs = string.Join("; ", story.Before.Select((server, i) => $"S{i + 1} {server.Log}"));
        run
            .Fact(Logs.Name, new WordValue(logs))
            .Fact(Copies.Name, new WholeValue(story.Copies))
            .Fact(
                Committed.Name,
                new YesNoValue(story.IsCommitted),
                new FormulaStep(
                    "S1's commit index under the chosen rule. The old entry is entry 2.",
                    $"{story.S1.Commit} {(story.IsCommitted ? ">=" : "<")} 2"))
            .Fact(Votes.Name, new WholeValue(story.Voters.Length), votes)
            .Fact(Voters.Name, new WordValue(RaftFigure8Story.Names(story.Voters)), votes)
            .Fact(
                CanWin.Name,
                new YesNoValue(story.CanWin),
                new FormulaStep(
                    "A majority of five.", $"{story.Voters.Length} {(story.CanWin ? ">=" : "<")} {majority}"))
            .Fact(Replaced.Name, new YesNoValue(story.IsReplaced))
            .Fact(CopiesLeft.Name, new WholeValue(story.CopiesLeft));
    }

    private static FormulaStep ExplainVote(RaftFigure8Story story, int server)
    {
        var log = story.Before[server].Log;
        if (server == S1)
        {
            return new("S1 is down.", $"log {log}");
        }

        if (server == S5)
        {
            return new("S5 votes for itself.", $"log {log}");
        }

        var decision = story.Voters.Contains(server) ? "votes" : "does not vote";
        return new(
            $"S{server + 1} {decision} for S5: its log ends at {log.LastIndex} in term {log.LastTerm}.",
            $"{log} against {story.Before[S5].Log}");
    }
}
