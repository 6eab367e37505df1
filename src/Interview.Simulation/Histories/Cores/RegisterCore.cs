using static Interview.Simulation.Histories.Cores.RegisterEffects;

namespace Interview.Simulation.Histories.Cores;

/// <summary>Finds a contradiction in a long register history by searching near the failure.</summary>
/// <remarks>
/// If each value is written once and there's no compare-and-set, the operations on two values are always enough
/// (P. Gibbons, E. Korach, "Testing Shared Memories", SIAM J. Comput. 26(4), 1997), so those sets are tried early.
/// <see cref="SharedRegister"/> accounts for the operations that a set omits.
/// </remarks>
internal sealed class RegisterCore
{
    /// <summary>Enough for 64 operations of ten clients.</summary>
    private const long MaxStatesPerCheck = 200_000;

    private readonly SharedRegister _register;
    private readonly Operation<Request, string>[] _operations;
    private readonly int _blocking;
    private readonly StateBudget _budget;

    /// <summary>The operations called before the blocking one returns, except unfinished reads.</summary>
    private readonly int[] _before;

    /// <summary>The possible writes called early enough to affect those operations, latest return first.</summary>
    private readonly int[] _writes;
    private readonly ILookup<string, int> _writesByValue;

    private RegisterCore(string initial, Operation<Request, string>[] operations, int blocking, StateBudget budget)
    {
        _register = new(initial);
        _operations = operations;
        _blocking = blocking;
        _budget = budget;
        _before = IndexesWhere(operation => operation.Call <= operations[blocking].Return
            && (operation.Return is not null || operation.Input.Verb != Verb.Read));
        var horizon = _before.Max(GetEnd);
        _writes =
        [
            .. IndexesWhere(operation => Stores(operation) is not null && operation.Call <= horizon)
                .OrderByDescending(GetEnd),
        ];
        _writesByValue = _writes.ToLookup(write => operations[write].Input.Value, StringComparer.Ordinal);
    }

    /// <summary>The contradiction around the operation that blocked the longest order; null if none is found.</summary>
    public static IllegalCore? FindNear(
        string initial, Operation<Request, string>[] operations, int blocking, StateBudget budget)
    {
        // A shorter order may have passed that operation and failed at one that overlaps it.
        var first = new RegisterCore(initial, operations, blocking, budget);
        var last = first._before.Where(index => operations[index].Return is not null).MaxBy(first.GetEnd);
        var core = first.Find();
        if (core is not null || last == blocking)
        {
            return core;
        }

        return new RegisterCore(initial, operations, last, budget).Find();
    }

    private IllegalCore? Find()
    {
        var suspects = Suspects().TakeWhile(_ => !_budget.IsSpent)
            .FirstOrDefault(candidate => OutcomeOf(candidate, []) == Outcome.Illegal);
        if (suspects is null)
        {
            return null;
        }

        var core = Shrinking.Shrink(suspects, fewer => OutcomeOf(fewer, []));
        var isMinimal = Array.TrueForAll(core, index => OutcomeOf([.. core.Except([index])], []) == Outcome.Legal);

        // An observed value's write is part of the core if its timing matters, as for a stale read. Otherwise, it is
        // only context.
        var timed = new List<int>(core);
        var anyTime = new List<int>();
        foreach (var write in core.Select(index => GetSource(index, core)).OfType<int>().Distinct())
        {
            if (OutcomeOf(core, [.. anyTime, write]) == Outcome.Illegal)
            {
                anyTime.Add(write);
            }
            else
            {
                timed.Add(write);
            }
        }

        return new([.. timed.Order()], [.. anyTime.Order()], isMinimal);
    }

