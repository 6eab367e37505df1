using System.Collections.Immutable;
using System.Numerics;
using System.Text.Json.Serialization;

namespace Interview.Simulation.Programs;

/// <summary>All possible runs of a program, counted exactly without enumerating them.</summary>
/// <remarks>
/// Runs that reach the same state have the same continuations, so each state is visited once and stores its path
/// counts. The 369,600 schedules of four three-step threads need only a few hundred states.
/// </remarks>
public sealed partial class ScheduleSpace
{
    private readonly ImmutableArray<ScheduleNode> _nodes;
    private readonly ImmutableArray<BigInteger> _pathCounts;

    private ScheduleSpace(ProgramSystem system, ImmutableArray<ScheduleNode> nodes)
    {
        System = system;
        _nodes = nodes;
        _pathCounts = CountPaths(nodes);
    }

    /// <summary>The transition system whose runs are counted.</summary>
    public ProgramSystem System { get; }

    /// <summary>The total number of runs.</summary>
    [JsonConverter(typeof(BigIntegerJsonConverter))]
    public BigInteger Total => Root.Total;

    /// <summary>
    /// The number of runs that satisfy the postcondition or, if there is none, in which every thread ends.
    /// </summary>
    [JsonConverter(typeof(BigIntegerJsonConverter))]
    public BigInteger Right => Root.Right;

    /// <summary>The number of runs that violate the postcondition.</summary>
    [JsonConverter(typeof(BigIntegerJsonConverter))]
    public BigInteger Wrong => Root.Total - Root.Right;

    /// <summary>The number of distinct states visited.</summary>
    public int States => _nodes.Length;

    /// <summary>The final states, each with the number of runs that end in it.</summary>
    public IEnumerable<(ProgramState State, BigInteger Runs)> Endings =>
        _nodes.Zip(_pathCounts).Where(pair => pair.First.IsLast).Select(pair => (pair.First.State, pair.Second));

    /// <summary>All states, with the initial one last.</summary>
    internal ImmutableArray<ScheduleNode> Nodes => _nodes;

    /// <summary>Each state with each turn that it allows.</summary>
    internal IEnumerable<(ProgramState State, Turn Turn)> Transitions =>
        _nodes.SelectMany(node => node.Next, (node, next) => (node.State, next.Turn));

    /// <summary>The initial state's node, which is last because the nodes are in post-order.</summary>
    private ScheduleNode Root => _nodes[^1];

    /// <summary>Counts a program's runs, within a state limit.</summary>
    /// <param name="system">The program.</param>
    /// <param name="maxStates">The maximum states to visit; from 1 to 10,000,000.</param>
    /// <param name="cancel">Ends the count early, with the counts unknown.</param>
    /// <returns>The result, which has no counts if the limit was reached or the count was canceled.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The budget is outside its range.</exception>
    public static ScheduleCount Count(
        ProgramSystem system, int maxStates = 200_000, CancellationToken cancel = default)
    {
        var visit = new ScheduleVisit(system, Required.Within(maxStates, 1, 10_000_000), cancel);
        return visit.Nodes() is { } nodes
            ? new ScheduleCount(new ScheduleSpace(system, nodes), nodes.Length)
            : new ScheduleCount(Space: null, visit.Visited);
    }

    /// <summary>Counts the runs of a program with at most 200,000 states.</summary>
    /// <param name="system">The program; it must have at most 200,000 states.</param>
    /// <exception cref="InvalidOperationException">The program has too many states.</exception>
    public static ScheduleSpace Of(ProgramSystem system)
    {
        var count = Count(system);
        return count.Space ?? throw new InvalidOperationException("The program has more than 200,000 states.");
    }

    /// <summary>Counts the runs whose final state matches a predicate.</summary>
    /// <param name="which">Selects the final states to count.</param>
    public BigInteger CountWhere(Func<ProgramState, bool> which)
    {
        var count = BigInteger.Zero;
        for (var i = 0; i < _nodes.Length; i++)
        {
            if (_nodes[i].IsLast && which(_nodes[i].State))
            {
                count += _pathCounts[i];
            }
        }

        return count;
    }

    /// <summary>Counts runs by a value of their final state, in ascending order of value.</summary>
    /// <param name="value">Returns the value for a final state.</param>
    public ImmutableArray<OutcomeCount> Distribution(Func<ProgramState, long> value)
    {
        var counts = new SortedDictionary<long, BigInteger>();
        for (var i = 0; i < _nodes.Length; i++)
        {
            if (_nodes[i].IsLast)
            {
                var key = value(_nodes[i].State);
                counts[key] = counts.GetValueOrDefault(key) + _pathCounts[i];
            }
        }

        return [.. counts.Select(pair => new OutcomeCount(pair.Key, pair.Value))];
    }

    /// <summary>Counts the paths to each state. The nodes are in reverse topological order.</summary>
    private static ImmutableArray<BigInteger> CountPaths(ImmutableArray<ScheduleNode> nodes)
    {
        var counts = new BigInteger[nodes.Length];
        counts[^1] = BigInteger.One;
        for (var i = nodes.Length - 1; i >= 0; i--)
        {
            foreach (var (_, next) in nodes[i].Next)
            {
                counts[next] += counts[i];
            }
        }

        return [.. counts];
    }
}
