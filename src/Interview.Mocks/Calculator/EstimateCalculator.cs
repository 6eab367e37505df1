using System.Collections.ObjectModel;
using System.Text.RegularExpressions;
using Interview.Questions;
using Interview.Questions.Kinds.Numeric;

namespace Interview.Mocks.Calculator;

/// <summary>Works out a typed estimate, for both its preview and its grade.</summary>
/// <remarks>An estimate can be anything that a quiz accepts as a number, or a formula.</remarks>
public static partial class EstimateCalculator
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
        | RegexOptions.CultureInvariant;

    /// <summary>Returns the value in the field's unit, or null if the text isn't one quantity of that kind.</summary>
    /// <param name="typed">Such as "6M / day", "6M / 86,400 = 70", or "seven".</param>
    /// <param name="unit">Such as "a second", "TB a day", or "links".</param>
    /// <param name="label">The field's label, which may name a currency or a period.</param>
    public static double? Calculate(string typed, string unit, string label)
    {
        var text = Whitespace.Replace(typed, " ").Trim();
        if (text.Length > FormulaParser.MaxLength || unit.Length + label.Length > FormulaParser.MaxLength)
        {
            return null;
        }

        // What follows the last equals sign is the candidate's own result.
        var parts = text.Split(['=', '≈'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var result = NumberPhrase.RemoveHedges(parts.LastOrDefault() ?? "");
        if (result is [.., '/' or '÷' or '*' or '×' or '+' or '-' or '^'])
        {
            return null; // an unfinished formula, whose operator would pass for a unit
        }

        var reading = AskedUnit.Of(unit, RichText.Of(label)).Read(result);
        double? number = reading.Problem is null ? (double)reading.Values[0] : null;
        var formula = EvaluateFormula(result, unit);

        // Only the field can tell that "11T" is terabytes, that "5m" is minutes, or that it asks for millions.
        var dependsOnField = Shorthand.IsMatch(result) || Evaluate($"1 {unit}") is { IsCount: true, Value: > 1 };
        var value = dependsOnField ? number ?? formula : formula ?? number;
        return value is >= 0 and < double.PositiveInfinity ? value : null;
    }

    private static double? EvaluateFormula(string text, string unit)
    {
        var formula = PeriodAdverb.Replace(text, match => $"per {GetPeriod(match.Value)}");

        // Whoever types "6M a day / 86,400" has already converted days to seconds.
        if (unit.EndsWith("a second", StringComparison.Ordinal) && DivisionByDaySeconds.IsMatch(formula))
        {
            formula = PerDay.Replace(formula, "");
        }

        if (Range.IsMatch(text) || Evaluate(formula) is not { } measure || Evaluate($"1 {unit}") is not { } target)
        {
            return null;
        }

        // A result without a unit is in the field's unit.
        if (measure.IsCount)
        {
            return unit == "%" && Percent.IsMatch(text) ? measure.Value * 100 : measure.Value;
        }

        if (measure.HasDimensionOf(target))
        {
            return measure.Value / target.Value;
        }

        // "3 GB" answers "TB a day", too.
        var size = Evaluate($"1 {unit.Split(' ', '/')[0]}");
        return size is not null && measure.HasDimensionOf(size) ? measure.Value / size.Value : null;
    }

    private static Measure? Evaluate(string formula) =>
        FormulaParser.Evaluate(formula, ReadOnlyDictionary<string, Measure>.Empty, allowsLabels: true);

    private static string GetPeriod(string adverb) =>
        adverb.Equals("daily", StringComparison.OrdinalIgnoreCase) ? "day" : adverb[..^"ly".Length];

    [GeneratedRegex(@"\s+", Options, Timeout.Infinite)]
    private static partial Regex Whitespace { get; }

    /// <summary>A number with one letter, or a fraction of a unit: "3/4 million" isn't 3 over 4 million.</summary>
    [GeneratedRegex("^([0-9.,]+ ?[a-z]|[1-9]/[2-9] [a-z ]+)$", Options, Timeout.Infinite)]
    private static partial Regex Shorthand { get; }

    [GeneratedRegex(@"\b(dai|hour|week|month|year)ly\b", Options, Timeout.Infinite)]
    private static partial Regex PeriodAdverb { get; }

    /// <summary>A division by the seconds in a day, which people often round to 100,000.</summary>
    [GeneratedRegex(
        @"([/÷]|divided by) ?(86[, ]?400|86\.4k|100[, ]?000|100k|1e5|10\^5)(?![0-9.,])", Options, Timeout.Infinite)]
    private static partial Regex DivisionByDaySeconds { get; }

    [GeneratedRegex(@" ?(/ ?|\b(per|a|each|every) )day\b", Options, Timeout.Infinite)]
    private static partial Regex PerDay { get; }

    [GeneratedRegex("%|percent", Options, Timeout.Infinite)]
    private static partial Regex Percent { get; }

    /// <summary>Two guesses, such as "100-50", which would otherwise be a subtraction.</summary>
    [GeneratedRegex(@"^[0-9.,]+ ?\p{L}* ?[-–] ?[0-9.,]+[\p{L} /]*$", Options, Timeout.Infinite)]
    private static partial Regex Range { get; }
}
