namespace Interview.Simulation.Histories;

/// <summary>A stack of placed operations and their prior states, which also tracks the longest order reached.</summary>
internal sealed class Placements<TState>(int operations)
{
    private readonly int[] _order = new int[operations];
    private readonly TState[] _before = new TState[operations];
    private readonly int[] _longest = new int[operations];
    private int _longestCount;

    /// <summary>The length of the prefix shared with the longest order.</summary>
    private int _shared;

    public int Count { get; private set; }

    /// <summary>The order so far.</summary>
    public int[] Order => _order[..Count];

    /// <summary>The longest order recorded.</summary>
    public int[] Longest => _longest[.._longestCount];

    public void Push(int operation, in TState before)
    {
        _order[Count] = operation;
        _before[Count] = before;
        Count++;
    }

    public int Pop(out TState before)
    {
        Count--;
        _shared = Math.Min(_shared, Count);
        before = _before[Count];
        return _order[Count];
    }

    /// <summary>Records the current order if it is the longest so far, copying only the changed suffix.</summary>
    /// <returns>Whether the order was recorded.</returns>
    public bool TryNoteLongest()
    {
        if (Count <= _longestCount)
        {
            return false;
        }

        _order.AsSpan(_shared, Count - _shared).CopyTo(_longest.AsSpan(_shared));
        _longestCount = Count;
        _shared = Count;
        return true;
    }
}
