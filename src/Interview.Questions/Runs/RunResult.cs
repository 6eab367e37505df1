using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Questions.Families;
using Interview.Simulation.Races;

namespace Interview.Questions.Runs;

/// <summary>The values that a run ends with. An invalid formula throws a <see cref="FormatException"/>.</summary>
public sealed partial record RunResult(RunSetup Setup, ImmutableArray<(string Name, object Value)> Outputs)
{
    /// <summary>The name of the value that says whether every invariant holds.</summary>
    public const string Holds = "holds";

    /// <summary>A scenario's settings.</summary>
    public ImmutableArray<(string Name, object Value)> Inputs { get; init; } = [];

    /// <summary>A program's steps.</summary>
    public RaceRun? Race { get; init; }

    public bool Satisfies(string condition) => Evaluate(condition) switch
    {
        "true" => true,
        "false" => false,
        _ => throw new FormatException($"\"{condition}\" is neither true nor false."),
    };

    public string Evaluate(string formula)
    {
        RequireOutput(text: formula, formulas: formula);
        return Compute(formula);
    }

    /// <summary>Replaces each formula in the headline with its value. Returns null if there's no headline.</summary>
    /// <param name="decorate">Changes each value before it's inserted.</param>
    public string? FormatHeadline(Func<string, string>? decorate = null)
    {
        if (Setup.Headline is not { } template)
        {
            return null;
        }

        var placeholders = PlaceholderRegex().Matches(template).Select(match => match.Value);
        RequireOutput(template, formulas: string.Concat(placeholders));
        return Format(template, decorate);
    }

    /// <summary>Replaces each formula in braces with its value.</summary>
    internal string Format(string template, Func<string, string>? decorate = null) =>
        PlaceholderRegex().Replace(template, match =>
        {
            var formula = match.Value[1..^1];
            var value = ProseNumbers.GroupThousands(Compute(formula));
            return decorate is null ? value : decorate(value);
        });

    /// <summary>Converts a result's name to the one that formulas use.</summary>
    internal static string ToIdentifier(string name) => name.Replace('-', '_');

    [GeneratedRegex(@"\{[^{}]+\}", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex PlaceholderRegex();

    [GeneratedRegex(@"'[^']*'|\w+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex TokenRegex();

    /// <summary>Rejects a text that would come out the same in any run.</summary>
    private void RequireOutput(string text, string formulas)
    {
        var names = Outputs.Select(output => ToIdentifier(output.Name)).ToList();
        if (!TokenRegex().Matches(formulas).Any(token => names.Contains(token.Value, StringComparer.Ordinal)))
        {
            throw new FormatException($"\"{text}\" uses none of the run's results: {string.Join(", ", names)}.");
        }
    }

    private string Compute(string formula)
    {
        var (text, problem) = Formula.Compute(
            formula, name => Outputs.Concat(Inputs).FirstOrDefault(value => ToIdentifier(value.Name) == name).Value);
        return text ?? throw new FormatException($"\"{formula.Trim()}\" has no value: {problem}.");
    }
}
