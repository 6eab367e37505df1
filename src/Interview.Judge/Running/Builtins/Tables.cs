using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Dict and set operations. They use linear search, because exercises keep these collections tiny.</summary>
internal static class Tables
{
    public static Value NewDict(this Machine m, params Value[] keysAndValues)
    {
        var dict = m.New(m.Types.Dict);
        for (var i = 0; i < keysAndValues.Length; i += 2)
        {
            m.Put(dict, keysAndValues[i], keysAndValues[i + 1]);
        }

        return dict;
    }

    public static Value NewSet(this Machine m, Class of, IEnumerable<Value> items)
    {
        var set = m.New(of.Is(m.Types.FrozenSet) ? m.Types.FrozenSet : m.Types.Set);
        m.Include(set, items);
        return set;
    }

    public static PythonException KeyError(this Machine m, Value key) => new(m.NewError("KeyError", key));

    public static bool IsOrderedDict(this Machine m, Value value) =>
        Array.Exists(m.GetClass(value).Order, ancestor => ancestor is { Name: "OrderedDict", Author: Author.Library });

    public static bool Has(this Machine m, Value table, Value key) => m.IndexOfKey(table, key) >= 0;

    /// <summary>The value of a key, or unset.</summary>
    public static Value Get(this Machine m, Value dict, Value key)
    {
        var at = m.IndexOfKey(dict, key);
        return at >= 0 ? m.GetItems(dict)[at + 1] : Value.Unset;
    }

    public static Value Put(this Machine m, Value dict, Value key, Value value)
    {
        var at = m.IndexOfKey(dict, key);
        if (at >= 0)
        {
            m.Heap.Replace(m.Heap[dict, HeapField.Items], at + 1, value);
            return value;
        }

        m.Append(dict, key, value);
        return value;
    }

    /// <summary>Removes a key, and returns its value, or for a set, the key; unset if it wasn't there.</summary>
    public static Value Remove(this Machine m, Value table, Value key)
    {
        var at = m.IndexOfKey(table, key);
        var width = m.Heap.GetKind(table) == Kind.Dict ? 2 : 1;
        var removed = at < 0 ? Value.Unset : m.GetItems(table)[at + width - 1];
        m.Splice(table, Math.Max(at, 0), at < 0 ? 0 : width);
        return removed;
    }

    /// <summary>Removes a key, or raises <c>KeyError</c> if it isn't there.</summary>
    public static void RemoveExisting(this Machine m, Value table, Value key)
    {
        var removed = m.Remove(table, key);
        if (!removed.IsSet)
        {
            throw m.KeyError(key);
        }
    }

    /// <summary>
    /// Adds items to a set. Sortable items are normally kept sorted, so insertion order doesn't create new states.
    /// </summary>
    public static void Include(this Machine m, Value set, params IEnumerable<Value> items)
    {
        foreach (var item in items.Where(item => !m.Has(set, item)))
        {
            var at = m.SetOrder.InsertsAtFront(item) ? 0 : m.GetItems(set).Length;
            while (at > 0 && m.CompareForSetOrder(item, m.GetItems(set)[at - 1]) < 0)
            {
                at--;
            }

            m.Splice(set, at, 0, item);
        }
    }

    /// <summary>Adds a dict's entries or an iterable's pairs to a dict. Does nothing if the source is unset.</summary>
    public static void Update(this Machine m, Value dict, Value source)
    {
        if (!source.IsSet)
        {
            return;
        }

        var entries = m.Heap.GetKind(source) == Kind.Dict
            ? m.GetItems(source).ToArray()
            : [.. m.Materialize(source).SelectMany(pair => m.UnpackItems(pair, 2, starred: -1))];
        for (var i = 0; i < entries.Length; i += 2)
        {
            m.Put(dict, entries[i], entries[i + 1]);
        }
    }

    public static void RequireHashable(this Machine m, Value key)
    {
        if (key.Tag != Tag.Object)
        {
            return;
        }

        using var nested = m.Nest();
        var kind = m.Heap.GetKind(key);
        var owner = m.GetClass(key);
        var isMutable = kind is Kind.List or Kind.Deque or Kind.Dict or Kind.Set or Kind.View or Kind.Slice
            && !owner.Is(m.Types.FrozenSet);
        if (kind == Kind.Tuple)
        {
            Array.ForEach(m.Materialize(key), m.RequireHashable);
        }
        else if ((isMutable || m.FindHook(key, "__eq__").IsSet) && !m.FindHook(key, "__hash__").IsSet)
        {
            throw m.TypeError($"unhashable type: '{owner.Name}'");
        }
    }

    private static int IndexOfKey(this Machine m, Value table, Value key)
    {
        m.RequireHashable(key);
        var items = m.GetItems(table);
        var width = m.Heap.GetKind(table) == Kind.Dict ? 2 : 1;
        m.Budget.Spend(2 + (items.Length / width / 4));
        for (var at = 0; at < items.Length; at += width)
        {
            if (items[at] == key || (!Comparisons.DifferByTag(items[at], key) && m.AreEqual(items[at], key)))
            {
                return at;
            }
        }

        return -1;
    }

    private static int CompareForSetOrder(this Machine m, Value left, Value right)
    {
        using var nested = m.Nest();
        if (m.Heap.GetKind(left) == Kind.Tuple && m.Heap.GetKind(right) == Kind.Tuple)
        {
            var ranks = m.Materialize(left).Zip(m.Materialize(right), m.CompareForSetOrder);
            return ranks.FirstOrDefault(rank => rank != 0, m.GetLength(left).CompareTo(m.GetLength(right)));
        }

        return m.CompareScalars(left, right) ?? 0;
    }
}
