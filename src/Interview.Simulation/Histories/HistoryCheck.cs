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
    private const long FirstTurn = 1_000;

    /// <summary>The minimum history size for checking objects in parallel.</summary>
    private const int ManyOperations = 1_000;

    /// <summary>The per-object history size at which full shrinking becomes the last resort.</summary>
    private const int LongHistory = 128;

    /// <summary>Checks objects in rounds, so that an expensive object can't hide another's violation.</summary>
    public ConsistencyResult Run(Func<TOperation, string> objectOf, StateBudget budget, StateBudget budgetOfCore)
    {
        var parts = Parts(objectOf).ToArray();
        var orders = new SortedDictionary<int, int[]>();
        var most = parts.Length == 1 ? long.MaxValue : FirstTurn + (2L * history.Count / Math.Max(parts.Length, 1));
        while (orders.Count < parts.Length)
        {
            if (budget.IsSpent)
            {
                return ConsistencyResult.Unknown(budget.Used);
            }

            int[] open = [.. Enumerable.Range(0, parts.Length).Where(part => !orders.ContainsKey(part))];
            foreach (var (index, found) in open.Zip(Search([.. open.Select(one => parts[one])], budget, most)))
            {
                if (found.Outcome == Outcome.Illegal)
                {
                    return Illegal(parts[index], found, budget.Used, budgetOfCore);
                }

                if (found.Outcome == Outcome.Legal)
                {
                    orders.Add(index, [.. found.Order.Select(one => parts[index][one])]);
                }
            }

            most = unchecked(most * 10);
        }

        return new ConsistencyResult(Outcome.Legal, Merge([.. orders.Values]), [], null, null, budget.Used);
    }

    /// <summary>Searches for each object's order, in parallel for large histories.</summary>
    private IEnumerable<SearchResult> Search(int[][] parts, StateBudget budget, long most)
    {
        if (parts.Length == 1 || history.Count < ManyOperations)
        {
            return parts.Select(part => rule.Find(model, Of(part), budget.Part(most)));
        }

        var searches = Array.ConvertAll(parts, part => new SearchAhead(
            own => rule.Find(model, Of(part), own), budget.Beside(most)));
        Processors.Share(searches.Length, one => searches[one].Run());
        return searches.Select(one => one.Charge(budget));
    }

    /// <summary>
    /// Groups operations by object, in order of first appearance, and sorts each group by invocation.
    /// </summary>
    private IEnumerable<int[]> Parts(Func<TOperation, string> objectOf) => history.Index()
        .Where(one => one.Item.End != OperationEnd.Failed)
        .GroupBy(one => objectOf(one.Item.Input), StringComparer.Ordinal)
        .Select(part => part.OrderBy(one => one.Item.Call).Select(one => one.Index).ToArray());

    private Operation<TOperation, TResult>[] Of(int[] part) => [.. part.Select(one => history[one])];

    private ConsistencyResult Illegal(int[] part, SearchResult found, long states, StateBudget budgetOfCore)
    {
        // The caller may change its list before it asks for the core.
        var operations = Of(part);
        return new ConsistencyResult(
            Outcome.Illegal,
            [],
            [.. found.Order.Select(one => part[one])],
            found.Blocking is { } blocking ? part[blocking] : null,
            Core: null,
            states).With(() => Core(part, operations, found.Blocking, budgetOfCore));
    }

    private IllegalCore Core(
        int[] part, Operation<TOperation, TResult>[] operations, int? blocking, StateBudget budget)
    {
        var near = operations.Length >= LongHistory && rule is RealTimeOrder && blocking is { } stuck
            ? (model as IKnowsContradictions<TOperation, TResult>)?.CoreNear(operations, stuck, budget)
            : null;
        var core = near ?? new CoreSearch<TState, TOperation, TResult>(model, operations, rule, budget).Find();
        return core with
        {
            Operations = [.. core.Operations.Select(one => part[one])],
            Context = [.. core.Context.Select(one => part[one])],
        };
    }

    /// <summary>Merges the per-object orders into one total order.</summary>
    /// <remarks>
    /// Each operation is linearized at the latest invocation time so far in its object's order, which is no later than
    /// its return. This preserves the order of non-overlapping operations.
    /// </remarks>
    private ImmutableArray<int> Merge(List<int[]> orders)
    {
        var moments = new List<(long Moment, int Operation)>();
        foreach (var order in orders)
        {
            var moment = long.MinValue;
            foreach (var one in order)
            {
                moment = Math.Max(moment, history[one].Call);
                moments.Add((moment, one));
            }
        }

        return orders.Count == 1
            ? [.. orders[0]]
            : [.. moments.OrderBy(one => one.Moment).Select(one => one.Operation)];
    }
}