    /// <summary>Yields increasingly large candidate sets from before the blocking operation's return.</summary>
    private IEnumerable<int[]> Suspects()
    {
        var blockingReturn = _operations[_blocking].Return;
        foreach (var count in (int[])[16, 32, 64, 256])
        {
            var start = _operations[_before[Math.Max(0, _before.Length - count)]].Call;
            int[] recent = [.. _before.Where(index => GetEnd(index) >= start).TakeLast(2 * count)];
            var operationsByValue = recent.Reverse()
                .SelectMany(index => GetValues(index).Select(value => (value, index)))
                .ToLookup(access => access.value, access => access.index, StringComparer.Ordinal);
            int[] pending = [.. recent.Where(index => _operations[index].Return >= blockingReturn).OrderBy(GetEnd)];
            foreach (var pair in pending.SelectMany(index => PairsWith(index, recent)))
            {
                yield return pair;
            }

            foreach (var value in pending.SelectMany(GetValues).Distinct(StringComparer.Ordinal))
            {
                foreach (var operationsOnOtherValue in operationsByValue)
                {
                    yield return [.. operationsByValue[value].Union(operationsOnOtherValue).Order()];
                }
            }

            yield return [.. recent.Where(index => _operations[index].Return is not null)];
        }
    }

    /// <summary>Yields an operation alone, then paired with each earlier operation, latest first.</summary>
    private IEnumerable<int[]> PairsWith(int later, int[] recent) => recent.Reverse()
        .Where(earlier => _operations[earlier].Return < _operations[later].Call)
        .Select(earlier => (int[])[earlier, later])
        .Prepend([later]);

    /// <summary>Checks a subset of the operations for linearizability.</summary>
    /// <param name="anyTime">Omitted writes that can take effect outside their recorded intervals.</param>
    private Outcome OutcomeOf(int[] kept, int[] anyTime)
    {
        var accesses = Array.ConvertAll(kept, index =>
        {
            var operation = _operations[index];
            var until = FindHelpedUntil(index, kept, anyTime);
            return new Operation<SharedRegister.Access, bool>(
                operation.Client, operation.Call, operation.Return, new(operation, until), operation.End, result: true);
        });
        return new RealTimeOrder().Find(_register, accesses, _budget.CreateChild(MaxStatesPerCheck)).Outcome;
    }

    /// <summary>Returns the latest time at which an omitted write can supply an operation's value, or null.</summary>
    private long? FindHelpedUntil(int index, int[] kept, int[] anyTime)
    {
        if (Array.Exists(anyTime, write => Stores(_operations[write]) == Needs(_operations[index])))
        {
            return long.MaxValue;
        }

        return FindSupportingWrite(index, kept) is { } supporting ? GetEnd(supporting) : null;
    }

    /// <summary>Returns the last-returning omitted write that could explain an operation's result, or null.</summary>
    private int? FindSupportingWrite(int index, int[] kept)
    {
        var operation = _operations[index];
        var writes = operation.Input.Verb switch
        {
            Verb.Write => [],
            Verb.Read => _writesByValue[operation.Result!],
            _ when operation.Result == "no" =>
                _writes.Where(write => _operations[write].Input.Value != operation.Input.Expected),
            _ => _writesByValue[operation.Input.Expected],
        };
        foreach (var write in writes)
        {
            if (_operations[write].Call <= GetEnd(index) && !kept.Contains(write))
            {
                return write;
            }
        }

        return null;
    }

    /// <summary>The nearest write of the value that an operation saw, unless a kept one writes it.</summary>
    private int? GetSource(int index, int[] kept)
    {
        var value = Needs(_operations[index]);
        if (value is null || kept.Any(item => Stores(_operations[item]) == value))
        {
            return null;
        }

        return FindSupportingWrite(index, kept)
            ?? IndexesWhere(operation => Stores(operation) == value).Cast<int?>().FirstOrDefault();
    }

    private IEnumerable<string> GetValues(int index) => _operations[index] switch
    {
        { Input.Verb: Verb.Read } read => [read.Result!],
        { Input.Verb: Verb.Write } write => [write.Input.Value],
        var swap => [swap.Input.Expected, swap.Input.Value],
    };

    private long GetEnd(int index) => _operations[index].Return ?? long.MaxValue;

    private int[] IndexesWhere(Func<Operation<Request, string>, bool> predicate) =>
        [.. Enumerable.Range(0, _operations.Length).Where(index => predicate(_operations[index]))];
}
