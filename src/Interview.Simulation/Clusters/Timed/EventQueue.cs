using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Timed;

/// <summary>A priority queue ordered by time, with FIFO order for ties.</summary>
/// <remarks>
/// A 4-ary heap is shallower than a binary one, and its children are contiguous. Only keys move; payloads stay in
/// place. D. B. Johnson, "Priority queues with update", IPL 4(3), 1975.
/// </remarks>
internal sealed class EventQueue<TMessage>
{
    private const int Arity = 4;
    private const int InitialCapacity = 64;

    private Key[] _heap = new Key[InitialCapacity];
    private Pending<TMessage>[] _entries = new Pending<TMessage>[InitialCapacity];

    /// <summary>The unused indexes of <see cref="_entries"/>, stored from position <see cref="_count"/> on.</summary>
    private int[] _freeSlots = new int[InitialCapacity];
    private int _count;
    private long _order;

    public EventQueue()
    {
        AddFreeSlots(_freeSlots, 0);
    }

    private EventQueue(EventQueue<TMessage> other)
    {
        _heap = [.. other._heap];
        _entries = [.. other._entries];
        _freeSlots = [.. other._freeSlots];
        _count = other._count;
        _order = other._order;
    }

    public bool IsEmpty => _count == 0;

    public long NextTime => _heap[0].At;

    public EventQueue<TMessage> Copy() => new(this);

    public void Add(long at, in Pending<TMessage> entry)
    {
        _order++;
        Add(at, _order, entry);
    }

    /// <summary>Adds an entry ahead of all others with the same time.</summary>
    public void AddFirst(long at, in Pending<TMessage> entry)
    {
        _order++;

        // Ties go to the lowest order, and this negative one is lower than any so far.
        Add(at, -_order, entry);
    }

    public Pending<TMessage> Take()
    {
        var slot = _heap[0].Slot;
        var taken = _entries[slot];
        _entries[slot] = default;
        _count--;
        _freeSlots[_count] = slot;
        SiftDown(_heap[_count]);
        return taken;
    }

    /// <summary>Returns all entries in dequeue order.</summary>
    public IEnumerable<Pending<TMessage>> InOrder() =>
        _heap.Take(_count).OrderBy(key => key.At).ThenBy(key => key.Order).Select(key => _entries[key.Slot]);

    private static void AddFreeSlots(int[] free, int from)
    {
        for (var i = from; i < free.Length; i++)
        {
            free[i] = i;
        }
    }

    private static int GetParent(int index) => (index - 1) / Arity;

    private static int GetFirstChild(int index) => (Arity * index) + 1;

    private void Add(long at, long order, in Pending<TMessage> entry)
    {
        if (_count == _heap.Length)
        {
            Array.Resize(ref _heap, 2 * _count);
            Array.Resize(ref _entries, 2 * _count);
            Array.Resize(ref _freeSlots, 2 * _count);
            AddFreeSlots(_freeSlots, _count);
        }

        var slot = _freeSlots[_count];
        _entries[slot] = entry;
        SiftUp(new Key(at, order, slot), _count);
        _count++;
    }

    private void SiftUp(in Key key, int index)
    {
        while (index > 0 && key.IsBefore(_heap[GetParent(index)]))
        {
            _heap[index] = _heap[GetParent(index)];
            index = GetParent(index);
        }

        _heap[index] = key;
    }

    private void SiftDown(in Key key)
    {
        var index = 0;
        while (GetFirstChild(index) < _count)
        {
            var firstChild = GetFirstChild(index);
            var childrenEnd = Math.Min(firstChild + Arity, _count);
            var smallest = firstChild;
            for (var child = firstChild + 1; child < childrenEnd; child++)
            {
                if (_heap[child].IsBefore(_heap[smallest]))
                {
                    smallest = child;
                }
            }

            if (!_heap[smallest].IsBefore(key))
            {
                break;
            }

            _heap[index] = _heap[smallest];
            index = smallest;
        }

        _heap[index] = key;
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Key(long At, long Order, int Slot)
    {
        public bool IsBefore(in Key other) => At < other.At || (At == other.At && Order < other.Order);
    }
}
