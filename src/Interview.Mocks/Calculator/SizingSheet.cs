using System.Text.RegularExpressions;

namespace Interview.Mocks.Calculator;

/// <summary>Works out a sheet of estimates, in which a line can name its result for the lines below it.</summary>
public sealed partial class SizingSheet
{
    private const string Mismatch = "?";
    private const RegexOptions Options = RegexOptions.ExplicitCapture;

    private readonly Dictionary<string, Measure> _names = [with(StringComparer.OrdinalIgnoreCase)];

    /// <summary>Returns each line's result: text such as "69/s", "?" if its units don't match, or nothing.</summary>
    public static string[] Calculate(string text) => [.. text.Split('\n').Select(new SizingSheet().CalculateLine)];

    private string CalculateLine(string line)
    {
        // A longer line is prose.
        if (line.Length > FormulaParser.MaxLength)
        {
            return "";
        }

        // "- writes = 6M / 86,400 s = 69/s # at noon" has a bullet, a name, a formula, its result, and a comment.
        var parts = Separator.Split(Whitespace.Replace(BulletOrComment.Replace(line, ""), " ").Trim());
        var startsWithFormula = FormulaStart.IsMatch(parts[0]) && EvaluateUnnamed(parts[0]) is not null;
        if (parts is [var name, { Length: > 0 } formula, ..] && !startsWithFormula)
        {
            return Format(Define(name, formula));
        }

        var result = IsCalculation(parts[0]) ? Format(EvaluateUnnamed(parts[0])) : "";
        return IsEcho(result, parts[0]) ? "" : result;
    }

    private Measure? Define(string name, string formula)
    {
        var value = FormulaParser.Evaluate(formula, _names, allowsLabels: true);
        if (value is { IsMismatch: false })
        {
            _names[name] = value;
        }
        else
        {
            _names.Remove(name);
        }

        return value;
    }

    /// <summary>Without a name, a number that's followed by other words is prose.</summary>
    private Measure? EvaluateUnnamed(string formula) => FormulaParser.Evaluate(formula, _names, allowsLabels: false);

    private static string Format(Measure? value)
    {
        if (value is { IsMismatch: true })
        {
            return Mismatch;
        }

        return value is not null && double.IsFinite(value.Value) ? MeasureFormatter.Format(value) ?? Mismatch : "";
    }

    private static bool IsCalculation(string text) => DigitOrOperator.IsMatch(text) && !Figure.IsMatch(text);

    private static bool IsEcho(string result, string formula) =>
        Whitespace.Replace(result, "").Equals(Whitespace.Replace(formula, ""), StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex(@"^\s*([-*•–→]|[0-9]+[.)])\s+|(^|(?<=\s))(#|//).*", Options, Timeout.Infinite)]
    private static partial Regex BulletOrComment { get; }

    [GeneratedRegex(@"\s+", Options, Timeout.Infinite)]
    private static partial Regex Whitespace { get; }

    [GeneratedRegex(" ?[=≈→:] ?", Options, Timeout.Infinite)]
    private static partial Regex Separator { get; }

    [GeneratedRegex("^[0-9(.]", Options, Timeout.Infinite)]
    private static partial Regex FormulaStart { get; }

    [GeneratedRegex("[0-9+*×·/^]", Options, Timeout.Infinite)]
    private static partial Regex DigitOrOperator { get; }

    /// <summary>A bare number such as a year, "24/7", a range such as "10-20 ms", or a date.</summary>
    [GeneratedRegex(@"^([0-9., ]+|24/7|[0-9]+([-–][0-9]+){1,2}( ?\p{L}+)?)$", Options, Timeout.Infinite)]
    private static partial Regex Figure { get; }
}
