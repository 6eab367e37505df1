using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Questions.Reading;

namespace Interview.Questions.Families;

/// <summary>The text of a family's file and the values to fill in.</summary>
/// <param name="Template">The text, in which <c>{n}</c> stands for a value and <c>{= n + 1}</c> is computed.</param>
/// <param name="Scenario">The family's scenario link with placeholders, or null if there is none.</param>
/// <param name="Varied">The values drawn, by name.</param>
public sealed partial record VariantText(
    string Template, string? Scenario, ImmutableSortedDictionary<string, string> Varied)
{
    private const string PlaceholderPattern = @"\{(=(?<formula>[^{}\n]+(\n[^{}\n]+)*)|(?<name>[a-z][a-z0-9-]*))\}";

    /// <summary>Reports the formulas that have syntax errors.</summary>
    /// <param name="template">The text of a family's file.</param>
    /// <param name="faults">Where to report them.</param>
    internal static void CheckFormulas(string template, FaultList faults)
    {
        var formulas = PlaceholderRegex().Matches(template).Where(match => match.Groups["formula"].Success);
        foreach (var placeholder in formulas)
        {
            if (Formula.Problem(OnOneLine(placeholder.Groups["formula"].Value)) is { } problem)
            {
                Report(template, placeholder, problem, faults);
            }
        }
    }

    /// <summary>Removes the placeholders from a template, preserving the line count.</summary>
    /// <param name="template">The text of a family's file.</param>
    internal static string StripPlaceholders(string template) =>
        PlaceholderRegex().Replace(template, placeholder => new string('\n', placeholder.ValueSpan.Count('\n')));

    /// <summary>Substitutes the values into the template, and reports unresolved placeholders.</summary>
    /// <remarks>
    /// The line count is preserved: line breaks within a formula move to the end of its paragraph, where blank lines
    /// are harmless.
    /// </remarks>
    internal string Fill(FaultList faults)
    {
        var values = Values();
        var pendingLineBreaks = 0;
        return PlaceholderOrBreakRegex().Replace(Template, match =>
        {
            if (match.Value == "\n")
            {
                var lineBreaks = new string('\n', 1 + pendingLineBreaks);
                pendingLineBreaks = 0;
                return lineBreaks;
            }

            pendingLineBreaks += match.ValueSpan.Count('\n');
            var (text, problem) = Value(match, values);
            if (text is null)
            {
                Report(Template, match, problem, faults);
                return "?";
            }

            return ProseNumbers.IsProse(Template, match.Index) ? ProseNumbers.GroupThousands(text) : text;
        });
    }

    /// <summary>Evaluates a condition against this variant's values.</summary>
    internal FormulaResult Meets(string condition) => Formula.Compute(condition, Values().Number);

    private static FormulaResult Value(Match placeholder, VariantValues values)
    {
        if (placeholder.Groups["formula"] is { Success: true } formula)
        {
            return Formula.Compute(OnOneLine(formula.Value), values.Number);
        }

        return new FormulaResult(
            values.Text(placeholder.Groups["name"].Value), "it is neither varied nor a fact of the scenario");
    }

    /// <summary>Resolves names. The scenario link uses only drawn values, while other text can use facts.</summary>
    private VariantValues Values() => new(Varied, FillScenarioLink);

    private string? FillScenarioLink()
    {
        if (Scenario is null)
        {
            return null;
        }

        var drawn = new VariantValues(Varied, () => null);
        return PlaceholderRegex().Replace(Scenario, placeholder => Value(placeholder, drawn).Text ?? placeholder.Value);
    }

    private static void Report(string template, Match placeholder, string? problem, FaultList faults) =>
        faults.Add(
            1 + template.AsSpan(0, placeholder.Index).Count('\n'),
            $"{OnOneLine(placeholder.Value)} has no value: {problem}.",
            "Correct it, or name it under vary:.");

    /// <summary>Unwraps a multiline formula, removing any block quote markers.</summary>
    private static string OnOneLine(string formula)
    {
        if (!formula.Contains('\n', StringComparison.Ordinal))
        {
            return formula;
        }

        return string.Join(' ', formula.Split('\n').Select(line => line.Trim().TrimStart('>', ' ')));
    }

    // No timeout: a replacement may run a scenario, and no input makes the patterns themselves slow.
    [GeneratedRegex(PlaceholderPattern, RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex PlaceholderRegex();

    /// <summary>Matches placeholders, and line breaks that precede a blank line.</summary>
    [GeneratedRegex(PlaceholderPattern + @"|\n(?=\n)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex PlaceholderOrBreakRegex();
}
