using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Questions.Runs;
using Interview.Questions.Stories;
using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Playback.Answers;

/// <summary>Draws Raft servers' logs, with a column for each snapshot.</summary>
internal static class RaftLogSceneBuilder
{
    public const string Legend = "Each entry shows its term. A frame means that the server knows it's committed.";

    public static StageScene Build(IReadOnlyList<RaftSnapshot> snapshots)
    {
        var nodes = snapshots[0].Servers.Select((_, server) => new StageNode(RaftSteps.GetName(server), Role: ""));
        var steps = snapshots.Prepend(snapshots[0]).Zip(snapshots, ListActions).ToList();
        var captions = snapshots.Select(snapshot => snapshot.Caption).ToList();

        // The start needs no column if the next one shows the same logs.
        if (snapshots is [var start, var next, ..] && next.Down.IsEmpty && HaveSameLogs(start, next))
        {
            steps.RemoveAt(0);
            captions.RemoveAt(0);
        }

        return new Scene([new StageRow(false, [.. nodes])], steps, captions)
        {
            Begin = -1,
            End = steps.Count - 1,
        };
    }

    private static bool HaveSameLogs(RaftSnapshot first, RaftSnapshot second) =>
        first.Servers.Zip(second.Servers).All(pair => pair.First.Log.Equals(pair.Second.Log));

    private static List<object> ListActions(RaftSnapshot before, RaftSnapshot after)
    {
        var actions = new List<object>();
        foreach (var (index, server) in after.Servers.Index())
        {
            var name = RaftSteps.GetName(index);
            var isUp = !after.Down.Contains(index);
            actions.Add(new NodeRuns(name, isUp));
            if (isUp)
            {
                var cells = server.Log.Entries.Select((entry, at) => entry.Term + (at < server.Commit ? "*" : ""));
                var note = DescribeRole(before, after, index) ?? DescribeReply(before, after, index);
                actions.Add(new NodeShows(name, $"[{string.Join(", ", cells)}] {note}", IsWrong: false));
            }
        }

        return actions;
    }

    private static string? DescribeRole(RaftSnapshot before, RaftSnapshot after, int index)
    {
        var server = after.Servers[index];
        if (server.Role == RaftRole.Candidate)
        {
            return $"{uint.PopCount(server.Votes)} of {after.Servers.Length} votes";
        }

        if (server.Role != RaftRole.Leader)
        {
            return null;
        }

        var hasCommitted = server.Commit > before.Servers[index].Commit;
        return hasCommitted ? $"commits up to {server.Commit}" : $"leads term {server.Term}";
    }

    private static string DescribeReply(RaftSnapshot before, RaftSnapshot after, int index)
    {
        var deleted = before.CountDeleted(index, after);
        if (deleted > 0)
        {
            return $"deleted {Prose.FormatCount(deleted, "entry", "entries")}";
        }

        return after.Deliveries.LastOrDefault(delivery => delivery.From == index)?.Message switch
        {
            VoteReply { IsGranted: true } => "votes yes",
            VoteReply => "votes no",
            AppendReply { IsAccepted: true } reply => $"matches up to {reply.Index}",
            AppendReply => "rejects it",
            AppendRequest => "steps down",
            _ => "",
        };
    }

    /// <summary>The logs as the stage draws them.</summary>
    /// <param name="Steps">Each column's actions, typed as objects so that derived properties are serialized.</param>
    private sealed record Scene(ImmutableArray<StageRow> Rows, List<List<object>> Steps, List<string> Captions)
        : StageScene
    {
        public override string Kind => "logs";
    }
}
