using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Creates containers, and iterates over those that don't require running Python.</summary>
internal static class Sequences
{
    /// <summary>Returns a container's items without copying. A dict's keys and values alternate.</summary>
    public static ReadOnlySpan<Value> GetItems(this Machine m, Value of) =>
        m.Heap.GetFields(m.Heap.GetKind(of) == Kind.Tuple ? of : m.Heap[of, HeapField.Items]);

    public static void Splice(this Machine m, Value of, int at, int count, params ReadOnlySpan<Value> items)
    {
        Budget.CheckLimit(m.GetItems(of).Length - count + items.Length);
        m.Heap.Splice(ref m.Heap[of, HeapField.Items], at, count, items);
    }

    public static void Append(this Machine m, Value of, params ReadOnlySpan<Value> items) =>
        m.Splice(of, m.GetItems(of).Length, 0, items);

    public static Value NewTuple(this Machine m, params ReadOnlySpan<Value> items) =>
        m.Heap.New(Kind.Tuple, items[..Budget.CheckLimit(items.Length)]);

    public static Value NewList(this Machine m, params ReadOnlySpan<Value> items) => m.NewSequence(m.Types.List, items);

    /// <summary>Creates a tuple, list, or deque with the given items.</summary>
    public static Value NewSequence(this Machine m, Class of, ReadOnlySpan<Value> items)
    {
        if (of == m.Types.Tuple)
        {
            return m.NewTuple(items);
        }

        var sequence = m.New(of.Layout == Kind.Deque ? m.Types.Deque : m.Types.List);
        m.Append(sequence, items);
        return sequence;
    }

    public static Value Build(this Machine m, DisplayKind kind, ReadOnlySpan<Value> items) => kind switch
    {
        DisplayKind.Tuple => m.NewTuple(items),
        DisplayKind.List => m.NewList(items),
        DisplayKind.Set => m.NewSet(m.Types.Set, items.ToArray()),
        DisplayKind.Dict => m.NewDict(items.ToArray()),
        _ => m.Heap.New(Kind.Slice, items),
    };

    public static bool HasLength(this Machine m, Value of) =>
        m.Heap.GetKind(of) is Kind.List or Kind.Deque or Kind.Dict or Kind.Set or Kind.Tuple or Kind.Range or Kind.View
        || of.Tag == Tag.Text;

    public static long GetLength(this Machine m, Value of) => m.Heap.GetKind(of) switch
    {
        Kind.Dict => m.GetItems(of).Length / 2,
        Kind.List or Kind.Deque or Kind.Set or Kind.Tuple => m.GetItems(of).Length,
        Kind.View => m.GetLength(m.Heap[of, HeapField.View.Dict]),
        Kind.Range => Slices.Count(
            m.ToIndex(m.Heap[of, HeapField.Range.Start]),
            m.ToIndex(m.Heap[of, HeapField.Range.Stop]),
            m.ToIndex(m.Heap[of, HeapField.Range.Step])),
        _ when of.Tag == Tag.Text => m.SplitWideCharacters(of)?.Length ?? m.ToText(of).Length,
        _ => throw m.NoOperator(of, "__len__", $"object of type '{m.GetClass(of).Name}' has no len()"),
    };

    /// <summary>Returns the item at a valid index in iteration order.</summary>
    public static Value ItemAt(this Machine m, Value of, long index) => m.Heap.GetKind(of) switch
    {
        Kind.Dict => m.GetItems(of)[2 * (int)index],
        Kind.View => m.ViewItemAt(of, (int)index),
        Kind.Range => m.Pool.Int(
            m.ToIndex(m.Heap[of, HeapField.Range.Start]) + (index * m.ToIndex(m.Heap[of, HeapField.Range.Step]))),
        Kind.Immediate => m.Pool.Text(m.SplitWideCharacters(of)?[index] ?? m.ToText(of)[(int)index].ToString()),
        _ => m.GetItems(of)[(int)index],
    };

    /// <summary>Returns all of an iterable's items, consuming it if it's an iterator.</summary>
    public static Value[] Materialize(this Machine m, Value of)
    {
        var kind = m.Heap.GetKind(of);
        if (kind is Kind.List or Kind.Deque or Kind.Set or Kind.Tuple)
        {
            m.SetOrder.OnIterate(of);
            m.Budget.Spend(5 + (m.GetItems(of).Length / 4));
            return [.. m.GetItems(of)];
        }

        if (m.IsLazy(of))
        {
            return m.Materialize(m.CallQuietly(m.Modules.GetIntrinsic(m.Pool.Text("_collect")), of));
        }

        var iterator = kind == Kind.Iterator ? of : m.NewIterator(of);
        var items = new List<Value>();
        while (m.Advance(iterator, out var item))
        {
            m.Budget.Spend(3);
            items.Add(item);
            Budget.CheckLimit(items.Count);
        }

        return [.. items];
    }

