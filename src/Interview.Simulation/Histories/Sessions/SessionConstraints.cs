using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace Interview.Simulation.Histories.Sessions;

/// <summary>The constraints that session guarantees impose on the order of writes.</summary>
/// <param name="operations">Reads and writes.</param>
/// <param name="sources">
/// The index of the write that each operation performs or reads, or -1 for a read of the initial value.
/// </param>
internal sealed class SessionConstraints(Operation<Request, string>[] operations, int[] sources)
{
    private const int InitialValue = -1;

    /// <summary>Describes the shortest cycle of constraints, or returns empty if there is none.</summary>
    public ImmutableArray<string> FindCycle(SessionGuarantee guarantee)
    {
        Demand[] demands = [.. GetDemands(guarantee)];
        var demandsByFirstWrite = demands.ToLookup(demand => demand.Before);
        var shortest = ImmutableArray<Demand>.Empty;
        foreach (var demand in demands)
        {
            // No write can precede the initial value, so such a constraint is a contradiction by itself.
            var cycle = demand.After == InitialValue ? [demand] : ShortestCycleFrom(demand, demandsByFirstWrite);
            if (shortest.IsEmpty || (cycle.Length > 0 && cycle.Length < shortest.Length))
            {
                shortest = cycle;
            }
        }

        return [.. shortest.Select(Explain)];
    }

    private IEnumerable<Demand> GetDemands(SessionGuarantee guarantee)
    {
        var earlierIsWrite = guarantee is SessionGuarantee.ReadYourWrites or SessionGuarantee.MonotonicWrites;
        var laterIsWrite = guarantee is SessionGuarantee.MonotonicWrites or SessionGuarantee.WritesFollowReads;
        return
            from earlier in Enumerable.Range(0, operations.Length)
            from later in Enumerable.Range(0, operations.Length)
            where IsAnswered(earlier, earlierIsWrite) && IsAnswered(later, laterIsWrite)
            let earlierOperation = operations[earlier]
            let laterOperation = operations[later]
            where earlierOperation.Client == laterOperation.Client && earlierOperation.Return < laterOperation.Call
            where laterIsWrite || earlierOperation.Input.Key == laterOperation.Input.Key
            where sources[earlier] != InitialValue && (sources[earlier] != sources[later] || laterIsWrite)
            select new Demand(sources[earlier], sources[later], earlier, later);
    }

    private bool IsAnswered(int operation, bool isWrite)
    {
        var verb = isWrite ? Verb.Write : Verb.Read;
        return operations[operation].End == OperationEnd.Returned && operations[operation].Input.Verb == verb;
    }

    /// <summary>Returns the shortest cycle that starts with a given constraint.</summary>
    private static ImmutableArray<Demand> ShortestCycleFrom(Demand start, ILookup<int, Demand> demandsByFirstWrite)
    {
        var paths = new Queue<ImmutableArray<Demand>>([[start]]);
        var seen = new HashSet<int> { start.After };
        while (paths.TryDequeue(out var path))
        {
            if (path[^1].After == start.Before)
            {
                return path;
            }

            foreach (var next in demandsByFirstWrite[path[^1].After])
            {
                if (seen.Add(next.After))
                {
                    paths.Enqueue(path.Add(next));
                }
            }
        }

        return [];
    }

    private string Explain(Demand demand)
    {
        var earlier = operations[demand.Earlier];
        var later = operations[demand.Later];
        if (demand.After == InitialValue)
        {
            return $"{Describe(earlier)} and later read {later.Input.Key} as it was before any write.";
        }

        return $"{Describe(earlier)} and later {DescribeAction(later)}, so {Quote(demand.Before)} comes before "
            + $"{Quote(demand.After)}.";
    }

    private static string Describe(Operation<Request, string> operation) =>
        $"{operation.Client} {DescribeAction(operation)}";

    private static string DescribeAction(Operation<Request, string> operation) => operation.Input.Verb == Verb.Write
        ? $"wrote {operation.Input.Value} to {operation.Input.Key}"
        : $"read {operation.Result} from {operation.Input.Key}";

    private string Quote(int write) => $"\"{operations[write].Input}\"";

    /// <summary>A constraint that one write precedes another, with the two session operations that imply it.</summary>
    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Demand(int Before, int After, int Earlier, int Later);
}
