using Interview.Questions.Scripts;

namespace Interview.Mocks.Estimates;

/// <summary>Decides whether the candidate got an estimate right.</summary>
internal static class EstimateChecker
{
    /// <summary>Differences within this factor count as rounding.</summary>
    private const double RoundingFactor = 1.15;

    public static bool Matches(double value, ExpectedNumber expected) => expected.IsExact
        ? value >= expected.From && value <= expected.To
        : IsRoughlyBetween(value, expected.From, expected.To);

    private static bool IsRoughlyBetween(double value, double from, double to) =>
        value * RoundingFactor >= from && value <= to * RoundingFactor;
}
