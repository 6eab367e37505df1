namespace Interview.Simulation.Histories;

/// <summary>Each process's next operation, in invocation order.</summary>
/// <remarks>A doubly linked list. A placed operation is unlinked, and relinked on backtracking.</remarks>
internal sealed class NextOperations
{
    private readonly Processes _processes;
    private readonly long[] _calls;

    // The last index is the list's head.
    private readonly int[] _next;
    private readonly int[] _previous;

    /// <summary>Initializes the list with the first operation of each process.</summary>
    /// <param name="calls">When each operation was called.</param>
    public NextOperations(Processes processes, long[] calls)
    {
        _processes = processes;
        _calls = calls;
        _next = new int[calls.Length + 1];
        _previous = new int[calls.Length + 1];
        _next[Head] = Head;
        _previous[Head] = Head;
        foreach (var first in processes.All.Select(process => process[0]).Order(Comparer<int>.Create(Compare)))
        {
            Insert(first, _previous[Head]);
        }
    }

    /// <summary>The first operation, or None.</summary>
    public int First => OperationOrNone(_next[Head]);

    private int Head => _calls.Length;

    /// <summary>
    /// Returns an operation's successor in the list, even if the operation was just unlinked, or None.
    /// </summary>
    public int After(int operation) => OperationOrNone(_next[operation]);

    /// <summary>Replaces an operation with its process's next operation.</summary>
    public void Do(int operation)
    {
        var following = _processes.Following(operation);
        if (following != Processes.None)
        {
            var node = operation;
            while (_next[node] != Head && Compare(_next[node], following) < 0)
            {
                node = _next[node];
            }

            Insert(following, node);
        }

        // Unlink last, so that this node's next pointer stays valid.
        Unlink(operation);
    }

    /// <summary>Restores the most recently placed operation.</summary>
    public void Undo(int operation)
    {
        Link(operation);
        var following = _processes.Following(operation);
        if (following != Processes.None)
        {
            Unlink(following);
        }
    }

    private int OperationOrNone(int node) => node == Head ? Processes.None : node;

    private int Compare(int left, int right) => (_calls[left], left).CompareTo((_calls[right], right));

    private void Insert(int operation, int after)
    {
        _previous[operation] = after;
        _next[operation] = _next[after];
        Link(operation);
    }

    private void Link(int operation)
    {
        _next[_previous[operation]] = operation;
        _previous[_next[operation]] = operation;
    }

    private void Unlink(int operation)
    {
        _next[_previous[operation]] = _next[operation];
        _previous[_next[operation]] = _previous[operation];
    }
}
