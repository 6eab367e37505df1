using System.Collections.Immutable;

namespace Interview.Simulation.Histories.Cores;

/// <summary>Shrinks an illegal history to the operations that contradict each other.</summary>
/// <remarks>
/// Dropping an operation's constraints only allows more orders, so any subset of a legal set is legal, and one pass
/// finds a minimal core. In a short history, each dropped operation can occur once. That is too slow for long
/// histories, where an inconclusive search drops nothing, so dropped operations can occur any number of times. This
/// allows even more orders, so it stays sound, and the search doesn't have to branch on them.
/// </remarks>
internal sealed class CoreSearch<TState, TOperation, TResult>(
    ISequentialModel<TState, TOperation, TResult> model,
    Operation<TOperation, TResult>[] operations,
    IOrderRule rule,
    StateBudget budget)
    where TState : IEquatable<TState>
    where TResult : IEquatable<TResult>
{
    /// <summary>The state limit for checking one candidate subset.</summary>
    private const long MaxStatesPerCheck = 20_000;

    /// <summary>Each operation beyond this count is charged one state per check, to cover setup.</summary>
    private const int FreeOperations = 128;

    /// <summary>The largest history in which each dropped operation is tried once at every position.</summary>
    private const int FewOperations = 16;

    private readonly int[] _all = [.. Enumerable.Range(0, operations.Length)];

    /// <summary>Null for short histories.</summary>
    private readonly TransitionTable<TState, TOperation, TResult>? _table =
        operations.Length > FewOperations ? new TransitionTable<TState, TOperation, TResult>(model, operations) : null;

    /// <summary>Finds the core, as indexes into the searched operations.</summary>
    public IllegalCore Find()
    {
        var core = _table is { IsComplete: true } ? FindSmallest() : Shrink(_all);
        var context = FindContext(core, _all.Except(core));
        var isMinimal = IsMinimal(core, context);
        foreach (var index in context.ToArray())
        {
            var others = context.Where(other => other != index).ToArray();
            if (isMinimal && IsMinimal(core, others))
            {
                context = others;
            }
        }

        return new IllegalCore([.. core], [.. context], isMinimal);
    }

    /// <summary>Returns the smallest of the cores that different removal orders produce.</summary>
    private int[] FindSmallest()
    {
        int[][] orders =
        [
            _all,
            [.. _all.OrderBy(GetEnd)],
            [.. _all.OrderBy(GetDuration)],
        ];
        var smallest = orders.Select(Shrink).MinBy(core => core.Length)!;
        return [.. smallest.Order()];
    }

    private long GetEnd(int index) => operations[index].Return ?? long.MaxValue;

    private double GetDuration(int index) => GetEnd(index) - (double)operations[index].Call;

    private int[] Shrink(int[] kept) => Shrinking.Shrink(
        kept, fewer => budget.IsSpent ? Outcome.Unknown : OutcomeOf(fewer, _all.Except(fewer)));

    /// <summary>Whether removing any one operation makes the core legal, given the context.</summary>
    private bool IsMinimal(int[] core, int[] context) => Array.TrueForAll(core, index =>
        OutcomeOf([.. core.Where(other => other != index)], [.. context, index]) == Outcome.Legal);

    private Outcome OutcomeOf(int[] kept, IEnumerable<int> others)
    {
        budget.TryTake(Math.Max(0, operations.Length - FreeOperations));
        var checkBudget = budget.CreateChild(MaxStatesPerCheck);
        if (_table is { IsComplete: true } table)
        {
            Operation<int, bool>[] indexed = [.. kept.Select(ToIndexed)];
            return rule.Find<UInt128, int, bool>(table.With(others), indexed, checkBudget).Outcome;
        }

        Operation<TOperation, TResult>[] keptWithContext =
        [
            .. kept.Select(index => operations[index]),
            .. FindContext(kept, others).Select(index => operations[index].AsUnrecorded(index)),
        ];
        return rule.Find(model, keptWithContext, checkBudget).Outcome;
    }

    /// <summary>Converts an operation to the indexed form that <see cref="PossibleStates"/> uses.</summary>
    private Operation<int, bool> ToIndexed(int index)
    {
        var recorded = operations[index];
        return new(recorded.Client, recorded.Call, recorded.Return, index, recorded.End, result: true);
    }

    /// <summary>The operations that may be needed to explain the kept ones, directly or through each other.</summary>
    private int[] FindContext(int[] kept, IEnumerable<int> others)
    {
        var candidates = others.ToList();
        var toExplain = new Queue<Operation<TOperation, TResult>>(kept.Select(index => operations[index]));
        var explaining = ImmutableSortedSet.CreateBuilder<int>();
        while (toExplain.TryDequeue(out var explained))
        {
            foreach (var other in candidates.FindAll(other => model.Explains(operations[other].Input, explained)))
            {
                candidates.Remove(other);
                explaining.Add(other);
                toExplain.Enqueue(operations[other].AsUnrecorded(other));
            }
        }

        return [.. explaining];
    }
}
