namespace Interview.Simulation.Kernel.Search;

/// <summary>Full copies of states, kept to detect different states with the same fingerprint.</summary>
/// <remarks>
/// The sample starts with every state and drops every other one whenever it fills up. It stays evenly spread over the
/// search, and depends only on discovery order.
/// </remarks>
internal sealed class StateSample<TState>(ExploreOptions options)
    where TState : IEquatable<TState>
{
    private const int MaxStates = 4_096;
    private const long MaxBytes = 4 * 1024 * 1024;

    /// <summary>The sample uses at most the search's memory limit divided by this number.</summary>
    private const int MemoryLimitDivisor = 16;

    private readonly long _maxBytes = Math.Min(MaxBytes, options.MaxBytes / MemoryLimitDivisor);
    private List<(TState State, int Bytes)> _states = [];
    private long _bytes;

    /// <summary>States are kept if this many low bits of their index are zero.</summary>
    private int _shift;

    /// <summary>The bytes charged to the search's memory limit. A sample has its own small limit.</summary>
    public long Bytes => options.DigestCheck == DigestCheck.All ? _bytes : 0;

    /// <summary>Keeps a newly found state if it belongs to the sample.</summary>
    public void Add(in TState state, int index, int bytes)
    {
        var nextSampledIndex = (long)_states.Count << _shift;
        if (options.DigestCheck == DigestCheck.None || index != nextSampledIndex)
        {
            return;
        }

        _states.Add((state, bytes));
        _bytes += bytes;
        while (options.DigestCheck == DigestCheck.Sample && IsOverLimit)
        {
            Thin();
        }
    }

    public Snapshot Now => new(_states, _states.Count, _shift);

    public TState this[int index] => _states[index >> _shift].State;

    private bool IsOverLimit => _states.Count > MaxStates || (_bytes > _maxBytes && _states.Count > 1);

    private void Thin()
    {
        _states = [.. _states.Where((_, index) => index % 2 == 0)];
        _bytes = _states.Sum(item => (long)item.Bytes);
        _shift++;
    }

    /// <summary>A snapshot of the kept states. It needs no copy, because the list only grows or is replaced.</summary>
    internal readonly struct Snapshot(List<(TState State, int Bytes)> kept, int count, int shift)
    {
        /// <summary>Whether the state at an index is kept and differs from the given state.</summary>
        public bool Differs(int index, in TState state)
        {
            var lowBits = index & ((1 << shift) - 1);
            var position = index >> shift;
            var isKept = lowBits == 0 && position < count;
            return isKept && !kept[position].State.Equals(state);
        }
    }
}
