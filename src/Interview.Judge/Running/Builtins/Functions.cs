using System.Numerics;
using Interview.Judge.Reading;
using Interview.Judge.Running.Values;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;
using Interview.Simulation.Kernel;

namespace Interview.Judge.Running.Builtins;

/// <summary>The built-in functions that run atomically. The others are in Library/builtins.py.</summary>
internal static class Functions
{
    /// <summary>Keeps the top 24 bits of a fingerprint, so that a hash is a small int.</summary>
    private const int HashShift = 40;

    public static void Define(Machine machine)
    {
        new Natives(machine, machine.Modules.Builtins)
            .AddConstant("NotImplemented", Value.NotImplemented)
            .AddOpaque("print(*values, sep=, end=, file=, flush=)", Print)
            .Add("len(value)", (m, a) => m.Pool.Int(m.GetLength(a[0])), hook: "__len__")
            .Add("repr(value)", (m, a) => m.Pool.Text(m.Repr(a[0])), hook: "__repr__")
            .Add("format(value, spec=)", (m, a) => m.Pool.Text(m.Format(a[0], a[1].IsSet ? m.ToText(a[1]) : "")))
            .Add("abs(number)", Absolute, hook: "__abs__")
            .Add("round(/, number, ndigits=)", (m, a) => m.Round(m.Unwrap(a[0]), a[1]), hook: "__round__")
            .Add("min([first], *rest, key=, default=)", (m, a) => FindExtreme(m, a, Operator.Less))
            .Add("max([first], *rest, key=, default=)", (m, a) => FindExtreme(m, a, Operator.Greater))
            .Add("sum([items], /, start=)", Sum)
            .Add(
                "sorted([items], *, key=, reverse=)", (m, a) => m.NewList(m.MergeSort(m.Materialize(a[0]), a[1], a[2])))
            .Add("reversed([items])", Reversed, hook: "__reversed__")
            .Add("chr(code)", ToCharacter)
            .Add("ord(character)", ToCodePoint)
            .Add("hash(value)", (m, a) => m.Pool.Int(Hash(m, a[0])), hook: "__hash__")
            .AddOpaque("id(value)", (m, a) => m.Pool.Int(GetIdentity(m, a[0])))
            .AddOpaque("isinstance(value, classes)", (m, a) => m.IsSubclass(m.GetClass(a[0]), a[1]))
            .AddOpaque("issubclass(child, classes)", (m, a) => m.IsSubclass(m.AsClass(a[0]), a[1]))
            .AddOpaque("callable(value)", (m, a) => IsCallable(m, a[0]))
            .AddOpaque("staticmethod(function)", (m, a) => m.Heap.New(Kind.StaticMethod, a))
            .AddOpaque("classmethod(function)", (m, a) => m.Heap.New(Kind.ClassMethod, a))
            .AddOpaque("super(owner, instance)", (m, a) => m.Heap.New(Kind.Super, m.AsClass(a[0]).Value, a[1]));
        DefineMath(new(machine, machine.Modules["math"]));
    }

    private static void DefineMath(Natives math) => math
        .Add(
            "floor(x)",
            (m, a) => a[0].IsInt ? m.Pool.Int(m.ToInteger(a[0])) : m.FloatToInt(Math.Floor(m.ToDouble(a[0]))))
        .Add("sqrt(x)", RealFunction(Math.Sqrt))
        .Add("exp(x)", RealFunction(Math.Exp))
        .Add("_log(x)", RealFunction(Math.Log))
        .Add("log2(x)", RealFunction(Math.Log2))
        .Add("log10(x)", RealFunction(Math.Log10))
        .Add("sin(x)", RealFunction(Math.Sin))
        .Add("cos(x)", RealFunction(Math.Cos));

    private static NativeBody RealFunction(Func<double, double> function) => (m, a) => function(m.ToDouble(a[0])) switch
    {
        double.NaN or double.NegativeInfinity => throw m.ValueError("math domain error"),
        double.PositiveInfinity when double.IsFinite(m.ToDouble(a[0])) =>
            throw m.Error("OverflowError", "math range error"),
        var result => m.Pool.Float(result),
    };

    private static Value Sum(Machine m, Value[] a)
    {
        var sum = a[1].Or(Value.Small(0));
        foreach (var item in m.Materialize(a[0]))
        {
            sum = m.Operate(Operator.Add, sum, item);
        }

        return sum;
    }

    private static Value ToCharacter(Machine m, Value[] a)
    {
        var code = m.ToIndex(a[0]);
        var isSurrogate = code is >= 0xD800 and <= 0xDFFF;
        if (code is < 0 or > 0x10FFFF || isSurrogate)
        {
            throw m.ValueError("chr() arg not in range");
        }

        return m.Pool.Text(char.ConvertFromUtf32((int)code));
    }

    private static Value ToCodePoint(Machine m, Value[] a)
    {
        var runes = m.ToText(a[0]).EnumerateRunes().Take(2).ToList();
        if (runes.Count != 1)
        {
            throw m.TypeError("ord() expected a character");
        }

        return Value.Small(runes[0].Value);
    }

