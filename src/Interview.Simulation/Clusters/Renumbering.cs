namespace Interview.Simulation.Clusters;

/// <summary>A permutation of a cluster's process indexes.</summary>
internal sealed class Renumbering
{
    private readonly int[] _newIndexes;
    private readonly int[] _oldIndexes;

    private Renumbering(int[] numbers)
    {
        _newIndexes = numbers;
        _oldIndexes = [.. Enumerable.Range(0, numbers.Length).OrderBy(process => numbers[process])];
    }

    /// <summary>The new index of each process.</summary>
    public ReadOnlySpan<int> Numbers => _newIndexes;

    /// <summary>Whether this only swaps two adjacent processes. Such swaps generate all permutations.</summary>
    /// <remarks>Only such a swap moves the processes by a total distance of 2.</remarks>
    public bool IsSwap => _newIndexes.Index().Sum(item => Math.Abs(item.Item - item.Index)) == 2;

    /// <summary>Returns all permutations of a range of processes, starting with the identity.</summary>
    public static Renumbering[] All(int processes, int first, int count)
    {
        int[] identity = [.. Enumerable.Range(0, processes)];
        var end = first + count;
        var orders = Permutations(identity[first..end]);
        return [.. orders.Select(order => new Renumbering([.. identity[..first], .. order, .. identity[end..]]))];
    }

    /// <summary>Returns the original index of the process with a given new index.</summary>
    public int GetOld(int number) => _oldIndexes[number];

    public ClientHistory GetHistory(ClientHistory history) => new([.. Permute(history.Clients).Select(PermuteSeen)]);

    public Surroundings GetSurroundings(Surroundings surroundings) => surroundings with
    {
        Timers =
        [
            .. surroundings.Timers.Select(timer => timer with { Process = _newIndexes[timer.Process] })
                .OrderBy(timer => timer.Process),
        ],
        Cuts = Permute(surroundings.Cuts),
        ClockJumps = surroundings.ClockJumps.Count == 0 ? [] : Permute(surroundings.ClockJumps),
        Down = Permute(surroundings.Down),
        Paused = Permute(surroundings.Paused),
    };

    private static IEnumerable<int[]> Permutations(int[] numbers)
    {
        if (numbers.Length == 0)
        {
            yield return [];
            yield break;
        }

        foreach (var head in numbers)
        {
            int[] others = [.. numbers.Except([head])];
            foreach (var tail in Permutations(others))
            {
                yield return [head, .. tail];
            }
        }
    }

    private Sequence<ClientOperation> PermuteSeen(Sequence<ClientOperation> operations) =>
        [.. operations.Select(operation => operation with { Seen = Permute(operation.Seen) })];

    private Cuts Permute(Cuts cuts) =>
        cuts.IsNone ? cuts : Cuts.Where(_newIndexes.Length, (from, to) => cuts.IsCut(GetOld(from), GetOld(to)));

    private Sequence<T> Permute<T>(Sequence<T> byProcess) => [.. _oldIndexes.Select(process => byProcess[process])];

    private ulong Permute(ulong bits)
    {
        var moved = 0UL;
        for (var process = 0; process < _newIndexes.Length; process++)
        {
            var bit = (bits >> process) & 1;
            moved |= bit << _newIndexes[process];
        }

        return moved;
    }
}
