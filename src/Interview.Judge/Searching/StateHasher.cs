using System.Numerics;
using Interview.Judge.Running;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;
using Frame = Interview.Judge.Running.Values.HeapField.Frame;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;

namespace Interview.Judge.Searching;

/// <summary>Computes a 64-bit fingerprint of the machine's state that ignores addresses and garbage.</summary>
/// <remarks>
/// With <see cref="Reductions.Symmetry"/>, it also ignores which thread has which number: it sorts the threads by their
/// contents, and hashes each with the locks that it holds or waits on. The search still continues from real states.
/// </remarks>
internal sealed class StateHasher(Machine machine)
{
    private readonly Heap _heap = machine.Heap;
    private readonly ObjectQueue _objects = new();
    private readonly BackoffCounters _counters = new(machine);
    private readonly Value _holderName = machine.Pool.Text("_holder");
    private readonly Value _creatorName = machine.Pool.Text("_creator");
    private readonly Value _sleepersName = machine.Pool.Text("_sleepers");
    private readonly Value _numberName = machine.Pool.Text("_Thread__number");
    private readonly Value _identName = machine.Pool.Text("ident");

    /// <summary>For each thread, a hash of the library objects that store its number.</summary>
    private readonly ulong[] _roles = new ulong[Machine.MaxThreads];
    private int _hashedCells;

    private bool IsSymmetric => machine.Reductions.HasFlag(Reductions.Symmetry);

    public ulong Compute()
    {
        _objects.Reset(_heap);
        _hashedCells = 0;
        var hash = IsSymmetric ? HashAnonymously() : HashReachable(1, [Heap.Root]);
        machine.Budget.Spend(_hashedCells / 3);
        return hash;
    }

    /// <summary>Adds a value to a hash. The two factors are primes of xxHash64.</summary>
    private static ulong Mix(ulong hash, ulong value) =>
        BitOperations.RotateLeft((hash ^ (value * 0xC2B2AE3D27D4EB4F)) * 0x9E3779B185EBCA87, 31) + 1;

    private ulong HashAnonymously()
    {
        var threads = machine.Threads;
        _roles.AsSpan(0, threads.Length).Clear();
        var hash = HashReachable((ulong)threads.Length, _heap.GetFields(Heap.Root)[HeapField.World.Memory..]);

        // The main thread keeps its place. Only the others are sorted.
        hash = HashReachable(hash, threads[..1]);
        Span<ulong> keys = stackalloc ulong[threads.Length - 1];
        Span<int> order = stackalloc int[keys.Length];
        for (var i = 0; i < keys.Length; i++)
        {
            order[i] = i + 1;
            keys[i] = keys.Length > 1 ? GetSortKey(i + 1) : 0;
        }

        keys.Sort(order);
        foreach (var index in order)
        {
            hash = HashThread(hash, threads[index]);
        }

        foreach (var index in order)
        {
            hash = Mix(hash, _roles[index]);
        }

        return Mix(hash, _roles[0]);
    }

    /// <summary>
    /// Hashes a thread for sorting, and then restores the visited objects and the roles. Any key is sound, and a good
    /// one merges more states.
    /// </summary>
    private ulong GetSortKey(int index)
    {
        var thread = machine.Threads[index];
        var count = _objects.Count;
        var group = _heap[thread, Thread.Group];
        if (group.IsSet && ThreadGroups.GetSize(machine, group) == 1)
        {
            var groupNumber = _objects.Add(group);
            var wasReachedBefore = groupNumber < count;
            if (wasReachedBefore)
            {
                return (ulong)groupNumber;
            }
        }

        Span<ulong> roles = stackalloc ulong[machine.Threads.Length];
        _roles.AsSpan(0, roles.Length).CopyTo(roles);
        var key = Mix(HashThread(1, thread), _roles[index]);
        roles.CopyTo(_roles);
        _objects.Count = count;
        return key;
    }

