using System.Globalization;
using System.Numerics;
using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Defines the built-in class names, and the constructors of the immutable types.</summary>
internal static class Constructors
{
    private const string DigitSymbols = "0123456789abcdefghijklmnopqrstuvwxyz";

    public static void Define(Machine machine)
    {
        var types = machine.Types;
        var builtins = new Natives(machine, machine.Modules.Builtins);
        builtins
            .Add("int(x=, /, base=)", ConstructInt, hook: "__int__")
            .Add("float(x=)", ConstructFloat, hook: "__float__")
            .Add("bool(x=)", (m, a) => a[0].IsSet && m.IsTrue(a[0]), hook: "__bool__")
            .Add("str(x=)", (m, a) => m.Pool.Text(a[0].IsSet ? m.Str(a[0]) : ""), hook: "__str__")
            .Add("tuple([items]=)", ConstructTuple)
            .Add("range(first, stop=, step=)", ConstructRange)
            .AddOpaque("type(value)", (m, a) => m.GetClass(a[0]).Value)
            .AddOpaque("property(/, fget, fset=)", (m, a) => m.Heap.New(Kind.Property, a));
        Class[] builtInClasses =
        [
            types.Int, types.Float, types.Bool, types.Str, types.Tuple, types.Range, types.Type, types.Property,
            types.Object, types.List, types.Dict, types.Set, types.FrozenSet,
        ];
        foreach (var builtIn in builtInClasses)
        {
            builtIn.Constructor = machine.GetMember(machine.Modules.Builtins, machine.Pool.Text(builtIn.Name));
            builtins.AddConstant(builtIn.Name, builtIn.Value);
        }

        new Natives(machine, machine.Modules["collections"]).AddConstant("deque", types.Deque.Value);
        new Natives(machine, types.Object).AddOpaque("__init__(*args, **kwargs)", InitializeObject);
        new Natives(machine, types.Property)
            .AddOpaque("setter(function)", (m, a) => m.Heap.New(Kind.Property, m.Heap[a[0], 0], a[1]));
        new Natives(machine, types.Float).Add("is_integer()", (m, a) => double.IsInteger(m.ToDouble(a[0])));
        new Natives(machine, types.Int)
            .Add("bit_length()", (m, a) => m.Pool.Int(BigInteger.Abs(m.ToInteger(a[0])).GetBitLength()));
    }

    private static Value InitializeObject(Machine m, Value[] a)
    {
        if (m.IsTrue(a[1]) || m.IsTrue(a[2]))
        {
            throw m.TypeError($"{m.GetClass(a[0]).Name}() takes no arguments");
        }

        return Value.None;
    }

    private static Value ConstructTuple(Machine m, Value[] a)
    {
        if (m.Heap.GetKind(a[0]) == Kind.Tuple)
        {
            return a[0];
        }

        return m.NewTuple(a[0].IsSet ? m.Materialize(a[0]) : []);
    }

    private static Value ConstructInt(Machine m, Value[] a)
    {
        if (a[0].Tag == Tag.Text || a[1].IsSet)
        {
            return ParseInt(m, a[0], a[1]);
        }

        return a[0].Tag == Tag.Float
            ? m.FloatToInt(Math.Truncate(m.ToDouble(a[0])))
            : m.Pool.Int(m.ToInteger(a[0].Or(Value.Small(0))));
    }

    private static Value ParseInt(Machine m, Value literal, Value givenRadix)
    {
        var text = NormalizeLiteral(m, literal);
        var radix = givenRadix.IsSet ? m.ToIndex(givenRadix) : 10;
        if (radix == 0 || HasRadixPrefix(text.TrimStart('-'), radix))
        {
            throw new UnsupportedException("The judge's `int` needs a base, and digits without a prefix.");
        }

        var unsigned = text is ['-' or '+', ..] ? text[1..] : text;
        var digits = unsigned.Select(digit => DigitSymbols.IndexOf(digit, StringComparison.Ordinal)).ToList();
        m.Budget.Spend(20L * ValuePool.RequireBits(3 * digits.Count));
        if (digits.Count == 0 || radix > DigitSymbols.Length || digits.Exists(digit => digit < 0 || digit >= radix))
        {
            throw m.ValueError($"invalid literal for int() with base {radix}: {m.Describe(literal)}");
        }

        var number = BigInteger.Zero;
        foreach (var digit in digits)
        {
            number = (number * radix) + digit;
        }

        return m.Pool.Int(text[0] == '-' ? -number : number);
    }

    private static bool HasRadixPrefix(string digits, long radix) => radix switch
    {
        2 => digits is ['0', 'b', ..],
        8 or 16 => digits is ['0', 'o' or 'x', ..],
        _ => false,
    };

    private static Value ConstructFloat(Machine m, Value[] a) =>
        m.Pool.Float(a[0].Tag == Tag.Text ? ParseFloat(m, a[0]) : m.ToDouble(a[0].Or(Value.Small(0))));

    private static double ParseFloat(Machine m, Value literal) => NormalizeLiteral(m, literal) switch
    {
        "inf" or "+inf" => double.PositiveInfinity,
        "-inf" => double.NegativeInfinity,
        var text when double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var real) => real,
        _ => throw m.ValueError($"could not convert string to float: {m.Describe(literal)}"),
    };

    private static string NormalizeLiteral(Machine m, Value number)
    {
        m.Budget.Spend(20 + m.ToText(number).Length);
        return m.ToText(number).Trim().Replace("_", "", StringComparison.Ordinal).ToLowerInvariant();
    }

    private static Value ConstructRange(Machine m, Value[] a)
    {
        var defaultStep = Value.Small(1);
        Value[] startStopStep = a[1].IsSet ? [a[0], a[1], a[2].Or(defaultStep)] : [Value.Small(0), a[0], defaultStep];
        if (m.ToIndex(startStopStep[2]) == 0)
        {
            throw m.ValueError("range() arg 3 must not be zero");
        }

        return m.Heap.New(Kind.Range, Array.ConvertAll(startStopStep, bound => m.Pool.Int(m.ToIndex(bound))));
    }
}
