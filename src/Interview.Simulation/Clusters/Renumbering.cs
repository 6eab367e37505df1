namespace Interview.Simulation.Clusters;

/// <summary>A permutation of a cluster's process indexes.</summary>
internal sealed class Renumbering
{
    private readonly int[] _new;
    private readonly int[] _old;

    private Renumbering(int[] numbers)
    {
        _new = numbers;
        _old = [.. Enumerable.Range(0, numbers.Length).OrderBy(process => numbers[process])];
    }

    /// <summary>The new index of each process.</summary>
    public ReadOnlySpan<int> Numbers => _new;

    /// <summary>Whether this only swaps two adjacent processes. Such swaps generate all permutations.</summary>
    public bool IsSwap => _new.Index().Sum(item => Math.Abs(item.Item - item.Index)) == 2;

    /// <summary>Returns all permutations of a range of processes, starting with the identity.</summary>
    public static Renumbering[] All(int processes, int first, int count)
    {
        int[] same = [.. Enumerable.Range(0, processes)];
        return
        [
            .. Permutations(same[first..(first + count)])
                .Select(order => new Renumbering([.. same[..first], .. order, .. same[(first + count)..]])),
        ];
    }

    /// <summary>Returns the original index of the process with a given new index.</summary>
    public int OldOf(int number) => _old[number];

    public ClientHistory HistoryOf(ClientHistory history) => new(
    [
        .. Permute(history.Clients).Select(operations =>
            (Sequence<ClientOperation>)[.. operations.Select(
                operation => operation with { Seen = Permute(operation.Seen) })]),
    ]);

    public Surroundings SurroundingsOf(Surroundings around) => around with
    {
        Timers =
        [
            .. around.Timers.Select(timer => timer with { Process = _new[timer.Process] })
                .OrderBy(timer => timer.Process),
        ],
        Cuts = around.Cuts.IsNone
            ? around.Cuts
            : Cuts.Where(_new.Length, (from, to) => around.Cuts.IsCut(_old[from], _old[to])),
        ClockJumps = around.ClockJumps.Count == 0 ? [] : Permute(around.ClockJumps),
        Down = Permute(around.Down),
        Paused = Permute(around.Paused),
    };

    private static IEnumerable<int[]> Permutations(int[] numbers) => numbers.Length == 0
        ? [[]]
        : numbers.SelectMany(head => Permutations([.. numbers.Except([head])]).Select(tail => (int[])[head, .. tail]));

    private Sequence<T> Permute<T>(Sequence<T> byProcess) => [.. _old.Select(process => byProcess[process])];

    private ulong Permute(ulong bits)
    {
        var moved = 0UL;
        for (var process = 0; process < _new.Length; process++)
        {
            moved |= (bits >> process & 1) << _new[process];
        }

        return moved;
    }
}
