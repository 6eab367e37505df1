using System.Collections.Immutable;

namespace Interview.Simulation.Programs;

/// <content>Single runs: one that a learner gives, each one, and one with a given ending.</content>
public sealed partial class ScheduleSpace
{
    /// <summary>Replays a schedule, counting the passing and failing continuations after each turn.</summary>
    /// <param name="turns">The schedule. Each turn must be enabled when it is reached.</param>
    /// <exception cref="ArgumentException">A turn is not possible; the message says which.</exception>
    public ImmutableArray<JudgedTurn> Judge(ImmutableArray<Turn> turns)
    {
        var judged = ImmutableArray.CreateBuilder<JudgedTurn>(turns.Length);
        var node = Root;
        for (var i = 0; i < turns.Length; i++)
        {
            var edge = node.Next.FirstOrDefault(item => item.Turn == turns[i], (Turn: new Turn(-1), Node: -1));
            if (edge.Node < 0)
            {
                throw new ArgumentException(
                    $"Turn {i + 1} is not possible: the thread has finished or is blocked.", nameof(turns));
            }

            var happenings = System.Happenings(node.State, turns[i]);
            node = _nodes[edge.Node];
            judged.Add(new JudgedTurn(turns[i], happenings, node.State, node.Right, node.Total - node.Right));
        }

        return judged.MoveToImmutable();
    }

    /// <summary>Lazily lists every run, in lexicographic order.</summary>
    internal IEnumerable<Sequence<int>> ListRuns() => ListRuns(Root, []);

    /// <summary>Finds a run to one of the given final states, in which the threads take turns where they can.</summary>
    public Sequence<int> FindRun(IReadOnlySet<ProgramState> endings)
    {
        var canReach = new bool[_nodes.Length];
        foreach (var (index, node) in _nodes.Index())
        {
            canReach[index] = node.IsLast ? endings.Contains(node.State) : node.Next.Any(edge => canReach[edge.Node]);
        }

        Sequence<int> threads = [];
        for (var node = Root; !node.IsLast;)
        {
            var previous = threads.LastOrDefault(-1);
            var candidates = node.Next.Where(edge => canReach[edge.Node]).ToList();
            var (turn, next) = candidates.FirstOrDefault(edge => edge.Turn.Thread > previous, candidates[0]);
            threads = threads.Add(turn.Thread);
            node = _nodes[next];
        }

        return threads;
    }

    private IEnumerable<Sequence<int>> ListRuns(ScheduleNode node, Sequence<int> prefix)
    {
        if (node.IsLast)
        {
            return [prefix];
        }

        return node.Next.SelectMany(edge => ListRuns(_nodes[edge.Node], prefix.Add(edge.Turn.Thread)));
    }
}
