using System.Globalization;
using System.Text;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Implements <c>str</c> and <c>repr</c>.</summary>
internal static class Printing
{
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
    public static string Describe(this Machine m, Value value, Func<Value, string?> own) => m.Describe(value, own, 0);

    public static string FormatFloat(double number)
    {
        if (!double.IsFinite(number))
        {
            if (double.IsNaN(number))
            {
                return "nan";
            }

            return number > 0 ? "inf" : "-inf";
        }

        // .NET finds the same shortest digits as Python, and only places the point differently.
        var parts = Math.Abs(number).ToString("R", CultureInfo.InvariantCulture).Split('E');
        var all = parts[0].Replace(".", "", StringComparison.Ordinal);
        var point = parts[0].Split('.')[0].Length + (parts is [_, var power] ? int.Parse(power, null) : 0)
            - (all.Length - all.TrimStart('0').Length);
        var digits = all.Trim('0');
        return (double.IsNegative(number) ? "-" : "") + point switch
        {
            _ when number == 0 => "0.0",
            < -3 or > 16 => $"{digits.Insert(1, ".").TrimEnd('.')}e{point - 1:+00;-00}",
            <= 0 => $"0.{new string('0', -point)}{digits}",
            _ => point < digits.Length ? digits.Insert(point, ".") : digits.PadRight(point, '0') + ".0",
        };
    }

    private static string Repr(this Machine m, Value value, HashSet<Value> open)
    {
        using var nested = m.Nest();
        if (m.FindHook(value, "__repr__") is { IsSet: true } hook)
        {
            return m.ToText(m.CallQuietly(hook, value));
        }

        if (!open.Add(value))
        {
            return m.Heap.GetKind(value) == Kind.Dict ? "{...}" : "[...]";
        }

        var text = m.FormatValue(value, item => m.Repr(item, open), Budget.MaxItems);
        open.Remove(value);
        m.Budget.Spend(20 + (Budget.CheckLimit(text.Length) / 4));
        return text;
    }

    private static string Describe(this Machine m, Value value, Func<Value, string?> own, int depth)
    {
        var text = depth > 3 ? "…"
            : own(value) is { } better ? better
            : m.Heap.GetKind(value) == Kind.Instance && !m.GetClass(value).IsError ? m.DescribeInstance(value)
            : m.FormatValue(value, item => m.Describe(item, own, depth + 1), maxItems: 10);
        return text.Length > 200 ? text[..199] + "…" : text;
    }

    /// <summary>
    /// Describes an object by its name or ID, as for a thread or enum member, or else by a few attributes.
    /// </summary>
    private static string DescribeInstance(this Machine m, Value value)
    {
        var attributes = m.GetAttributes(value).ToArray().Chunk(2)
            .Where(each => m.ToText(each[0]) is not ['_' or '.', ..] && each[1].Tag != Tag.Definition)
            .Select(each => (Name: m.ToText(each[0]), Value: each[1])).ToList();
        var owner = m.GetClass(value);
        var isLibrary = Array.Exists(owner.Order, each => each is { Author: Author.Library, Body: not null });
        if (isLibrary && attributes.Find(each => each.Name is "name" or "hex").Value is { Tag: Tag.Text } name)
        {
            return m.ToText(name);
        }

        return $"{owner.Name}({string.Join(", ", attributes.Where(each => each.Value.Tag != Tag.Object).Take(3)
            .Select(each => $"{each.Name}={m.Describe(each.Value)}"))})";
    }

    private static string FormatValue(this Machine m, Value value, Func<Value, string> write, int maxItems)
    {
        string Listed(IEnumerable<string> parts)
        {
            var text = new StringBuilder();
            foreach (var (index, part) in parts.Take(maxItems + 1).Index())
            {
                Budget.CheckLimit(text.Append(index > 0 ? ", " : "").Append(index < maxItems ? part : "…").Length);
            }

            return text.ToString();
        }

        string Items(Value of) =>
            Listed(Enumerable.Range(0, (int)m.GetLength(of)).Select(at => write(m.ItemAt(of, at))));
        var owner = m.GetClass(value);
        return m.Heap.GetKind(value) switch
        {
            Kind.Immediate => m.FormatImmediate(value),
            Kind.List => $"[{Items(value)}]",
            Kind.Tuple => $"({Items(value)}{(m.GetLength(value) == 1 ? "," : "")})",
            Kind.Dict =>
                $"{{{Listed(m.GetItems(value).ToArray().Chunk(2).Select(e => $"{write(e[0])}: {write(e[1])}"))}}}",
            Kind.Set when m.GetLength(value) == 0 => $"{owner.Name}()",
            Kind.Set => owner == m.Types.Set ? $"{{{Items(value)}}}" : $"{owner.Name}({{{Items(value)}}})",
            Kind.Deque when m.GetOwn(value, m.Names.MaxLen) is { IsGiven: true } limit =>
                $"deque([{Items(value)}], maxlen={write(limit)})",
            Kind.Deque => $"deque([{Items(value)}])",
            Kind.View => $"dict_{Views[m.Heap[value, 1].Payload]}([{Items(value)}])",
            Kind.Range => $"range({write(m.Heap[value, 0])}, {write(m.Heap[value, 1])}"
                + (m.Heap[value, 2] == Value.Small(1) ? ")" : $", {write(m.Heap[value, 2])})"),
            _ when owner.IsError && m.GetOwn(value, m.Names.Args) is var args && m.Heap.GetKind(args) == Kind.Tuple =>
                $"{owner.Name}({Items(args)})",
            _ => m.FindFunctionCode(value) is { } code ? $"<function {code.Name}>" : $"<{owner.Name} object>",
        };
    }

    private static string FormatImmediate(this Machine m, Value value) => value.Tag switch
    {
        Tag.SmallInt or Tag.BigInt => m.ToInteger(value).ToString(CultureInfo.InvariantCulture),
        Tag.Float => FormatFloat(m.ToDouble(value)),
        Tag.Text => Quote(m.ToText(value)),
        Tag.Definition when m.Pool[value] is Class made => $"<class '{made.Name}'>",
        Tag.Definition => $"<{m.GetClass(value).Name} {m.Pool.FindDefinition(value)!.Name}>",
        _ when value.IsBool => value == Value.True ? "True" : "False",
        _ => value == Value.None ? "None" : "NotImplemented",
    };

    private static string Quote(string text)
    {
        var quote = text.AsSpan().Contains('\'') && !text.AsSpan().Contains('"') ? '"' : '\'';
        return quote + string.Concat(text.Select(each => each switch
        {
            '\n' => "\\n",
            '\r' => "\\r",
            '\t' => "\\t",
            _ when each == quote || each == '\\' => $"\\{each}",
            _ => char.IsControl(each) ? $"\\x{(int)each:x2}" : each.ToString(),
        })) + quote;
    }
}
