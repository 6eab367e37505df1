using System.Globalization;
using System.Numerics;
using System.Text.RegularExpressions;
using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Format specifications, and the three ways to use them: <c>format</c>, <c>str.format</c>, and %.</summary>
internal static partial class Formatting
{
    // These take linear time, and a time limit would make verdicts depend on the machine.
    [GeneratedRegex("""
        ^(?:(?<fill>.)?(?<align>[<>^=]))?(?<sign>[-+\ ])?(?<zero>0)?(?<width>[0-9]{1,9})?(?<group>[,_])?
        (?:\.(?<precision>[0-9]{1,2}))?(?<type>[bdefgosxX%])?$
        """, RegexOptions.IgnorePatternWhitespace, Timeout.Infinite)]
    private static partial Regex Spec { get; }

    [GeneratedRegex(
        @"\{\{|\}\}|\{(?<field>[^{}!:]*)(?:!(?<conversion>[rs]))?(?::(?<spec>[^{}]*(?:\{\w*)?))?\}",
        RegexOptions.None,
        Timeout.Infinite)]
    private static partial Regex Field { get; }

    [GeneratedRegex(
        @"%(?:\((?<key>\w+)\))?(?<flags>[-+ 0]{0,4})(?<size>[0-9]{0,9}(?:\.[0-9]{1,2})?)(?<type>.?)",
        RegexOptions.None,
        Timeout.Infinite)]
    private static partial Regex Percent { get; }

    public static string Format(this Machine m, Value value, string spec)
    {
        if (m.FindHook(value, "__format__") is { IsSet: true } hook)
        {
            return m.ToText(m.CallQuietly(hook, value, m.Pool.Text(spec)));
        }

        if (spec.Length == 0)
        {
            return m.Str(value);
        }

        m.Budget.Spend(200);
        value = m.Unwrap(value);
        var match = Spec.Match(spec) is { Success: true } found
            ? found
            : throw new UnsupportedException($"The judge doesn't support the format `{spec}`. Use a simpler one.");
        string Part(string name) => match.Groups[name].Value;
        int? precision = Part("precision") is [_, ..] digits ? int.Parse(digits, null) : null;
        var (sign, text) = value.IsNumber
            ? m.FormatNumber(value, Part("type"), precision)
            : ("", Part("type") is "" or "s" ? m.ToText(value) : throw m.BadCode(Part("type"), value));
        if (sign.Length == 0 && value.IsNumber)
        {
            sign = Part("sign").Trim('-');
        }

        text = value.IsNumber
            ? GroupDigits(text, Part("group"))
            : text[..Math.Min(text.Length, precision ?? text.Length)];
        var fill = (Part("fill") + Part("zero") + " ")[0];
        var room = Budget.CheckLimit(int.Parse("0" + Part("width"), null) - sign.Length - text.Length);
        return (Part("align") + (!value.IsNumber ? "<" : Part("zero").Length > 0 ? "=" : ">"))[0] switch
        {
            '<' => sign + text + new string(fill, room),
            '>' => new string(fill, room) + sign + text,
            '=' => sign + new string(fill, room) + text,
            _ => new string(fill, room / 2) + sign + text + new string(fill, room - (room / 2)),
        };
    }

    /// <summary>Implements <c>str.format</c>.</summary>
    public static string Fill(this Machine m, string template, Value[] positional, Value named)
    {
        var next = 0;
        return m.ReplaceMatches(Field, template, match =>
        {
            var field = match.Groups["field"].Value;
            if (match.Value is "{{" or "}}" || field.AsSpan().ContainsAny('.', '['))
            {
                if (field.Length != 0)
                {
                    throw new UnsupportedException(
                        "The judge's `format` can't look up attributes or items. Use an f-string.");
                }

                return match.Value[..1];
            }

            var index = field.Length == 0 ? next++ : int.TryParse(field, NumberStyles.None, null, out var n) ? n : -1;
            var value = index < 0 ? m.Required(named, field)
                : index < positional.Length ? positional[index]
                : throw m.Error("IndexError", $"Replacement index {index} out of range for positional args tuple");
            return m.Format(m.ApplyConversion(value, match.Groups["conversion"].Value), match.Groups["spec"].Value);
        });
    }

