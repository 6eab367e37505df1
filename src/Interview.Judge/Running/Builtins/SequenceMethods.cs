using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>The methods of lists, deques, and tuples.</summary>
internal static class SequenceMethods
{
    public static void Define(Machine machine)
    {
        var types = machine.Types;
        new Natives(machine, types.List, types.Deque, types.Tuple)
            .Add("count(item)", (m, a) => Value.Small(m.Materialize(a[0]).Count(item => m.AreSame(item, a[1]))))
            .Add("index(item, start=)", (m, a) =>
                Value.Small(IndexOf(m, a[0], a[1], a[2].IsSet ? ClampIndex(m, a[0], a[2]) : 0)));
        new Natives(machine, types.List, types.Deque)
            .AddCommand("append(item)", (m, a) => m.Extend(a[0], a[1]))
            .AddCommand("extend([items])", (m, a) => m.Extend(a[0], m.Materialize(a[1])))
            .AddCommand("insert(index, item)", Insert)
            .AddCommand("remove(item)", (m, a) => m.Splice(a[0], IndexOf(m, a[0], a[1], 0), 1))
            .AddCommand("reverse()", (m, a) => Replace(m, a[0], [.. Enumerable.Reverse(m.Materialize(a[0]))]));
        new Natives(machine, types.List)
            .AddCommand("__init__([items]=)", (m, a) => Replace(m, a[0], a[1].IsSet ? m.Materialize(a[1]) : []))
            .Add("pop(index=)", (m, a) => Take(m, a[0], a[1].Or(Value.Small(-1))))
            .AddCommand(
                "sort(*, key=, reverse=)", (m, a) => Replace(m, a[0], m.MergeSort(m.Materialize(a[0]), a[1], a[2])));
        new Natives(machine, types.Deque)
            .AddConstant("maxlen", Value.None)
            .AddCommand("__init__(/, [iterable]=, maxlen=)", NewDeque)
            .Add("pop()", (m, a) => Take(m, a[0], Value.Small(-1)))
            .Add("popleft()", (m, a) => Take(m, a[0], Value.Small(0)))
            .AddCommand("appendleft(item)", (m, a) => Prepend(m, a[0], [a[1]]))
            .AddCommand("extendleft([items])", (m, a) => Prepend(m, a[0], [.. Enumerable.Reverse(m.Materialize(a[1]))]))
            .AddCommand("rotate(n=)", Rotate);
    }

    /// <summary>Appends items to a list or deque. A full deque drops items from its other end.</summary>
    public static Value Extend(this Machine m, Value of, params ReadOnlySpan<Value> items)
    {
        m.Append(of, items);
        var surplus = CountSurplus(m, of);
        if (surplus > 0)
        {
            m.Splice(of, 0, surplus);
        }

        return of;
    }

    private static void Insert(Machine m, Value[] a)
    {
        if (m.Heap.GetKind(a[0]) == Kind.Deque && m.GetOwn(a[0], m.Names.MaxLen) == m.Pool.Int(m.GetLength(a[0])))
        {
            throw m.Error("IndexError", "deque already at its maximum size");
        }

        m.Splice(a[0], ClampIndex(m, a[0], a[1]), 0, a[2]);
    }

    private static void Prepend(Machine m, Value deque, Value[] items)
    {
        m.Splice(deque, 0, 0, items);
        m.Splice(deque, m.GetItems(deque).Length - CountSurplus(m, deque), CountSurplus(m, deque));
    }

    private static int CountSurplus(Machine m, Value of)
    {
        if (m.Heap.GetKind(of) != Kind.Deque)
        {
            return 0;
        }

        var limit = m.GetOwn(of, m.Names.MaxLen);
        return limit.IsGiven ? (int)Math.Clamp(m.GetLength(of) - m.ToIndex(limit), 0, m.GetLength(of)) : 0;
    }

    private static void NewDeque(Machine m, Value[] a)
    {
        if (a[2].IsGiven)
        {
            if (m.ToIndex(a[2]) < 0)
            {
                throw m.ValueError("maxlen must be non-negative");
            }

            m.SetOwn(a[0], m.Names.MaxLen, a[2]);
        }

        m.Extend(a[0], a[1].IsSet ? m.Materialize(a[1]) : []);
    }

    private static void Rotate(Machine m, Value[] a)
    {
        var items = m.Materialize(a[0]);
        var length = Math.Max(m.GetLength(a[0]), 1);
        var steps = m.ToIndex(a[1].Or(Value.Small(1)));

        // Adding the length turns a rotation to the left into the same rotation to the right.
        var shift = (int)(((steps % length) + length) % length);
        Replace(m, a[0], [.. items[^shift..], .. items[..^shift]]);
    }

    private static void Replace(Machine m, Value of, Value[] items) => m.Splice(of, 0, m.GetItems(of).Length, items);

    private static Value Take(Machine m, Value of, Value index)
    {
        if (m.GetLength(of) == 0)
        {
            var message = m.Heap.GetKind(of) == Kind.Deque ? "pop from an empty deque" : "pop from empty list";
            throw m.Error("IndexError", message);
        }

        var at = (int)m.ResolveIndex(of, index);
        var item = m.GetItems(of)[at];
        m.Splice(of, at, 1);
        return item;
    }

    private static int ClampIndex(Machine m, Value of, Value index) =>
        (int)Math.Clamp(m.ToIndex(index) + (m.ToIndex(index) < 0 ? m.GetLength(of) : 0), 0, m.GetLength(of));

    private static int IndexOf(Machine m, Value of, Value item, int start)
    {
        var at = Array.FindIndex(m.Materialize(of), start, each => m.AreSame(each, item));
        if (at < 0)
        {
            throw m.ValueError($"{m.Describe(item)} is not in {m.GetClass(of).Name}");
        }

        return at;
    }
}
