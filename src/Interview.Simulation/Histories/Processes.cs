namespace Interview.Simulation.Histories;

/// <summary>Splits a history into processes whose operations don't overlap.</summary>
/// <remarks>A client with concurrent operations counts as several processes.</remarks>
internal sealed class Processes
{
    /// <summary>The index that means no operation.</summary>
    public const int None = -1;

    private readonly List<List<int>> _all = [];
    private readonly int[] _processOf;
    private readonly int[] _following;
    private readonly int[][] _earlier;

    private Processes(int operations)
    {
        _processOf = new int[operations];
        _following = new int[operations];
        _earlier = new int[operations][];
    }

    /// <summary>The operations of each process, in its order.</summary>
    public IReadOnlyList<List<int>> All => _all;

    /// <summary>Finds the processes; operations are named by their index.</summary>
    public static Processes Of<TOperation, TResult>(Operation<TOperation, TResult>[] operations)
    {
        var processes = new Processes(operations.Length);
        var operationsByClient = Enumerable.Range(0, operations.Length)
            .OrderBy(index => operations[index].Call)
            .GroupBy(index => operations[index].Client, StringComparer.Ordinal);
        foreach (var client in operationsByClient)
        {
            var clientProcesses = new List<List<int>>();
            foreach (var index in client)
            {
                processes.Add(index, clientProcesses, EndsBeforeThisStarts);

                bool EndsBeforeThisStarts(int other) => operations[other].Return < operations[index].Call;
            }
        }

        return processes;
    }

    /// <summary>The process that does an operation.</summary>
    public int ProcessOf(int operation) => _processOf[operation];

    /// <summary>Returns the same process's next operation, or None.</summary>
    public int Following(int operation) => _following[operation];

    /// <summary>Returns an operation's direct predecessors in its client's other processes.</summary>
    public int[] Earlier(int operation) => _earlier[operation];

    /// <summary>Gives an operation to the first process of its client that is free by then.</summary>
    private void Add(int operation, List<List<int>> clientProcesses, Predicate<int> isEarlier)
    {
        var process = clientProcesses.Find(item => isEarlier(item[^1]));
        _earlier[operation] =
        [
            .. clientProcesses.Where(other => other != process)
                .Select(other => FindPredecessor(other, isEarlier))
                .Where(earlier => earlier != None),
        ];
        _following[operation] = None;
        if (process is null)
        {
            process = [];
            clientProcesses.Add(process);
            _processOf[operation] = _all.Count;
            _all.Add(process);
        }
        else
        {
            _processOf[operation] = _processOf[process[^1]];
            _following[process[^1]] = operation;
        }

        process.Add(operation);
    }

    /// <summary>Returns a process's last operation if it is earlier; otherwise the one before that, or None.</summary>
    private static int FindPredecessor(List<int> process, Predicate<int> isEarlier)
    {
        if (isEarlier(process[^1]))
        {
            return process[^1];
        }

        // Operations are added in call order, and the second-last one ended before the last one was called.
        return process.Count > 1 ? process[^2] : None;
    }
}
