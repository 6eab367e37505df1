using System.Collections.Immutable;

namespace Interview.Practice;

/// <summary>A learner's accuracy and calibration under certainty-based marking.</summary>
/// <param name="Count">How many answers; at least 1.</param>
/// <param name="Accuracy">The average raw score, at most 1. Negative only if some raw scores are.</param>
/// <param name="Average">The average mark, from -6 to 3.</param>
/// <param name="Expected">The best average mark at this accuracy if every answer had the same confidence.</param>
/// <param name="Bonus">The accuracy bonus for good calibration. Negative for poor calibration.</param>
/// <param name="Levels">The levels that were used, the lowest first.</param>
public sealed record ConfidenceSummary(
    int Count,
    double Accuracy,
    double Average,
    double Expected,
    double Bonus,
    ImmutableArray<CalibrationLevel> Levels)
{
    /// <summary>The figure to show beside the accuracy: accuracy and bonus together.</summary>
    public double AccuracyWithBonus => Accuracy + Bonus;
}