    public static Value NewIterator(this Machine m, Value of)
    {
        if (!m.HasLength(of))
        {
            throw m.NoOperator(of, "__iter__", $"'{m.GetClass(of).Name}' object is not iterable");
        }

        var forbidsChanges = m.Heap.GetKind(of) is Kind.Deque or Kind.Dict or Kind.Set or Kind.View;
        var shape = forbidsChanges ? m.GetShape(of) : Value.Unset;
        return m.Heap.New(Kind.Iterator, of, Value.Small(0), shape, Value.Unset);
    }

    public static bool Advance(this Machine m, Value iterator, out Value item)
    {
        var fields = m.Heap.GetFields(iterator);
        var of = fields[HeapField.Iterator.Iterable];
        var at = fields[HeapField.Iterator.Next].Payload;
        var shape = fields[HeapField.Iterator.Shape];
        var length = m.GetLength(of);
        if (shape.Tag == Tag.Object)
        {
            length = m.GetLength(shape);
            if (at < length && !m.GetItems(shape).SequenceEqual(m.GetItems(m.GetShape(of))))
            {
                throw m.Error("RuntimeError", "OrderedDict mutated during iteration");
            }
        }
        else if (shape.IsSet && shape.Payload != length)
        {
            throw m.Error("RuntimeError", m.Heap.GetKind(of) switch
            {
                Kind.Deque => "deque mutated during iteration",
                Kind.Set => "Set changed size during iteration",
                _ => "dictionary changed size during iteration",
            });
        }

        m.SetOrder.OnIterate(of);
        item = at < length ? m.ItemAt(of, at) : Value.Unset;
        fields[HeapField.Iterator.Next] = Value.Small(item.IsSet ? at + 1 : at);
        return item.IsSet;
    }

    /// <summary>Unpacks an iterable into one value per assignment target. A starred target gets a list.</summary>
    public static Value[] UnpackItems(this Machine m, Value source, int targets, int starred)
    {
        var items = m.Materialize(source);
        if (starred < 0 && items.Length > targets)
        {
            throw m.ValueError($"too many values to unpack (expected {targets})");
        }

        var required = starred < 0 ? targets : targets - 1;
        if (items.Length < required)
        {
            throw m.ValueError($"not enough values to unpack (expected {targets}, got {items.Length})");
        }

        if (starred < 0)
        {
            return items;
        }

        var starredCount = items.Length - required;
        var starredList = m.NewList(items.AsSpan(starred, starredCount));
        return [.. items[..starred], starredList, .. items[(starred + starredCount)..]];
    }

    private static Value ViewItemAt(this Machine m, Value view, int index)
    {
        var entries = m.GetItems(m.Heap[view, HeapField.View.Dict]);
        var part = m.Heap[view, HeapField.View.Part].Payload;
        return part == HeapField.ViewPart.Pairs ? m.NewTuple(entries.Slice(2 * index, 2)) : entries[(2 * index) + part];
    }

    /// <summary>What must not change during a loop: the keys of an OrderedDict, or else the length.</summary>
    private static Value GetShape(this Machine m, Value container)
    {
        if (m.Heap.GetKind(container) == Kind.View)
        {
            container = m.Heap[container, HeapField.View.Dict];
        }

        return m.IsOrderedDict(container)
            ? m.NewTuple([.. m.GetItems(container).ToArray().Where((_, index) => index % 2 == 0)])
            : m.Pool.Int(m.GetLength(container));
    }

    /// <summary>The characters of a string if some take two chars, as emoji do; otherwise null.</summary>
    private static string[]? SplitWideCharacters(this Machine m, Value of)
    {
        var text = m.ToText(of);
        var isWide = text.AsSpan().ContainsAnyInRange('\uD800', '\uDFFF');
        m.Budget.Spend(isWide ? 4 * text.Length : text.Length / 64);
        return isWide ? [.. text.EnumerateRunes().Select(rune => rune.ToString())] : null;
    }
}
