using System.Text.RegularExpressions;
using Interview.Questions.Runs;
using Interview.Questions.Scripts;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Checking;

/// <summary>Computes the right option of a mock's prediction from its run, with the formulas of the bank.</summary>
/// <remarks>A formula without a value throws a <see cref="FormatException"/>.</remarks>
public sealed class PredictionProof(DrillPrediction prediction, ScenarioRun run)
{
    /// <summary>The name under which a headline finds the value of the prediction's formula.</summary>
    private const string AnswerName = "answer";

    private RunResult Result =>
        field ??= new ScenarioSetup(prediction.Run) { Headline = prediction.Headline }.CreateResult(run);

    /// <summary>The answer that the run gives, or null if the prediction has no formula.</summary>
    private string? Value
    {
        get
        {
            if (prediction.Answer is not { } answer)
            {
                return null;
            }

            // An answer of several parts, such as "{value} and {value_b}", is written like a headline.
            var template = answer.Contains('{', StringComparison.Ordinal) ? answer : $"{{{answer}}}";
            return (Result with { Setup = Result.Setup with { Headline = template } }).FormatHeadline();
        }
    }

    /// <summary>Returns null if the prediction keeps the scenario's own headline.</summary>
    public string? FormatHeadline()
    {
        if (Value is not { } value)
        {
            return Result.FormatHeadline();
        }

        return (Result with { Outputs = Result.Outputs.Insert(0, (AnswerName, value)) }).FormatHeadline();
    }

    /// <summary>Says how the key disagrees with the run or with its headline, or returns null.</summary>
    /// <param name="headline">The sentence that the candidate sees above the run.</param>
    public string? FindProblem(string headline)
    {
        var key = prediction.Options[0];
        if (Value is { } value)
        {
            if (!States(key, value))
            {
                return $"The key says \"{key}\", but the run gives \"{value}\".";
            }

            if (prediction.Options.Skip(1).FirstOrDefault(option => States(option, value)) is { } wrong)
            {
                return $"The run gives \"{value}\", which fits the wrong option \"{wrong}\", too.";
            }

            if (!States(headline, value))
            {
                return $"The run gives \"{value}\", but its headline doesn't say so: \"{headline}\"";
            }
        }

        // This compares units, too, so that "4 seconds" can't pass for 4 minutes.
        var shown = NumberInText.FindAll(headline).ToList();
        var missing = NumberInText.FindAll(key).FirstOrDefault(number => !shown.Exists(number.IsConfirmedBy));
        return missing is null ? null : $"The key says \"{missing.Text}\", but the headline doesn't: \"{headline}\"";
    }

    /// <summary>Whether a text has the value as whole words, and not as a part of a number, as 5 is of -0.5.</summary>
    private static bool States(string text, string value) => value.Length > 0 && Regex.IsMatch(
        text,
        $@"(?<![\w\-−]|\d[.,:]){Regex.Escape(value)}(?!\w|[.,:]\d)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        Regex.InfiniteMatchTimeout);
}
