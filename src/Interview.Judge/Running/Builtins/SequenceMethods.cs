using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>The methods of lists, deques, and tuples.</summary>
internal static class SequenceMethods
{
    public static void Define(Machine machine)
    {
        var types = machine.Types;
        new Natives(machine, types.List, types.Deque, types.Tuple)
            .Add("count(item)", (m, a) => Value.Small(m.Elements(a[0]).Count(item => m.Same(item, a[1]))))
            .Add("index(item, start=)", (m, a) =>
                Value.Small(Place(m, a[0], a[1], a[2].IsSet ? Clamped(m, a[0], a[2]) : 0)));
        new Natives(machine, types.List, types.Deque)
            .Command("append(item)", (m, a) => m.Extend(a[0], a[1]))
            .Command("extend([items])", (m, a) => m.Extend(a[0], m.Elements(a[1])))
            .Command("insert(index, item)", Insert)
            .Command("remove(item)", (m, a) => m.Splice(a[0], Place(m, a[0], a[1], 0), 1))
            .Command("reverse()", (m, a) => Replace(m, a[0], [.. Enumerable.Reverse(m.Elements(a[0]))]));
        new Natives(machine, types.List)
            .Command("__init__([items]=)", (m, a) => Replace(m, a[0], a[1].IsSet ? m.Elements(a[1]) : []))
            .Add("pop(index=)", (m, a) => Take(m, a[0], a[1].Or(Value.Small(-1))))
            .Command("sort(*, key=, reverse=)", (m, a) => Replace(m, a[0], m.Sorted(m.Elements(a[0]), a[1], a[2])));
        new Natives(machine, types.Deque)
            .Constant("maxlen", Value.None)
            .Command("__init__(/, [iterable]=, maxlen=)", NewDeque)
            .Add("pop()", (m, a) => Take(m, a[0], Value.Small(-1)))
            .Add("popleft()", (m, a) => Take(m, a[0], Value.Small(0)))
            .Command("appendleft(item)", (m, a) => Prepend(m, a[0], [a[1]]))
            .Command("extendleft([items])", (m, a) => Prepend(m, a[0], [.. Enumerable.Reverse(m.Elements(a[1]))]))
            .Command("rotate(n=)", Rotate);
    }

    /// <summary>Appends items to a list or deque. A full deque drops items from its other end.</summary>
    public static Value Extend(this Machine m, Value of, params ReadOnlySpan<Value> items)
    {
        m.Append(of, items);
        if (Surplus(m, of) is > 0 and var surplus)
        {
            m.Splice(of, 0, surplus);
        }

        return of;
    }

    private static void Insert(Machine m, Value[] a)
    {
        if (m.Heap.KindOf(a[0]) == Kind.Deque && m.GetOwn(a[0], m.Names.MaxLen) == m.Pool.Int(m.Length(a[0])))
        {
            throw m.Error("IndexError", "deque already at its maximum size");
        }

        m.Splice(a[0], Clamped(m, a[0], a[1]), 0, a[2]);
    }

    private static void Prepend(Machine m, Value deque, Value[] items)
    {
        m.Splice(deque, 0, 0, items);
        m.Splice(deque, m.Items(deque).Length - Surplus(m, deque), Surplus(m, deque));
    }

    private static int Surplus(Machine m, Value of) =>
        m.Heap.KindOf(of) == Kind.Deque && m.GetOwn(of, m.Names.MaxLen) is { IsGiven: true } limit
            ? (int)Math.Clamp(m.Length(of) - m.IndexOf(limit), 0, m.Length(of))
            : 0;

    private static void NewDeque(Machine m, Value[] a)
    {
        if (a[2].IsGiven)
        {
            var limit = m.IndexOf(a[2]) >= 0 ? a[2] : throw m.ValueError("maxlen must be non-negative");
            m.SetOwn(a[0], m.Names.MaxLen, limit);
        }

        m.Extend(a[0], a[1].IsSet ? m.Elements(a[1]) : []);
    }

    private static void Rotate(Machine m, Value[] a)
    {
        var (items, length) = (m.Elements(a[0]), Math.Max(m.Length(a[0]), 1));
        var by = (int)(((m.IndexOf(a[1].Or(true)) % length) + length) % length);
        Replace(m, a[0], [.. items[^by..], .. items[..^by]]);
    }

    private static void Replace(Machine m, Value of, Value[] items) => m.Splice(of, 0, m.Items(of).Length, items);

    private static Value Take(Machine m, Value of, Value index)
    {
        var at = m.Length(of) > 0
            ? (int)m.Position(of, index)
            : throw m.Error(
                "IndexError", $"pop from {(m.Heap.KindOf(of) == Kind.Deque ? "an empty deque" : "empty list")}");
        var item = m.Items(of)[at];
        m.Splice(of, at, 1);
        return item;
    }

    private static int Clamped(Machine m, Value of, Value index) =>
        (int)Math.Clamp(m.IndexOf(index) + (m.IndexOf(index) < 0 ? m.Length(of) : 0), 0, m.Length(of));

    private static int Place(Machine m, Value of, Value item, int start) =>
        Array.FindIndex(m.Elements(of), start, each => m.Same(each, item)) is >= 0 and var at
            ? at
            : throw m.ValueError($"{m.Describe(item)} is not in {m.ClassOf(of).Name}");
}