    private ulong HashThread(ulong hash, Value thread)
    {
        Span<Value> fields = stackalloc Value[Thread.Count];
        _heap.GetFields(thread).CopyTo(fields);
        fields[Thread.Number] = Value.Unset;
        if (fields[Thread.Group].IsSet)
        {
            fields[Thread.Object] = Value.Unset;
        }

        return HashReachable(hash, fields);
    }

    /// <summary>Hashes some values, and all objects that they reach for the first time.</summary>
    private ulong HashReachable(ulong hash, ReadOnlySpan<Value> roots)
    {
        var index = _objects.Count;
        hash = HashValues(hash, roots);
        for (; index < _objects.Count; index++)
        {
            var value = _objects[index];
            var fields = _heap.GetFields(value);
            hash = Mix(hash, (uint)_heap.GetShape(value));
            hash = _heap.GetKind(value) switch
            {
                Kind.Instance when IsSymmetric && IsSynchronizer(fields) => HashSynchronizer(hash, fields, index),
                Kind.Record when fields[Frame.Code].Tag == Tag.Definition => HashFrame(hash, fields),
                _ => HashValues(hash, fields),
            };
        }

        return hash;
    }

    private ulong HashValues(ulong hash, ReadOnlySpan<Value> values)
    {
        _hashedCells += values.Length + 1;
        foreach (var value in values)
        {
            var canonical = value.Tag == Tag.Object ? Value.Of(Tag.Object, _objects.Add(value)) : value;
            hash = Mix(hash, (uint)canonical.Bits);
        }

        return hash;
    }

    /// <summary>Hashes a frame. For a backoff counter, only whether it's set counts.</summary>
    private ulong HashFrame(ulong hash, ReadOnlySpan<Value> frame)
    {
        var start = 0;
        foreach (var variable in _counters.Find((Code)machine.Pool[frame[Frame.Code]]))
        {
            var slot = Frame.Count + variable;
            hash = Mix(HashValues(hash, frame[start..slot]), frame[slot].IsSet ? 1UL : 0);
            start = slot + 1;
        }

        return HashValues(hash, frame[start..]);
    }

    private bool IsSynchronizer(ReadOnlySpan<Value> instance) =>
        ((Class)machine.Pool[instance[HeapField.Type]]).StoresThreadNumbers;

    private ulong HashSynchronizer(ulong hash, ReadOnlySpan<Value> instance, int index)
    {
        var attributes = _heap.GetFields(instance[HeapField.Attributes]);
        hash = Mix(Mix(hash, (uint)instance[HeapField.Type].Bits), (uint)attributes.Length);
        for (var i = 0; i < attributes.Length; i += 2)
        {
            var name = attributes[i];
            if (name == _numberName || name == _identName)
            {
                hash = Mix(hash, attributes[i + 1].IsGiven ? 1UL : 0);
                continue;
            }

            if (name != _holderName && name != _creatorName && name != _sleepersName)
            {
                hash = HashValues(hash, attributes.Slice(i, 2));
                continue;
            }

            var value = attributes.Slice(i + 1, 1);
            var numbers = _heap.GetKind(value[0]) == Kind.Tuple ? _heap.GetFields(value[0]) : value;
            hash = Mix(Mix(hash, (uint)name.Bits), (uint)numbers.Length);
            foreach (var number in numbers)
            {
                var isAlive = TryAddRole(number, Mix((uint)index, (uint)name.Bits));
                hash = HashValues(hash, [isAlive ? Value.Unset : number]);
            }
        }

        return hash;
    }

    private bool TryAddRole(Value number, ulong role)
    {
        if (number.Tag != Tag.SmallInt)
        {
            return false;
        }

        var threads = machine.Threads;
        for (var i = 0; i < threads.Length; i++)
        {
            if (_heap[threads[i], Thread.Number] == number)
            {
                _roles[i] = Mix(_roles[i], role);
                return true;
            }
        }

        return false;
    }
}
