namespace Interview.Simulation.Kernel.Search;

/// <summary>The states found so far, each as its fingerprint and the index of the state before it.</summary>
/// <remarks>
/// States are indexed in discovery order, with a linear-probing hash table of indexes. Slots take 4 bytes and entries
/// 12, at a load factor of 3/4 (3/8 after growing), so beyond a few hundred states each takes 17 1/3 to 34 2/3 bytes.
/// </remarks>
internal sealed class SeenStates
{
    public const int None = -1;

    /// <summary>2^64 divided by the golden ratio, the multiplier for Fibonacci hashing.</summary>
    private const ulong Golden = 0x9E3779B97F4A7C15;

    private const int InitialSlotBits = 8;

    private int _slotBits = InitialSlotBits;

    /// <summary>For each slot, a state's index plus one, or zero if the slot is empty.</summary>
    private int[] _slots = new int[1 << InitialSlotBits];
    private ulong[] _fingerprints = new ulong[Capacity(InitialSlotBits)];
    private int[] _parents = new int[Capacity(InitialSlotBits)];

    public int Count { get; private set; }

    public long Bytes => ((long)_slots.Length * sizeof(int)) + (_parents.LongLength * (sizeof(ulong) + sizeof(int)));

    /// <summary>The peak memory needed to add a state. The old and new tables coexist during a resize.</summary>
    public long BytesToAdd => Count == _parents.Length ? 3 * Bytes : Bytes;

    public Snapshot Now => new(this);

    public ulong GetFingerprint(int index) => _fingerprints[index];

    public int GetParent(int index) => _parents[index];

    /// <summary>Returns the index of a visited state, or <see cref="None"/> if it is new.</summary>
    public int Find(ulong fingerprint) => _slots[GetSlot(fingerprint)] - 1;

    public int Add(ulong fingerprint, int parent)
    {
        if (Count == _parents.Length)
        {
            Grow();
        }

        var index = Count;
        _fingerprints[index] = fingerprint;
        _parents[index] = parent;
        _slots[GetSlot(fingerprint)] = index + 1;
        Count++;
        return index;
    }

    public void Clear()
    {
        Array.Clear(_slots);
        Count = 0;
    }

    /// <summary>The indexes from the initial state to a state.</summary>
    public List<int> PathTo(int index)
    {
        var path = new List<int>();
        for (var at = index; at != None; at = _parents[at])
        {
            path.Add(at);
        }

        path.Reverse();
        return path;
    }

    private static int GetHomeSlot(ulong fingerprint, int slotBits) =>
        (int)(unchecked(fingerprint * Golden) >> (64 - slotBits));

    private static int Capacity(int slotBits) => (1 << slotBits) / 4 * 3;

    /// <summary>The slot that holds a fingerprint, or the empty one where it belongs.</summary>
    private int GetSlot(ulong fingerprint)
    {
        var slots = _slots;
        var fingerprints = _fingerprints;
        var slot = GetHomeSlot(fingerprint, _slotBits);
        while (slots[slot] != 0 && fingerprints[slots[slot] - 1] != fingerprint)
        {
            slot = (slot + 1) & (slots.Length - 1);
        }

        return slot;
    }

    private void Grow()
    {
        _slotBits++;
        Array.Resize(ref _fingerprints, Capacity(_slotBits));
        Array.Resize(ref _parents, Capacity(_slotBits));
        var slots = new int[1 << _slotBits];
        _slots = slots;
        for (var index = 0; index < Count; index++)
        {
            var slot = GetHomeSlot(_fingerprints[index], _slotBits);
            while (slots[slot] != 0)
            {
                slot = (slot + 1) & (slots.Length - 1);
            }

            slots[slot] = index + 1;
        }
    }

    /// <summary>A read-only view of the states found so far.</summary>
    /// <remarks>Later states only fill empty slots or go to new arrays, so no copy is needed.</remarks>
    internal sealed class Snapshot(SeenStates seen)
    {
        private readonly int _count = seen.Count;
        private readonly int _slotBits = seen._slotBits;
        private readonly int[] _slots = seen._slots;
        private readonly ulong[] _fingerprints = seen._fingerprints;

        /// <summary>Looks up a batch of fingerprints, writing each one's index or <see cref="None"/>.</summary>
        public void Find(ReadOnlySpan<ulong> fingerprints, Span<int> indexes)
        {
            // No branch depends on these two loops' reads, so the CPU can overlap them all.
            Span<ulong> homeFingerprints = stackalloc ulong[indexes.Length];
            for (var i = 0; i < indexes.Length; i++)
            {
                indexes[i] = _slots[GetHomeSlot(fingerprints[i], _slotBits)];
            }

            for (var i = 0; i < indexes.Length; i++)
            {
                // An empty slot gives -1, which the mask turns into 0 without a branch.
                var index = indexes[i] - 1;
                homeFingerprints[i] = _fingerprints[index & ~(index >> 31)];
            }

            for (var i = 0; i < indexes.Length; i++)
            {
                var index = indexes[i] - 1;
                if (!Contains(index))
                {
                    indexes[i] = None;
                }
                else if (homeFingerprints[i] == fingerprints[i])
                {
                    indexes[i] = index;
                }
                else
                {
                    indexes[i] = Probe(fingerprints[i]);
                }
            }
        }

        /// <summary>Whether an index is in this snapshot. The unsigned comparison also rejects -1.</summary>
        private bool Contains(int index) => (uint)index < (uint)_count;

        private int Probe(ulong fingerprint)
        {
            for (var slot = GetHomeSlot(fingerprint, _slotBits); ; slot = (slot + 1) & (_slots.Length - 1))
            {
                var index = _slots[slot] - 1;
                if (!Contains(index))
                {
                    return None;
                }

                if (_fingerprints[index] == fingerprint)
                {
                    return index;
                }
            }
        }
    }
}