    private static bool IsCallable(Machine m, Value value)
    {
        var type = m.GetClass(value);
        return type == m.Types.Function || type == m.Types.Type || m.FindHook(value, "__call__").IsSet;
    }

    private static Value Reversed(Machine m, Value[] a)
    {
        if (m.Heap.GetKind(a[0]) is Kind.Set or Kind.Iterator)
        {
            throw m.TypeError($"'{m.GetClass(a[0]).Name}' object is not reversible");
        }

        return m.NewIterator(m.NewTuple([.. Enumerable.Reverse(m.Materialize(a[0]))]));
    }

    private static Value Print(Machine m, Value[] a)
    {
        m.Observer?.OnPrint(m.Materialize(a[0]), a[1]);
        return Value.None;
    }

    private static Value Absolute(Machine m, Value[] a)
    {
        var number = m.Unwrap(a[0]);
        m.RequireOperator(number, "__abs__");
        return number.IsInt
            ? m.Pool.Int(BigInteger.Abs(m.ToInteger(number)))
            : m.Pool.Float(Math.Abs(m.ToDouble(number)));
    }

    private static Value FindExtreme(Machine m, Value[] a, Operator comparison)
    {
        var rest = a[1];
        var keyFunction = a[2];
        var defaultValue = a[3];
        var items = m.GetLength(rest) == 0 ? m.Materialize(a[0]) : [a[0], .. m.GetItems(rest)];
        var best = Value.Unset;
        var bestKey = Value.Unset;
        foreach (var item in items)
        {
            var key = keyFunction.IsGiven ? m.CallQuietly(keyFunction, item) : item;
            if (!best.IsSet || m.Compare(comparison, key, bestKey))
            {
                best = item;
                bestKey = key;
            }
        }

        var found = best.Or(defaultValue);
        if (!found.IsSet)
        {
            throw m.ValueError($"{(comparison == Operator.Less ? "min" : "max")}() arg is an empty sequence");
        }

        return found;
    }

    /// <summary>Returns an object's ID. IDs are assigned in the order in which they're first requested.</summary>
    private static long GetIdentity(Machine m, Value value)
    {
        if (value.Tag != Tag.Object)
        {
            // The offset keeps these IDs apart from the counted IDs of objects.
            return (1L << 40) + value.Bits;
        }

        if (!m.HasAttributes(value))
        {
            throw new UnsupportedException("The judge has no `id` or `hash` for this value. Assign your own IDs.");
        }

        if (!m.GetOwn(value, m.Names.Id).IsSet)
        {
            m.SetOwn(value, m.Names.Id, m.IncrementCounter(HeapField.World.LastId));
        }

        return m.GetOwn(value, m.Names.Id).Payload;
    }

    private static long Hash(Machine m, Value value)
    {
        using var nested = m.Nest();
        m.RequireHashable(value);
        if (m.GetClass(value) == m.Types.FrozenSet)
        {
            return HashUnordered(m, m.Materialize(value));
        }

        if (value.IsInt)
        {
            return m.ToIndex(value);
        }

        if (value.Tag == Tag.Float)
        {
            return (long)m.ToDouble(value);
        }

        if (value.Tag == Tag.Text)
        {
            var text = m.ToText(value);
            m.Budget.Spend(text.Length);
            return (long)(Fingerprint.Of(text + GetHashSalt(m)) >> HashShift);
        }

        if (m.FindHook(value, "__hash__") is { IsSet: true } hook)
        {
            return m.ToIndex(m.CallQuietly(hook, value));
        }

        return m.HasLength(value) ? HashOrdered(m, m.Materialize(value)) : GetIdentity(m, value);
    }

    private static long HashUnordered(Machine m, Value[] items)
    {
        var hash = 0L;
        foreach (var item in items)
        {
            hash ^= Hash(m, item);
        }

        return hash;
    }

    private static long HashOrdered(Machine m, Value[] items)
    {
        var fingerprint = new Fingerprint();
        foreach (var item in items)
        {
            fingerprint = fingerprint.Add(Hash(m, item));
        }

        return (long)(fingerprint.Value >> HashShift);
    }

    /// <summary>As in CPython, a string's hash differs between processes.</summary>
    private static string GetHashSalt(Machine m)
    {
        var memory = m.Heap[m.Running, Thread.Memory];
        var oldest = m.Threads.ToArray().First(thread => m.Heap[thread, Thread.Memory] == memory);
        if (oldest == m.Threads[0])
        {
            return "";
        }

        m.Disable(Reductions.Symmetry);
        var process = m.GetMember(m.Modules["interview"], m.Pool.Text("Process"));
        if (!m.IsSubclass(m.GetClass(m.Heap[oldest, Thread.Object]), process))
        {
            throw new UnsupportedException("A thread that outlives its process can't hash a string. Use `hashlib`.");
        }

        return m.Str(m.Heap[oldest, Thread.Number]);
    }
}
