using Interview.Simulation.Kernel;

namespace Interview.Simulation.Histories;

/// <summary>The set of visited (completed operations, state) pairs, used to prune a search.</summary>
/// <param name="words">The number of 64-bit words that encode the completed operations.</param>
/// <remarks>G. Lowe, "Testing for Linearizability", Concurrency and Computation 29(4), 2017, section 3.</remarks>
internal sealed class Configurations<TState>(int words)
    where TState : IEquatable<TState>
{
    /// <summary>
    /// A hash table with linear probing, whose size is a power of two. A slot holds an index plus 1, or 0 if it's free.
    /// </summary>
    private int[] _slots = new int[16];
    private ulong[] _keys = new ulong[8];
    private TState[] _states = new TState[8];
    private ulong[] _done = new ulong[8 * words];
    private int _count;

    /// <summary>Adds a configuration, or returns false if it was already visited.</summary>
    public bool Add(ReadOnlySpan<ulong> done, in TState state, ulong fingerprint)
    {
        var key = fingerprint;
        foreach (var word in done)
        {
            key = SplitMix64.Mix(key ^ word);
        }

        var slot = Wrap((int)key);
        for (; _slots[slot] != 0; slot = Wrap(slot + 1))
        {
            var known = _slots[slot] - 1;
            if (_keys[known] == key
                && _done.AsSpan(known * words, words).SequenceEqual(done)
                && _states[known].Equals(state))
            {
                return false;
            }
        }

        if (_count == _keys.Length)
        {
            Grow();
            slot = FreeSlot(key);
        }

        _keys[_count] = key;
        _states[_count] = state;
        done.CopyTo(_done.AsSpan(_count * words));
        _slots[slot] = _count + 1;
        _count++;
        return true;
    }

    private void Grow()
    {
        var capacity = checked(2 * _count);
        Array.Resize(ref _keys, capacity);
        Array.Resize(ref _states, capacity);
        Array.Resize(ref _done, checked(capacity * words));
        _slots = new int[2 * capacity];
        for (var index = 0; index < _count; index++)
        {
            _slots[FreeSlot(_keys[index])] = index + 1;
        }
    }

    private int FreeSlot(ulong key)
    {
        var slot = Wrap((int)key);
        while (_slots[slot] != 0)
        {
            slot = Wrap(slot + 1);
        }

        return slot;
    }

    private int Wrap(int slot) => slot & (_slots.Length - 1);
}
