using Interview.Judge.Running.Values;

namespace Interview.Judge.Searching;

/// <summary>Numbers heap objects in the order in which a traversal finds them.</summary>
/// <remarks>It's a sparse set, so it can be truncated in constant time.</remarks>
internal sealed class ObjectQueue
{
    private int[] _indexes = [];
    private Value[] _objects = [];

    /// <summary>The number of objects. Lower it to forget the latest ones.</summary>
    public int Count { get; set; }

    public Value this[int index] => _objects[index];

    public void Reset(Heap heap)
    {
        Count = 0;
        if (_indexes.Length < heap.Top)
        {
            _indexes = new int[Math.Min(2 * heap.Top, Heap.Capacity)];
            _objects = new Value[_indexes.Length];
        }
    }

    /// <summary>Adds an object unless it's there already, and returns its number.</summary>
    public int Add(Value value)
    {
        var index = _indexes[value.Payload];
        if (index < Count && _objects[index].Bits == value.Bits)
        {
            return index;
        }

        _objects[Count] = value;
        _indexes[value.Payload] = Count;
        return Count++;
    }
}
