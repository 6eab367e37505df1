using System.Globalization;
using Interview.Mocks.Estimates;
using Interview.Questions;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Solo;

/// <summary>What the candidate typed for an estimate. The member names are persisted.</summary>
/// <param name="Value">Its value in the estimate's unit, or null if it's blank or unreadable.</param>
internal sealed record GivenEstimate(string Text, double? Value, EstimateVerdict Verdict)
{
    public bool IsRight => Verdict == EstimateVerdict.InRange;

    public bool IsUnreadable => Value is null && Text.Length > 0;

    /// <summary>Reads an estimate, and checks it against its range.</summary>
    /// <param name="calculated">The result of the page's calculator, if that could read the text.</param>
    public static GivenEstimate Read(ExpectedNumber expected, string text, string? calculated)
    {
        var value = text.Length == 0 ? null : ParseResult(calculated) ?? ReadAsInQuiz(expected, text);
        if (value is not >= 0)
        {
            return new GivenEstimate(text, Value: null, EstimateVerdict.Skipped);
        }

        if (EstimateChecker.Matches(value.Value, expected))
        {
            return new GivenEstimate(text, value, EstimateVerdict.InRange);
        }

        return new GivenEstimate(text, value, value < expected.From ? EstimateVerdict.TooLow : EstimateVerdict.TooHigh);
    }

    private static double? ParseResult(string? text) =>
        double.TryParse(text, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value) ? value : null;

    /// <summary>The quiz's reader knows words and decimal commas, as in "seven" and "1,5 TB".</summary>
    private static double? ReadAsInQuiz(ExpectedNumber expected, string text)
    {
        var reading = AskedUnit.Of(expected.Unit, RichText.Of(EstimateStep.GetLabel(expected))).Read(text);
        return reading.Problem is null ? (double)reading.Values[0] : null;
    }
}

/// <summary>The member names are persisted.</summary>
internal enum EstimateVerdict
{
    Skipped,
    InRange,
    TooLow,
    TooHigh,
}
