using Interview.Judge.Running;
using Interview.Judge.Running.Values;
using World = Interview.Judge.Running.Values.HeapField.World;

namespace Interview.Judge.Searching;

/// <summary>The objects that a replay follows. Addresses change with each step, so the list is in the heap.</summary>
internal sealed class WatchList(Machine machine)
{
    private const int Capacity = 100;

    public Value this[int index] => Objects[index];

    private Span<Value> Objects => machine.Heap.GetFields(machine[World.Watched]);

    /// <summary>Gets an object's permanent index, or null if the object is new and the list is full.</summary>
    public int? GetOrAdd(Value instance)
    {
        if (Objects.Length < Capacity && !Objects.Contains(instance))
        {
            machine.Heap.Append(ref machine[World.Watched], instance);
        }

        var index = Objects.IndexOf(instance);
        return index >= 0 ? index : null;
    }
}
