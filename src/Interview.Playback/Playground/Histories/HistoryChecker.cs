using System.Collections.Immutable;
using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;

namespace Interview.Playback.Playground.Histories;

/// <summary>
/// Runs the consistency checks on one history. If time runs out, results stay unknown or unexplained.
/// </summary>
internal sealed class HistoryChecker<TState>(
    ISequentialModel<TState, Request, string> model, HistoryFile file, CancellationToken cancel)
    where TState : IEquatable<TState>
{
    /// <summary>Shrinking a history to its contradiction takes at least quadratic time.</summary>
    private const int MaxOperationsToShrink = 500;
    private const int MaxRecentOperations = MaxOperationsToShrink / 5;

    /// <summary>A register with few values is shrunk using a state table, which is fast.</summary>
    private const int MaxTableValues = 16;

    private const int StatesPerOperation = 200;

    private static readonly ConsistencyResult Unknown = new(Outcome.Unknown, [], [], null, null, 0);

    private readonly ImmutableArray<Operation<Request, string>> _history = file.Operations;

    /// <summary>The verdict for the whole history, without a core.</summary>
    public ConsistencyResult CheckLinearizable() =>
        Check([.. Enumerable.Range(0, _history.Length)], isExplained: false);

    /// <summary>The verdict on each object, with its core.</summary>
    public ImmutableArray<ObjectVerdict> CheckObjects(ConsistencyResult whole)
    {
        var objects = Enumerable.Range(0, _history.Length).ToLookup(GetKey, StringComparer.Ordinal);
        var faultyKey = whole.BlockingOperation is { } blocking ? GetKey(blocking) : null;
        var faultyResult = faultyKey is null ? null : Explain([.. objects[faultyKey]], whole);
        var wholeCoversEachObject =
            whole.Outcome == Outcome.Legal || (objects.Count == 1 && whole.Outcome == Outcome.Unknown);
        return [.. objects.Select(operations => new ObjectVerdict(operations.Key, CheckObject(operations)))];

        ConsistencyResult CheckObject(IGrouping<string, int> operations)
        {
            if (operations.Key == faultyKey)
            {
                return faultyResult!;
            }

            if (wholeCoversEachObject)
            {
                return whole;
            }

            return Explain([.. operations], Check([.. operations], isExplained: false));
        }
    }

    /// <summary>Every linearizable history is sequentially consistent, so only the others need a search.</summary>
    public ConsistencyResult CheckSequential(ConsistencyResult whole)
    {
        if (whole.Outcome == Outcome.Legal)
        {
            return whole;
        }

        var isShort = _history.Length <= MaxOperationsToShrink;

        // Each state holds all objects, so a long history with more objects gets fewer states.
        var objects = _history.DistinctBy(operation => operation.Input.Key, StringComparer.Ordinal).Count();
        var states = isShort ? TryLimits.MaxStates : TryLimits.MaxStates / Math.Max(10, objects);
        return RunUntilCanceled(
            () => Consistency.Sequential(new ObjectsModel<TState>(model), _history, states, cancel), isShort);
    }

    private static ConsistencyResult RunUntilCanceled(Func<ConsistencyResult> check, bool isExplained)
    {
        var result = Unknown;
        try
        {
            result = check();
            return result with { Core = isExplained ? result.Core : null };
        }
        catch (OperationCanceledException)
        {
            return result with { Core = null };
        }
    }

    private string GetKey(int operation) => _history[operation].Input.Key;

    /// <summary>Checks some operations, and names them by their index in the whole history.</summary>
    private ConsistencyResult Check(int[] part, bool isExplained)
    {
        var states = TryLimits.MaxStates + (StatesPerOperation * part.Length);
        var operations = Array.ConvertAll(part, item => _history[item]);
        var result = RunUntilCanceled(
            () => Consistency.Linearizable(model, operations, request => request.Key, states, cancel), isExplained);
        return result with
        {
            Order = ToHistoryIndexes(result.Order),
            LongestPrefix = ToHistoryIndexes(result.LongestPrefix),
            BlockingOperation = result.BlockingOperation is { } blocking ? part[blocking] : null,
            Core = result.Core is { } core
                ? core with { Operations = ToHistoryIndexes(core.Operations), Context = ToHistoryIndexes(core.Context) }
                : null,
        };

        ImmutableArray<int> ToHistoryIndexes(ImmutableArray<int> operations) =>
            [.. operations.Select(item => part[item])];
    }

    private ConsistencyResult Explain(int[] objectOperations, ConsistencyResult verdict)
    {
        if (verdict.Outcome != Outcome.Illegal)
        {
            return verdict;
        }

        var suspects = ListSuspects(objectOperations, verdict.BlockingOperation);
        return suspects.Length == 0 ? verdict : verdict with { Core = Check(suspects, isExplained: true).Core };
    }

    /// <summary>The operations to shrink to a contradiction. None if that would take too long.</summary>
    private int[] ListSuspects(int[] objectOperations, int? blockingOperation)
    {
        if (objectOperations.Length <= MaxOperationsToShrink)
        {
            return objectOperations;
        }

        if (file.Kind != ObjectKind.Register)
        {
            return [];
        }

        var values = objectOperations.DistinctBy(item => _history[item].Input.Value, StringComparer.Ordinal).Count();
        if (values <= MaxTableValues)
        {
            return objectOperations;
        }

        return blockingOperation is { } blocking ? ListNearby(blocking, objectOperations) : [];
    }

    /// <summary>
    /// A register's operations near the given one, plus all writes of the values they see. None if there are many such
    /// writes.
    /// </summary>
    /// <remarks>
    /// A legal history stays legal after removing a read, or a write whose value is never observed. A contradiction in
    /// this subset is therefore one in the whole history. A failed CAS can observe any value but one, so it's omitted.
    /// </remarks>
    private int[] ListNearby(int blocking, int[] objectOperations)
    {
        var usable = objectOperations
            .Where(item => _history[item] is not { Input.Verb: Verb.CompareAndSet, Result: "no" })
            .ToArray();
        var writesByValue = usable.Where(item => _history[item].Input.Verb != Verb.Read)
            .ToLookup(item => _history[item].Input.Value, StringComparer.Ordinal);
        var end = _history[blocking].Return ?? long.MaxValue;
        var recent = usable.Where(item => _history[item].Call <= end)
            .OrderBy(item => _history[item].Call)
            .TakeLast(MaxRecentOperations);
        var nearby = recent.Append(blocking).Intersect(usable).ToHashSet();
        var unvisited = new Queue<int>(nearby);
        while (nearby.Count <= MaxOperationsToShrink && unvisited.TryDequeue(out var next))
        {
            var operation = _history[next];
            var observed = operation.Input.Verb switch
            {
                Verb.Read => operation.Result,
                Verb.Write => null,
                _ => operation.Input.Expected,
            };
            if (observed is null)
            {
                continue;
            }

            foreach (var source in writesByValue[observed])
            {
                if (nearby.Add(source))
                {
                    unvisited.Enqueue(source);
                }
            }
        }

        return nearby.Count <= MaxOperationsToShrink ? [.. nearby.Order()] : [];
    }
}
