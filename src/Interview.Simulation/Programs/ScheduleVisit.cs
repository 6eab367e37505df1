using System.Collections.Immutable;
using System.Numerics;

namespace Interview.Simulation.Programs;

/// <summary>Visits every state of a program once, depth first.</summary>
/// <remarks>
/// The graph is acyclic: each turn advances a thread, and a compare-and-set retries only if another thread advanced.
/// The step count therefore bounds the recursion depth.
/// </remarks>
internal sealed class ScheduleVisit(ProgramSystem system, int maxStates, CancellationToken cancel)
{
    /// <summary>Returned in place of a node's index once the visit is over its limit or canceled.</summary>
    private const int Stopped = -1;

    private readonly Dictionary<ProgramState, int> _known = [];
    private readonly ImmutableArray<ScheduleNode>.Builder _nodes = ImmutableArray.CreateBuilder<ScheduleNode>();

    /// <summary>The number of fully explored states.</summary>
    public int Visited => _nodes.Count;

    /// <summary>
    /// Returns the states in post-order, with the initial state last, or null if the visit ends early.
    /// </summary>
    public ImmutableArray<ScheduleNode>? Nodes()
    {
        var root = Visit(system.Initial);
        return root == Stopped ? null : _nodes.ToImmutable();
    }

    private int Visit(ProgramState state)
    {
        if (_known.TryGetValue(state, out var known))
        {
            return known;
        }

        var turns = new List<Turn>();
        system.Enabled(state, turns);
        var next = ImmutableArray.CreateBuilder<(Turn Turn, int Node)>(turns.Count);
        foreach (var turn in turns)
        {
            system.TryApply(state, turn, out var after);
            var node = Visit(after);
            if (node == Stopped)
            {
                return Stopped;
            }

            next.Add((turn, node));
        }

        if (_nodes.Count == maxStates || cancel.IsCancellationRequested)
        {
            return Stopped;
        }

        var index = _nodes.Count;
        _nodes.Add(CreateNode(state, next.MoveToImmutable()));
        _known.Add(state, index);
        return index;
    }

    private ScheduleNode CreateNode(ProgramState state, ImmutableArray<(Turn Turn, int Node)> next)
    {
        if (next.IsEmpty)
        {
            return new ScheduleNode(state, next, Total: 1, Right: system.IsBroken(state) ? 0 : 1);
        }

        var total = BigInteger.Zero;
        var right = BigInteger.Zero;
        foreach (var (_, node) in next)
        {
            total += _nodes[node].Total;
            right += _nodes[node].Right;
        }

        return new ScheduleNode(state, next, total, right);
    }
}
