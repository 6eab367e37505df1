namespace Interview.Simulation.Histories;

/// <summary>A compact set of the operations linearized so far.</summary>
/// <remarks>
/// An operation is linearized only after all that returned before its call. The set is therefore a prefix of the
/// returns, plus some operations pending at the next return. Bits are reused, so their number depends on concurrency
/// rather than history length.
/// </remarks>
internal sealed class DoneOperations
{
    private const int BitsInWord = 64;

    private readonly int[] _bitOf;
    private readonly int[] _byReturn;

    /// <summary>Each operation's index in return order, or past the end if it never returned.</summary>
    private readonly int[] _returnOf;
    private readonly ulong[] _words;

    /// <summary>Gives each operation its bit.</summary>
    /// <param name="operations">The number of operations.</param>
    /// <param name="events">Their calls and returns in order; an open operation has no return.</param>
    public DoneOperations(int operations, ReadOnlySpan<(int Operation, bool IsReturn)> events)
    {
        _bitOf = new int[operations];
        _byReturn = new int[events.Length - operations];
        _returnOf = new int[operations];
        Array.Fill(_returnOf, _byReturn.Length);
        var free = new Stack<int>();
        var returns = 0;
        var bits = 0;
        foreach (var (operation, isReturn) in events)
        {
            if (isReturn)
            {
                _returnOf[operation] = returns;
                _byReturn[returns] = operation;
                returns++;
                free.Push(_bitOf[operation]);
            }
            else if (free.Count > 0)
            {
                _bitOf[operation] = free.Pop();
            }
            else
            {
                _bitOf[operation] = bits;
                bits++;
            }
        }

        _words = new ulong[1 + ((bits + BitsInWord - 1) / BitsInWord)];
    }

    /// <summary>The canonical encoding: the length of the linearized prefix of returns, then the bits.</summary>
    public ReadOnlySpan<ulong> Words => _words;

    private int PrefixLength
    {
        get => (int)_words[0];
        set => _words[0] = (ulong)value;
    }

    public void Add(int operation)
    {
        Flip(operation);
        while (PrefixLength < _byReturn.Length && Has(_byReturn[PrefixLength]))
        {
            Flip(_byReturn[PrefixLength]);
            PrefixLength++;
        }
    }

    /// <summary>Removes the operation that was added last.</summary>
    public void Remove(int operation)
    {
        while (PrefixLength > _returnOf[operation])
        {
            PrefixLength--;
            Flip(_byReturn[PrefixLength]);
        }

        Flip(operation);
    }

    private bool Has(int operation) => (_words[GetWord(operation)] & GetMask(operation)) != 0;

    private void Flip(int operation) => _words[GetWord(operation)] ^= GetMask(operation);

    private int GetWord(int operation) => 1 + (_bitOf[operation] / BitsInWord);

    private ulong GetMask(int operation) => 1UL << (_bitOf[operation] % BitsInWord);
}
