using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Detection;
using Interview.Simulation.Traces;
using Rumor = Interview.Simulation.Formulas.Detection.Gossip;

namespace Interview.Simulation.Scenarios.Gossip;

/// <summary>Builds the trace of a rumor spreading. Redundant contacts appear only as a count per round.</summary>
/// <remarks>Shows at most 16 nodes: the first to be informed, and one that's never informed, if any.</remarks>
internal sealed class GossipTrace
{
    private const int SourceLane = 0;
    private const int MaxNodes = 16;
    private const int RoundsShown = 24;

    private readonly Rumor _rumor;
    private readonly ImmutableArray<ImmutableArray<Learning>> _rounds;

    /// <summary>The nodes that are shown, in order.</summary>
    private readonly int[] _nodes;

    /// <summary>A node that never learns the rumor, or null if all do.</summary>
    private readonly int? _missed;

    private readonly TraceBuilder _trace;

    private GossipTrace(Rumor rumor, ImmutableArray<ImmutableArray<Learning>> rounds)
    {
        _rumor = rumor;
        _rounds = rounds;
        int[] informedNodes = [0, .. rounds.SelectMany(round => round).Select(learning => learning.To)];
        int[] missed = [.. Enumerable.Range(0, rumor.Nodes).Except(informedNodes).Except(rumor.Down).Take(1)];
        _missed = missed.Length == 0 ? null : missed[0];
        _nodes = ChooseShownNodes(rumor.Nodes, informedNodes, missed);
        _trace = new TraceBuilder([.. _nodes.Select(node => new Lane($"N{node + 1}", "node"))]);
    }

    public static Trace Build(
        Rumor rumor, ImmutableArray<ImmutableArray<Learning>> rounds, int deadline, bool holds)
    {
        var run = new GossipTrace(rumor, rounds);
        var text = "N1 hears the rumor first.";
        if (rumor.Nodes > MaxNodes)
        {
            text += $" {MaxNodes} of the {rumor.Nodes} nodes are shown.";
        }

        run._trace.Add(SourceLane, TraceEventKind.Local, text, new StateChange("knows", "yes"));
        run.Spread();
        if (!holds)
        {
            run.AddMissedDeadline(deadline);
        }

        return run._trace.Build();
    }

    private static int[] ChooseShownNodes(int nodeCount, int[] informedNodes, int[] missed)
    {
        if (nodeCount <= MaxNodes)
        {
            return [.. Enumerable.Range(0, nodeCount)];
        }

        var firstInformed = informedNodes.Take(MaxNodes - missed.Length);
        return [.. firstInformed.Concat(missed).Order()];
    }

    private void Spread()
    {
        var known = 1;
        foreach (var (round, learnt) in _rounds.Index())
        {
            _trace.AtMicroseconds = (round + 1) * 1_000_000L;
            foreach (var learning in learnt.Where(AreBothNodesShown))
            {
                AddContact(learning);
            }

            var callers = _rumor.Pulls ? _rumor.LiveNodes : known;
            var contacts = callers * _rumor.Targets;
            known += learnt.Length;
            var isEarly = round < RoundsShown - 1;
            var isLast = round == _rounds.Length - 1;
            if (isEarly || isLast)
            {
                _trace.Add(
                    SourceLane, TraceEventKind.Local,
                    $"After round {round + 1}, {known} of {_rumor.LiveNodes} nodes know; "
                    + $"{contacts - learnt.Length} of {ProseNumber.Count(contacts, "contact")} had no effect.");
            }
        }
    }

    private bool AreBothNodesShown(Learning learning) => _nodes.Contains(learning.From) && _nodes.Contains(learning.To);

    private void AddMissedDeadline(int deadline)
    {
        if (_missed is { } missed)
        {
            var known = 1 + _rounds.Sum(round => round.Length);
            _trace.Add(
                Array.IndexOf(_nodes, missed), TraceEventKind.Violation,
                $"Time is up after {ProseNumber.Count(deadline, "round")}: {known} of {_rumor.LiveNodes} nodes know, "
                + $"and N{missed + 1} doesn't.");
        }
        else
        {
            // This run reached every node, but the promise is about 99% of runs (GossipScenario.TargetProbability).
            _trace.Add(
                SourceLane, TraceEventKind.Violation,
                $"This time, {ProseNumber.Count(deadline, "round")} will do, but not in 99% of runs.");
        }
    }

    private void AddContact(Learning learning)
    {
        var from = Array.IndexOf(_nodes, learning.From);
        var to = Array.IndexOf(_nodes, learning.To);
        var sent = _trace.Add(
            from, TraceEventKind.Send,
            learning.IsPull
                ? $"N{learning.To + 1} asks N{learning.From + 1}, which tells it."
                : $"N{learning.From + 1} tells N{learning.To + 1}.");
        _trace.Receive(to, sent, $"N{learning.To + 1} learns the rumor.", new StateChange("knows", "yes"));
    }
}
