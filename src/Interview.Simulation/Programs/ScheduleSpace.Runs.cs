using System.Collections.Immutable;
using System.Numerics;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Programs;

/// <content>Single runs: the shortest wrong one, drawn ones, and one that a learner gives.</content>
public sealed partial class ScheduleSpace
{
    /// <summary>
    /// Returns the schedule whose violation becomes unavoidable soonest, or null if all pass. Ties and the remaining
    /// turns favor lower-numbered threads.
    /// </summary>
    public WrongSchedule? ShortestWrong()
    {
        var paths = new Queue<(int Node, ImmutableList<Turn> Turns)>();
        var seen = new HashSet<int>();
        paths.Enqueue((_nodes.Length - 1, []));
        while (paths.TryDequeue(out var path))
        {
            var node = _nodes[path.Node];
            if (node.Right.IsZero)
            {
                return new WrongSchedule([.. path.Turns, .. Complete(node)], path.Turns.Count);
            }

            foreach (var (turn, next) in node.Next)
            {
                if (seen.Add(next))
                {
                    paths.Enqueue((next, path.Turns.Add(turn)));
                }
            }
        }

        return null;
    }

    /// <summary>Returns a uniformly random failing schedule, or any random schedule if none fail.</summary>
    public ImmutableArray<Turn> Draw(Xoshiro256 random)
    {
        var turns = ImmutableArray.CreateBuilder<Turn>();
        var hasFailures = !Wrong.IsZero;
        for (var node = Root; !node.IsLast;)
        {
            var remainingWeight = BigRandom.Below(Weight(node), random);
            var chosen = 0;
            while (remainingWeight >= Weight(_nodes[node.Next[chosen].Node]))
            {
                remainingWeight -= Weight(_nodes[node.Next[chosen].Node]);
                chosen++;
            }

            turns.Add(node.Next[chosen].Turn);
            node = _nodes[node.Next[chosen].Node];
        }

        return turns.ToImmutable();

        BigInteger Weight(ScheduleNode node) => hasFailures ? node.Total - node.Right : node.Total;
    }

    /// <summary>Estimates by sampling the fraction of schedules whose final state matches a predicate.</summary>
    /// <param name="trials">The number of schedules to sample; at least 1.</param>
    /// <param name="which">Selects the final states to count.</param>
    /// <exception cref="InvalidOperationException">The system doesn't count by schedules.</exception>
    public Estimate Sample(int trials, Xoshiro256 random, Func<ProgramState, bool> which)
    {
        if (System.Counting != Counting.Schedules)
        {
            throw new InvalidOperationException("Only schedules are equally likely interleavings of all steps.");
        }

        // A shuffle makes every interleaving equally likely, because one thread's entries are identical.
        int[] turns = [.. System.Program.Threads.SelectMany((thread, i) => Enumerable.Repeat(i, thread.Steps.Length))];
        var isHit = _nodes.Select(node => node.IsLast && which(node.State)).ToArray();
        var hits = 0;
        for (var trial = 0; trial < trials; trial++)
        {
            random.Shuffle<int>(turns);
            if (isHit[FindFinalNode(turns)])
            {
                hits++;
            }
        }

        return new Estimate(hits, trials);
    }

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

    private int FindFinalNode(int[] turns)
    {
        var nodeIndex = _nodes.Length - 1;
        foreach (var turn in turns)
        {
            // Finished threads have no edge, so the edge index can be lower than the thread index.
            var next = _nodes[nodeIndex].Next;
            var edge = Math.Min(turn, next.Length - 1);
            while (next[edge].Turn.Thread > turn)
            {
                edge--;
            }

            nodeIndex = next[edge].Node;
        }

        return nodeIndex;
    }

    private IEnumerable<Turn> Complete(ScheduleNode node)
    {
        while (!node.IsLast)
        {
            yield return node.Next[0].Turn;
            node = _nodes[node.Next[0].Node];
        }
    }
}
