using System.Globalization;
using System.Text;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Implements <c>str</c> and <c>repr</c>.</summary>
internal static class Printing
{
    private const int MaxDescriptionDepth = 3;
    private const int MaxDescriptionLength = 200;
    private const int MaxDescribedAttributes = 3;

    private static readonly string[] Views = ["keys", "values", "items"];

    public static string Str(this Machine m, Value value)
    {
        if (value.Tag == Tag.Text)
        {
            return m.ToText(value);
        }

        if (m.FindHook(value, "__str__") is { IsSet: true } hook)
        {
            return m.ToText(m.CallQuietly(hook, value));
        }

        if (m.GetClass(value).IsError)
        {
            return m.GetMessage(value, Repr);
        }

        return m.Repr(value);
    }

    public static string Repr(this Machine m, Value value) => m.Repr(value, []);

    /// <summary>Returns a short description of a value. It runs no Python and never fails.</summary>
    public static string Describe(this Machine m, Value value) => m.Describe(value, _ => null, depth: 0);

    /// <summary>Returns a short description of a value, with a callback that can override it.</summary>
    public static string Describe(this Machine m, Value value, Func<Value, string?> own) =>
        m.Describe(value, own, depth: 0);

    public static string FormatFloat(double number)
    {
        if (double.IsNaN(number))
        {
            return "nan";
        }

        var sign = double.IsNegative(number) ? "-" : "";
        return sign + FormatMagnitude(Math.Abs(number));
    }

    private static string FormatMagnitude(double number)
    {
        if (double.IsInfinity(number))
        {
            return "inf";
        }

        if (number == 0)
        {
            return "0.0";
        }

        // .NET finds the same shortest digits as Python, and only places the point differently.
        var parts = number.ToString("R", CultureInfo.InvariantCulture).Split('E');
        var exponent = parts.Length == 2 ? int.Parse(parts[1], null) : 0;
        var allDigits = parts[0].Replace(".", "", StringComparison.Ordinal);
        var leadingZeros = allDigits.Length - allDigits.TrimStart('0').Length;
        var point = parts[0].Split('.')[0].Length + exponent - leadingZeros;
        var digits = allDigits.Trim('0');
        return point switch
        {
            // Python uses scientific notation below 1e-4, and from 1e16 on.
            < -3 or > 16 => $"{digits.Insert(1, ".").TrimEnd('.')}e{point - 1:+00;-00}",
            <= 0 => $"0.{new string('0', -point)}{digits}",
            _ => point < digits.Length ? digits.Insert(point, ".") : digits.PadRight(point, '0') + ".0",
        };
    }

    private static string Repr(this Machine m, Value value, HashSet<Value> ancestors)
    {
        using var nested = m.Nest();
        if (m.FindHook(value, "__repr__") is { IsSet: true } hook)
        {
            return m.ToText(m.CallQuietly(hook, value));
        }

        if (!ancestors.Add(value))
        {
            return m.Heap.GetKind(value) == Kind.Dict ? "{...}" : "[...]";
        }

        var text = m.FormatValue(value, item => m.Repr(item, ancestors), Budget.MaxItems);
        ancestors.Remove(value);
        m.Budget.Spend(20 + (Budget.CheckLimit(text.Length) / 4));
        return text;
    }

    private static string Describe(this Machine m, Value value, Func<Value, string?> describeCustom, int depth)
    {
        if (depth > MaxDescriptionDepth)
        {
            return "…";
        }

        if (describeCustom(value) is { } custom)
        {
            return Truncate(custom);
        }

        if (m.Heap.GetKind(value) == Kind.Instance && !m.GetClass(value).IsError)
        {
            return Truncate(m.DescribeInstance(value));
        }

        return Truncate(m.FormatValue(value, item => m.Describe(item, describeCustom, depth + 1), maxItems: 10));
    }

    private static string Truncate(string text) =>
        text.Length > MaxDescriptionLength ? text[..(MaxDescriptionLength - 1)] + "…" : text;

    /// <summary>
    /// Describes an object by its name or ID, as for a thread or enum member, or else by a few attributes.
    /// </summary>
    private static string DescribeInstance(this Machine m, Value value)
    {
        var attributes = m.GetAttributes(value).ToArray().Chunk(2)
            .Select(pair => (Name: m.ToText(pair[0]), Value: pair[1]))
            .Where(attribute => attribute.Name is not ['_' or '.', ..] && attribute.Value.Tag != Tag.Definition)
            .ToList();
        var owner = m.GetClass(value);
        var isLibrary = Array.Exists(owner.Order, each => each is { Author: Author.Library, Body: not null });
        if (isLibrary && attributes.Find(each => each.Name is "name" or "hex").Value is { Tag: Tag.Text } name)
        {
            return m.ToText(name);
        }

        var shown = attributes.Where(each => each.Value.Tag != Tag.Object).Take(MaxDescribedAttributes)
            .Select(each => $"{each.Name}={m.Describe(each.Value)}");
        return $"{owner.Name}({string.Join(", ", shown)})";
    }

