using System.Collections.Immutable;
using System.Numerics;
using Interview.Playback.Drawing;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Raft;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Answers;

/// <summary>Draws one order of a Raft election: each server's state, and the messages between them.</summary>
/// <remarks>Step k of the example ends at time k + 1.</remarks>
internal sealed class ElectionSceneBuilder(ElectionCheck check)
{
    /// <summary>The room after the last step, for the labels of the final states.</summary>
    private const int Tail = 3;

    private readonly ImmutableArray<ElectionStep> _steps = check.PlayExample();

    private int End => _steps.Length + Tail;

    public LanesScene Build()
    {
        var names = Enumerable.Range(0, ElectionCheck.Servers).Select(GetName);
        var scene = new LanesScene([.. names]) { Begin = 0.8, End = End };
        for (var server = 0; server < ElectionCheck.Servers; server++)
        {
            scene.Bars.AddRange(ListStates(server));
        }

        foreach (var (index, step) in _steps.Index())
        {
            if (step.Message is { } message)
            {
                var isCut = step.After.Cuts.IsCut(step.Action.Other, step.Action.Process);
                var label = message is VoteReply reply ? FormatReply(reply) : "vote?";
                var arrow = new Arrow(step.Action.Other, step.Action.Process, index + 0.3, index + 1, label);
                if (isCut)
                {
                    arrow = arrow with { Look = SceneStyle.Lost };
                }

                scene.Arrows.Add(arrow);
            }
            else if (step.Action.Kind == ClusterActionKind.Partition)
            {
                scene.Marks.Add(new Mark(step.Action.Other, index + 1, "", "is cut off", SceneStyle.Wrong));
            }
        }

        return scene;
    }

    private static string GetName(int server) => $"N{server + 1}";

    private static string FormatReply(VoteReply reply) => reply.IsGranted ? "yes" : "no";

    private IEnumerable<Bar> ListStates(int server)
    {
        Bar? current = null;
        foreach (var (index, step) in _steps.Index())
        {
            var next = CreateBar(server, step, from: index + 1);
            if (current is not null && next?.Text != current.Text)
            {
                yield return current with { To = index + 1 };
                current = null;
            }

            current ??= next;
        }

        if (current is not null)
        {
            yield return current;
        }
    }

    /// <summary>Returns null until the server has heard of the term.</summary>
    private Bar? CreateBar(int index, ElectionStep step, int from)
    {
        var server = (RaftServer)step.After.Nodes[index];
        if (server.Term != ElectionCheck.Term)
        {
            return null;
        }

        if (step.After.IsDown(index))
        {
            return new Bar(index, from, End, "down", Look: SceneStyle.Paused);
        }

        var finalLeaderCount = _steps[^1].After.Nodes.Count(node => node is RaftServer { Role: RaftRole.Leader });
        var votes = BitOperations.PopCount(server.Votes);
        var bar = new Bar(index, from, End, "", Hue: Math.Max(0, server.VotedFor));
        return server switch
        {
            { Role: RaftRole.Leader } => bar with
            {
                Text = $"leads term {server.Term}|leads",
                Look = finalLeaderCount > 1 ? SceneStyle.Wrong : SceneStyle.Filled,
            },
            { Role: RaftRole.Candidate } => bar with { Text = $"candidate, {votes} of 3 votes|candidate|{votes} of 3" },
            { VotedFor: < 0 } => bar with { Text = "has no vote|forgot|?", Look = SceneStyle.Wrong },
            _ => bar with { Text = $"voted for {GetName(server.VotedFor)}|for {GetName(server.VotedFor)}" },
        };
    }
}
