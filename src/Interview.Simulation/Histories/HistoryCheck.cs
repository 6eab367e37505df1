using System.Collections.Immutable;
using Interview.Simulation.Histories.Cores;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Histories;

/// <summary>Checks a history's objects in rounds and combines the results.</summary>
internal sealed class HistoryCheck<TState, TOperation, TResult>(
    ISequentialModel<TState, TOperation, TResult> model,
    IReadOnlyList<Operation<TOperation, TResult>> history,
    IOrderRule rule)
    where TState : IEquatable<TState>
    where TResult : IEquatable<TResult>
{
    /// <summary>
    /// Each object's first-round state budget, on top of two per operation. It grows tenfold each round.
    /// </summary>
    private const long InitialBudget = 1_000;

    /// <summary>The minimum history size for checking objects in parallel.</summary>
    private const int MinParallelOperations = 1_000;

    /// <summary>The per-object history size at which full shrinking becomes the last resort.</summary>
    private const int LongHistory = 128;

    /// <summary>Checks objects in rounds, so that an expensive object can't hide another's violation.</summary>
    public ConsistencyResult Run(Func<TOperation, string> objectOf, StateBudget budget, StateBudget budgetOfCore)
    {
        var parts = Parts(objectOf).ToArray();
        var orders = new SortedDictionary<int, int[]>();
        var maxStates = parts.Length == 1
            ? long.MaxValue
            : InitialBudget + (2L * history.Count / Math.Max(parts.Length, 1));
        while (orders.Count < parts.Length)
        {
            if (budget.IsSpent)
            {
                return ConsistencyResult.Unknown(budget.Used);
            }

            int[] undecided = [.. Enumerable.Range(0, parts.Length).Where(part => !orders.ContainsKey(part))];
            var results = Search([.. undecided.Select(part => parts[part])], budget, maxStates);
            foreach (var (index, found) in undecided.Zip(results))
            {
                if (found.Outcome == Outcome.Illegal)
                {
                    return Illegal(parts[index], found, budget.Used, budgetOfCore);
                }

                if (found.Outcome == Outcome.Legal)
                {
                    orders.Add(index, [.. found.Order.Select(operation => parts[index][operation])]);
                }
            }

            maxStates = unchecked(maxStates * 10);
        }

        return new ConsistencyResult(Outcome.Legal, Merge([.. orders.Values]), [], null, null, budget.Used);
    }

    /// <summary>Searches for each object's order, in parallel for large histories.</summary>
    private IEnumerable<OrderSearchResult> Search(int[][] parts, StateBudget budget, long maxStates)
    {
        if (parts.Length == 1 || history.Count < MinParallelOperations)
        {
            return parts.Select(part => rule.Find(model, GetOperations(part), budget.CreateChild(maxStates)));
        }

        var searches = Array.ConvertAll(parts, part => new SpeculativeSearch(
            searchBudget => rule.Find(model, GetOperations(part), searchBudget), budget.CreateIndependent(maxStates)));
        Processors.RunParallel(searches.Length, index => searches[index].Run());
        return searches.Select(search => search.Charge(budget));
    }

    /// <summary>
    /// Groups operations by object, in order of first appearance, and sorts each group by invocation.
    /// </summary>
    private IEnumerable<int[]> Parts(Func<TOperation, string> objectOf) => history.Index()
        .Where(item => item.Item.End != OperationEnd.Failed)
        .GroupBy(item => objectOf(item.Item.Input), StringComparer.Ordinal)
        .Select(part => part.OrderBy(item => item.Item.Call).Select(item => item.Index).ToArray());

    private Operation<TOperation, TResult>[] GetOperations(int[] part) => [.. part.Select(index => history[index])];

    private ConsistencyResult Illegal(int[] part, OrderSearchResult found, long states, StateBudget budgetOfCore)
    {
        // The caller may change its list before it asks for the core.
        var operations = GetOperations(part);
        var result = new ConsistencyResult(
            Outcome.Illegal,
            Order: [],
            LongestPrefix: [.. found.Order.Select(operation => part[operation])],
            BlockingOperation: found.Blocking is { } blocking ? part[blocking] : null,
            Core: null,
            states);
        return result.With(() => Core(part, operations, found.Blocking, budgetOfCore));
    }

    private IllegalCore Core(
        int[] part, Operation<TOperation, TResult>[] operations, int? blocking, StateBudget budget)
    {
        IllegalCore? core = null;
        var isLongRealTimeHistory = operations.Length >= LongHistory && rule is RealTimeOrder;
        if (isLongRealTimeHistory && blocking is not null && model is IKnowsContradictions<TOperation, TResult> finder)
        {
            core = finder.CoreNear(operations, blocking.Value, budget);
        }

        core ??= new CoreSearch<TState, TOperation, TResult>(model, operations, rule, budget).Find();
        return core with
        {
            Operations = [.. core.Operations.Select(operation => part[operation])],
            Context = [.. core.Context.Select(operation => part[operation])],
        };
    }

    /// <summary>Merges the per-object orders into one total order.</summary>
    /// <remarks>
    /// Each operation is linearized at the latest invocation time so far in its object's order, which is no later than
    /// its return. This preserves the order of non-overlapping operations.
    /// </remarks>
    private ImmutableArray<int> Merge(List<int[]> orders)
    {
        if (orders.Count == 1)
        {
            return [.. orders[0]];
        }

        var moments = new List<(long Moment, int Operation)>();
        foreach (var order in orders)
        {
            var moment = long.MinValue;
            foreach (var operation in order)
            {
                moment = Math.Max(moment, history[operation].Call);
                moments.Add((moment, operation));
            }
        }

        return [.. moments.OrderBy(moment => moment.Moment).Select(moment => moment.Operation)];
    }
}
