using Interview.Mocks.Calculator;
using Interview.Mocks.Estimates;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Solo;

/// <summary>What the candidate typed for an estimate. The member names are persisted.</summary>
/// <param name="Value">Its value in the estimate's unit, or null if it's blank or unreadable.</param>
public sealed record GivenEstimate(string Text, double? Value, EstimateVerdict Verdict)
{
    public bool IsRight => Verdict == EstimateVerdict.InRange;

    public bool IsUnreadable => Value is null && Text.Length > 0;

    /// <summary>Reads an estimate, and checks it against its range.</summary>
    internal static GivenEstimate Read(ExpectedNumber expected, string text)
    {
        var value = EstimateCalculator.Calculate(text, expected.Unit, EstimateStep.GetLabel(expected));
        if (value is null)
        {
            return new GivenEstimate(text, Value: null, EstimateVerdict.Skipped);
        }

        if (EstimateChecker.Matches(value.Value, expected))
        {
            return new GivenEstimate(text, value, EstimateVerdict.InRange);
        }

        return new GivenEstimate(text, value, value < expected.From ? EstimateVerdict.TooLow : EstimateVerdict.TooHigh);
    }
}

/// <summary>The member names are persisted.</summary>
public enum EstimateVerdict
{
    Skipped,
    InRange,
    TooLow,
    TooHigh,
}
