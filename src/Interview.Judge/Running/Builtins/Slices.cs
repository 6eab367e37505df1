using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Implements indexing and slicing for built-in containers.</summary>
internal static class Slices
{
    /// <summary>How many numbers a range has.</summary>
    public static long Count(long start, long stop, long step) =>
        Math.Max(0, (stop - start + step - Math.Sign(step)) / step);

    /// <summary>An item or a slice; unset for a key that a dict doesn't have.</summary>
    public static Value GetItem(this Machine m, Value of, Value key)
    {
        var kind = m.Heap.GetKind(of);
        if (kind == Kind.Dict)
        {
            return m.Get(of, key);
        }

        if (m.Pool.FindDefinition(of) is Class generic)
        {
            // Subscripting a class, as in deque[int], returns the class itself.
            if (m.Find(generic, m.Pool.Text("__class_getitem__")).IsSet)
            {
                throw new UnsupportedException("The judge doesn't call `__class_getitem__`. Use a class method.");
            }

            return of;
        }

        if (!m.HasLength(of) || kind is Kind.Set or Kind.View)
        {
            throw m.NoOperator(of, "__getitem__", $"'{m.GetClass(of).Name}' object is not subscriptable");
        }

        if (m.Heap.GetKind(key) != Kind.Slice || kind == Kind.Deque)
        {
            return m.ItemAt(of, m.ResolveIndex(of, key));
        }

        return m.GetSlice(of, key);
    }

    /// <summary>Sets an item or a slice; an unset value deletes it.</summary>
    public static void SetItem(this Machine m, Value of, Value key, Value value)
    {
        switch (m.Heap.GetKind(of))
        {
            case Kind.Dict when value.IsSet: m.Put(of, key, value); break;
            case Kind.Dict: m.RemoveExisting(of, key); break;
            case Kind.List when m.Heap.GetKind(key) == Kind.Slice: m.SetSlice(of, key, value); break;
            case Kind.List or Kind.Deque when value.IsSet:
                m.Heap.Replace(m.Heap[of, HeapField.Items], (int)m.ResolveIndex(of, key), value);
                break;
            case Kind.List or Kind.Deque: m.Splice(of, (int)m.ResolveIndex(of, key), 1); break;
            default: throw m.TypeError($"'{m.GetClass(of).Name}' object does not support item assignment");
        }
    }

    /// <summary>Resolves a possibly negative index, and checks that it's within a sequence's bounds.</summary>
    public static long ResolveIndex(this Machine m, Value of, Value key)
    {
        if (!key.IsInt && m.Heap.GetKind(key) != Kind.Instance)
        {
            throw m.TypeError($"{m.GetClass(of).Name} indices must be integers, not {m.GetClass(key).Name}");
        }

        var index = m.ToIndex(key);
        var length = m.GetLength(of);
        if (index < -length || index >= length)
        {
            throw m.Error("IndexError", $"{m.GetClass(of).Name} index out of range");
        }

        return index < 0 ? index + length : index;
    }

    private static Value GetSlice(this Machine m, Value of, Value slice)
    {
        var (start, count, step) = m.GetBounds(of, slice);
        if (m.Heap.GetKind(of) == Kind.Range && count > 0)
        {
            var first = m.ToIndex(m.ItemAt(of, start));
            var stride = step * m.ToIndex(m.Heap[of, HeapField.Range.Step]);
            return m.Heap.New(Kind.Range, m.Pool.Int(first), m.Pool.Int(first + (count * stride)), m.Pool.Int(stride));
        }

        m.Budget.Spend(3 * count);
        Value[] items = [.. Enumerable.Range(0, (int)count).Select(i => m.ItemAt(of, start + (i * step)))];
        return of.Tag == Tag.Text
            ? m.Pool.Text(string.Concat(items.Select(m.ToText)))
            : m.NewSequence(m.GetClass(of), items);
    }

    private static void SetSlice(this Machine m, Value of, Value slice, Value value)
    {
        var items = value.IsSet ? m.Materialize(value) : [];
        var (start, count, step) = m.GetBounds(of, slice);
        if (step == 1)
        {
            m.Splice(of, (int)start, (int)count, items);
            return;
        }

        if (value.IsSet && items.Length != count)
        {
            throw m.ValueError($"attempt to assign sequence of size {items.Length} to extended slice of size {count}");
        }

        var all = m.Materialize(of);
        for (var i = 0; i < count; i++)
        {
            all[start + (i * step)] = value.IsSet ? items[i] : Value.Unset;
        }

        m.Splice(of, 0, all.Length, Array.FindAll(all, item => item.IsSet));
    }

    private static (long Start, long Count, long Step) GetBounds(this Machine m, Value of, Value slice)
    {
        var length = m.GetLength(of);
        var step = m.Heap[slice, HeapField.Range.Step].IsGiven ? m.ToIndex(m.Heap[slice, HeapField.Range.Step]) : 1;
        if (step == 0)
        {
            throw m.ValueError("slice step cannot be zero");
        }

        var lowest = step > 0 ? 0L : -1L;
        var highest = step > 0 ? length : length - 1;
        long ResolveBound(Value bound, long otherwise)
        {
            if (!bound.IsGiven)
            {
                return otherwise;
            }

            var index = m.ToIndex(bound);
            return Math.Clamp(index < 0 ? index + length : index, lowest, highest);
        }

        var start = ResolveBound(m.Heap[slice, HeapField.Range.Start], step > 0 ? lowest : highest);
        var stop = ResolveBound(m.Heap[slice, HeapField.Range.Stop], step > 0 ? highest : lowest);
        return (start, Count(start, stop, step), step);
    }
}
