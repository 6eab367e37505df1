using System.Globalization;
using System.Numerics;
using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Defines the built-in class names, and the constructors of the immutable types.</summary>
internal static class Constructors
{
    public static void Define(Machine machine)
    {
        var (types, builtins) = (machine.Types, new Natives(machine, machine.Modules.Builtins));
        builtins
            .Add("int(x=, /, base=)", Int, hook: "__int__")
            .Add("float(x=)", Float, hook: "__float__")
            .Add("bool(x=)", (m, a) => a[0].IsSet && m.IsTrue(a[0]), hook: "__bool__")
            .Add("str(x=)", (m, a) => m.Pool.Text(a[0].IsSet ? m.Str(a[0]) : ""), hook: "__str__")
            .Add("tuple([items]=)", (m, a) => m.Heap.KindOf(a[0]) == Kind.Tuple ? a[0]
                : m.NewTuple(a[0].IsSet ? m.Elements(a[0]) : []))
            .Add("range(first, stop=, step=)", Range)
            .Quiet("type(value)", (m, a) => m.ClassOf(a[0]).Value)
            .Quiet("property(/, fget, fset=)", (m, a) => m.Heap.New(Kind.Property, a));
        Class[] all =
        [
            types.Int, types.Float, types.Bool, types.Str, types.Tuple, types.Range, types.Type, types.Property,
            types.Object, types.List, types.Dict, types.Set, types.FrozenSet,
        ];
        foreach (var each in all)
        {
            each.Constructor = machine.MemberOf(machine.Modules.Builtins, machine.Pool.Text(each.Name));
            builtins.Constant(each.Name, each.Value);
        }

        new Natives(machine, machine.Modules["collections"]).Constant("deque", types.Deque.Value);
        new Natives(machine, types.Object).Quiet("__init__(*args, **kwargs)", (m, a) => m.IsTrue(a[1]) || m.IsTrue(a[2])
            ? throw m.TypeError($"{m.ClassOf(a[0]).Name}() takes no arguments")
            : Value.None);
        new Natives(machine, types.Property)
            .Quiet("setter(function)", (m, a) => m.Heap.New(Kind.Property, m.Heap[a[0], 0], a[1]));
        new Natives(machine, types.Float).Add("is_integer()", (m, a) => double.IsInteger(m.RealOf(a[0])));
        new Natives(machine, types.Int)
            .Add("bit_length()", (m, a) => m.Pool.Int(BigInteger.Abs(m.WholeOf(a[0])).GetBitLength()));
    }

    private static Value Int(Machine m, Value[] a)
    {
        if (a[0].Tag != Tag.Text && !a[1].IsSet)
        {
            return a[0].Tag == Tag.Float
                ? m.IntOf(Math.Truncate(m.RealOf(a[0])))
                : m.Pool.Int(m.WholeOf(a[0].Or(false)));
        }

        var (text, radix) = (Bare(m, a[0]), a[1].IsSet ? m.IndexOf(a[1]) : 10);
        if ((radix, text.TrimStart('-')) is (0, _) or (2, ['0', 'b', ..]) or (8 or 16, ['0', 'o' or 'x', ..]))
        {
            throw new UnsupportedException("The judge's `int` needs a base, and digits without a prefix.");
        }

        var digits = text[(text is ['-' or '+', ..] ? 1 : 0)..]
            .Select(digit => "0123456789abcdefghijklmnopqrstuvwxyz".IndexOf(digit, StringComparison.Ordinal)).ToList();
        m.Budget.Spend(20L * Pool.RequireBits(3 * digits.Count));
        return digits.Count > 0 && digits.TrueForAll(digit => digit >= 0 && digit < radix) && radix <= 36
            ? m.Pool.Int((text[0] == '-' ? -1 : 1)
                * digits.Aggregate(BigInteger.Zero, (n, digit) => (n * radix) + digit))
            : throw m.ValueError($"invalid literal for int() with base {radix}: {m.Describe(a[0])}");
    }

    private static Value Float(Machine m, Value[] a) => m.Pool.Float(a[0].Tag != Tag.Text
        ? m.RealOf(a[0].Or(false))
        : Bare(m, a[0]) switch
        {
            "inf" or "+inf" => double.PositiveInfinity,
            "-inf" => double.NegativeInfinity,
            var text when double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var real) => real,
            _ => throw m.ValueError($"could not convert string to float: {m.Describe(a[0])}"),
        });

    private static string Bare(Machine m, Value number)
    {
        m.Budget.Spend(20 + m.TextOf(number).Length);
        return m.TextOf(number).Trim().Replace("_", "", StringComparison.Ordinal).ToLowerInvariant();
    }

    private static Value Range(Machine m, Value[] a)
    {
        Value[] given = a[1].IsSet ? [a[0], a[1], a[2].Or(true)] : [false, a[0], true];
        return m.IndexOf(given[2]) != 0
            ? m.Heap.New(Kind.Range, Array.ConvertAll(given, bound => m.Pool.Int(m.IndexOf(bound))))
            : throw m.ValueError("range() arg 3 must not be zero");
    }
}