    private static string JoinItems(IEnumerable<string> items, int maxItems)
    {
        var text = new StringBuilder();
        foreach (var (index, item) in items.Take(maxItems + 1).Index())
        {
            if (index > 0)
            {
                text.Append(", ");
            }

            text.Append(index < maxItems ? item : "…");
            Budget.CheckLimit(text.Length);
        }

        return text.ToString();
    }

    private static string FormatValue(this Machine m, Value value, Func<Value, string> write, int maxItems)
    {
        string Items(Value of) =>
            JoinItems(Enumerable.Range(0, (int)m.GetLength(of)).Select(at => write(m.ItemAt(of, at))), maxItems);
        string Entries() => JoinItems(
            m.GetItems(value).ToArray().Chunk(2).Select(entry => $"{write(entry[0])}: {write(entry[1])}"), maxItems);

        var owner = m.GetClass(value);
        return m.Heap.GetKind(value) switch
        {
            Kind.Immediate => m.FormatImmediate(value),
            Kind.List => $"[{Items(value)}]",
            Kind.Tuple => $"({Items(value)}{(m.GetLength(value) == 1 ? "," : "")})",
            Kind.Dict => $"{{{Entries()}}}",
            Kind.Set when m.GetLength(value) == 0 => $"{owner.Name}()",
            Kind.Set => owner == m.Types.Set ? $"{{{Items(value)}}}" : $"{owner.Name}({{{Items(value)}}})",
            Kind.Deque when m.GetOwn(value, m.Names.MaxLen) is { IsGiven: true } limit =>
                $"deque([{Items(value)}], maxlen={write(limit)})",
            Kind.Deque => $"deque([{Items(value)}])",
            Kind.View => $"dict_{Views[m.Heap[value, HeapField.View.Part].Payload]}([{Items(value)}])",
            Kind.Range => m.FormatRange(value, write),
            _ when m.FindErrorArguments(value) is { IsSet: true } args => $"{owner.Name}({Items(args)})",
            _ => m.FindFunctionCode(value) is { } code ? $"<function {code.Name}>" : $"<{owner.Name} object>",
        };
    }

    private static string FormatRange(this Machine m, Value range, Func<Value, string> write)
    {
        var bounds = $"{write(m.Heap[range, HeapField.Range.Start])}, {write(m.Heap[range, HeapField.Range.Stop])}";
        var step = m.Heap[range, HeapField.Range.Step];
        return step == Value.Small(1) ? $"range({bounds})" : $"range({bounds}, {write(step)})";
    }

    /// <summary>The tuple of an exception's arguments; unset for any other value.</summary>
    private static Value FindErrorArguments(this Machine m, Value value)
    {
        if (!m.GetClass(value).IsError)
        {
            return Value.Unset;
        }

        var args = m.GetOwn(value, m.Names.Args);
        return m.Heap.GetKind(args) == Kind.Tuple ? args : Value.Unset;
    }

    private static string FormatImmediate(this Machine m, Value value) => value.Tag switch
    {
        Tag.SmallInt or Tag.BigInt => m.ToInteger(value).ToString(CultureInfo.InvariantCulture),
        Tag.Float => FormatFloat(m.ToDouble(value)),
        Tag.Text => Quote(m.ToText(value)),
        Tag.Definition when m.Pool[value] is Class type => $"<class '{type.Name}'>",
        Tag.Definition => $"<{m.GetClass(value).Name} {m.Pool.FindDefinition(value)!.Name}>",
        _ when value.IsBool => value == Value.True ? "True" : "False",
        _ => value == Value.None ? "None" : "NotImplemented",
    };

    private static string Quote(string text)
    {
        var quote = text.AsSpan().Contains('\'') && !text.AsSpan().Contains('"') ? '"' : '\'';
        return quote + string.Concat(text.Select(character => Escape(character, quote))) + quote;
    }

    private static string Escape(char character, char quote) => character switch
    {
        '\n' => "\\n",
        '\r' => "\\r",
        '\t' => "\\t",
        _ when character == quote || character == '\\' => $"\\{character}",
        _ => char.IsControl(character) ? $"\\x{(int)character:x2}" : character.ToString(),
    };
}
