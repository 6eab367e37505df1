using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Questions.Reading;

namespace Interview.Questions.Families;

/// <summary>The text of a family's file and the values to fill in.</summary>
/// <param name="Template">The text, in which <c>{n}</c> stands for a value and <c>{= n + 1}</c> is computed.</param>
/// <param name="Scenario">The family's scenario link with placeholders, or null if there is none.</param>
/// <param name="Varied">The values drawn, by name.</param>
internal sealed partial record VariantText(
    string Template, string? Scenario, ImmutableSortedDictionary<string, string> Varied)
{
    private const string Placeholder = @"\{(=(?<formula>[^{}\n]+(\n[^{}\n]+)*)|(?<name>[a-z][a-z0-9-]*))\}";

    /// <summary>Reports the formulas that have syntax errors.</summary>
    /// <param name="template">The text of a family's file.</param>
    /// <param name="faults">Where to report them.</param>
    public static void CheckFormulas(string template, FaultList faults)
    {
        foreach (var hole in HolesRegex().Matches(template).Where(hole => hole.Groups["formula"].Success))
        {
            if (Formula.Problem(OnOneLine(hole.Groups["formula"].Value)) is { } problem)
            {
                Report(template, hole, problem, faults);
            }
        }
    }

    /// <summary>Removes the placeholders from a template, preserving the line count.</summary>
    /// <param name="template">The text of a family's file.</param>
    public static string StripPlaceholders(string template) =>
        HolesRegex().Replace(template, hole => new string('\n', hole.ValueSpan.Count('\n')));

    /// <summary>Substitutes the values into the template, and reports unresolved placeholders.</summary>
    /// <remarks>
    /// The line count is preserved: line breaks within a formula move to the end of its paragraph, where blank lines
    /// are harmless.
    /// </remarks>
    public string Fill(FaultList faults)
    {
        var values = Values();
        var owed = 0;
        return HolesAndBreaksRegex().Replace(Template, place =>
        {
            if (place.Value == "\n")
            {
                var lines = new string('\n', 1 + owed);
                owed = 0;
                return lines;
            }

            var (text, problem) = Value(place, values);
            if (text is null)
            {
                Report(Template, place, problem, faults);
            }

            owed += place.ValueSpan.Count('\n');
            if (text is null)
            {
                return "?";
            }

            return ProseNumbers.IsProse(Template, place.Index) ? ProseNumbers.GroupThousands(text) : text;
        });
    }

    /// <summary>Evaluates a condition against this variant's values.</summary>
    public FormulaResult Meets(string condition) => Formula.Compute(condition, Values().Number);

    private static FormulaResult Value(Match hole, VariantValues values)
    {
        if (hole.Groups["formula"] is { Success: true } formula)
        {
            return Formula.Compute(OnOneLine(formula.Value), values.Number);
        }

        return new FormulaResult(
            values.Text(hole.Groups["name"].Value), "it is neither varied nor a fact of the scenario");
    }

    /// <summary>Resolves names. The scenario link uses only drawn values, while other text can use facts.</summary>
    private VariantValues Values()
    {
        var drawn = new VariantValues(Varied, () => null);
        return new VariantValues(
            Varied,
            () => Scenario is null
                ? null
                : HolesRegex().Replace(Scenario, hole => Value(hole, drawn).Text ?? hole.Value));
    }

    private static void Report(string template, Match hole, string? problem, FaultList faults) =>
        faults.Add(
            1 + template.AsSpan(0, hole.Index).Count('\n'),
            $"{OnOneLine(hole.Value)} has no value: {problem}.",
            "Correct it, or name it under vary:.");

    /// <summary>Unwraps a multiline formula, removing any block quote markers.</summary>
    private static string OnOneLine(string formula) =>
        formula.Contains('\n', StringComparison.Ordinal)
            ? string.Join(' ', formula.Split('\n').Select(line => line.Trim().TrimStart('>', ' ')))
            : formula;

    // No timeout: a replacement may run a scenario, and no input makes the patterns themselves slow.
    [GeneratedRegex(Placeholder, RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex HolesRegex();

    /// <summary>Matches placeholders, and line breaks that precede a blank line.</summary>
    [GeneratedRegex(Placeholder + @"|\n(?=\n)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex HolesAndBreaksRegex();
}