    /// <summary>Implements the <c>%</c> string formatting operator.</summary>
    public static string Interpolate(this Machine m, string template, Value arguments)
    {
        var left = new Queue<Value>(m.Heap.GetKind(arguments) == Kind.Tuple ? m.Materialize(arguments) : [arguments]);
        var text = m.ReplaceMatches(Percent, template, match =>
        {
            var key = match.Groups["key"].Value;
            var flags = match.Groups["flags"].Value;
            var type = match.Groups["type"].Value;
            if (type == "%")
            {
                return type;
            }

            var value = key.Length > 0 && m.Heap.GetKind(arguments) == Kind.Dict ? m.Required(arguments, key)
                : left.TryDequeue(out var next) ? next
                : throw m.TypeError("not enough arguments for format string");
            value = type is "d" or "i" && !value.IsInt
                ? m.FloatToInt(Math.Truncate(m.ToDouble(value)))
                : m.ApplyConversion(value, type);
            bool Has(char flag) => flags.Contains(flag, StringComparison.Ordinal);
            var layout = (Has('-') ? "<" : Has('0') ? "" : ">") + (Has('+') ? "+" : "")
                + (Has('0') && !Has('-') ? "0" : "");
            var code = type == "r" ? "s" : type == "i" ? "d" : type;
            return m.Format(value, layout + match.Groups["size"].Value + code);
        });
        if (left.Count == 0 || m.Heap.GetKind(arguments) is Kind.Dict or Kind.List)
        {
            return text;
        }

        throw m.TypeError("not all arguments converted during string formatting");
    }

    private static string ReplaceMatches(this Machine m, Regex pattern, string template, Func<Match, string> replace)
    {
        var length = 0;
        m.Budget.Spend(50 + template.Length);
        return pattern.Replace(template, match =>
        {
            var part = replace(match);
            m.Budget.Spend(100);
            Budget.CheckLimit(length += part.Length);
            return part;
        });
    }

    private static Value Required(this Machine m, Value dict, string key)
    {
        if (m.Get(dict, m.Pool.Text(key)) is not { IsSet: true } value)
        {
            throw m.KeyError(m.Pool.Text(key));
        }

        return value;
    }

    private static Value ApplyConversion(this Machine m, Value value, string conversion)
    {
        if (conversion is "r" or "s")
        {
            return m.Pool.Text(conversion == "r" ? m.Repr(value) : m.Str(value));
        }

        return value;
    }

    private static PythonException BadCode(this Machine m, string type, Value value) =>
        m.ValueError($"Unknown format code '{type}' for object of type '{m.GetClass(value).Name}'");

    private static (string Sign, string Digits) FormatNumber(this Machine m, Value value, string type, int? precision)
    {
        if (value.IsInt && type is "" or "d" or "b" or "o" or "x" or "X")
        {
            var whole = m.ToInteger(value);
            var radix = type switch { "b" => 2, "o" => 8, "x" or "X" => 16, _ => 10 };
            var digits = "";
            for (var rest = BigInteger.Abs(whole); rest > 0 || digits.Length == 0; rest /= radix)
            {
                m.Budget.Spend(10 + (digits.Length / 8));
                digits = "0123456789abcdef"[(int)(rest % radix)] + digits;
            }

            return (whole < 0 ? "-" : "", type == "X" ? digits.ToUpperInvariant() : digits);
        }

        var real = m.ToDouble(value) * (type == "%" ? 100 : 1);
        return (double.IsNegative(real) && !double.IsNaN(real) ? "-" : "", type switch
        {
            not ("" or "e" or "f" or "g" or "%") => throw m.BadCode(type, value),
            _ when !double.IsFinite(real) || (type, precision) is ("", null) => Printing.FormatFloat(Math.Abs(real)),
            "f" or "%" => FormatFixed(Math.Abs(real), precision ?? 6) + type.Trim('f'),
            "e" => Math.Abs(real).ToString($"0.{new string('0', precision ?? 6)}e+00", CultureInfo.InvariantCulture),
            _ => Math.Abs(real).ToString($"g{Math.Max(precision ?? 6, 1)}", CultureInfo.InvariantCulture),
        });
    }

    private static string FormatFixed(double number, int places)
    {
        var digits = Arithmetic.Scale(number, places).ToString(CultureInfo.InvariantCulture).PadLeft(places + 1, '0');
        return places == 0 ? digits : digits.Insert(digits.Length - places, ".");
    }

    private static string GroupDigits(string digits, string separator)
    {
        for (var at = digits.TakeWhile(char.IsAsciiDigit).Count() - 3; at > 0 && separator.Length > 0; at -= 3)
        {
            digits = digits.Insert(at, separator);
        }

        return digits;
    }
}
