using System.Collections.Immutable;

namespace Interview.Practice;

/// <summary>Certainty-based marking, where honestly reporting certainty maximizes the expected mark.</summary>
/// <remarks>
/// A. R. Gardner-Medwin, "Confidence assessment in the teaching of basic science", ALT-J 3(1), 1995; marks and
/// summary as in Moodle's question engine. The plain score stays as it is: this is a second figure beside it.
/// </remarks>
public static class ConfidenceScoring
{
    /// <summary>The maximum score that counts as wrong.</summary>
    private const double MaxWrongScore = 0.0000005;

    private const double BonusWeight = 0.1;

    /// <summary>The mark of one answer: from -6 (wrong and very sure) to 3 (right and very sure).</summary>
    /// <param name="fraction">The plain score, from -1 to 1; up to 0.0000005 it is wrong.</param>
    /// <param name="level">How sure the learner was.</param>
    /// <exception cref="ArgumentOutOfRangeException">The score is outside its range, or the level unknown.</exception>
    internal static double Score(double fraction, Confidence level)
    {
        if (fraction is not (>= -1 and <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(fraction), fraction, "Must be from -1 to 1.");
        }

        var (right, wrong) = level switch
        {
            Confidence.Low => (1, 0),
            Confidence.Middle => (2, -2),
            Confidence.High => (3, -6),
            _ => throw new ArgumentOutOfRangeException(nameof(level), level, "Must be 1, 2 or 3."),
        };
        return fraction <= MaxWrongScore ? wrong : right * fraction;
    }

    /// <summary>Returns the best average mark, at most 3, from using one confidence level throughout.</summary>
    /// <param name="accuracy">The average plain score, from -1 to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">The accuracy is outside its range.</exception>
    internal static double Expected(double accuracy)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(accuracy, -1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(accuracy, 1);
        var wrong = 1 - accuracy;
        return Math.Max(accuracy, Math.Max((2 * accuracy) - (2 * wrong), (3 * accuracy) - (6 * wrong)));
    }

    /// <summary>Returns the accuracy bonus for good calibration, which is negative for poor calibration.</summary>
    /// <param name="average">The average mark, from -6 to 3.</param>
    /// <param name="accuracy">The average plain score, from -1 to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is outside its range.</exception>
    internal static double Bonus(double average, double accuracy)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(average, -6);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(average, 3);
        return BonusWeight * (average - Expected(accuracy));
    }

    /// <summary>Summarizes equally weighted answers, or returns null if there are none.</summary>
    /// <param name="answers">The plain score of each answer, from -1 to 1, and how sure the learner was.</param>
    /// <exception cref="ArgumentOutOfRangeException">A score is outside its range, or a level unknown.</exception>
    public static ConfidenceSummary? Summarize(IEnumerable<(double Fraction, Confidence Level)> answers)
    {
        var all = answers.ToImmutableArray();
        if (all.IsEmpty)
        {
            return null;
        }

        var average = all.Average(answer => Score(answer.Fraction, answer.Level));
        var accuracy = all.Average(answer => answer.Fraction);
        var levels = all
            .GroupBy(answer => answer.Level)
            .OrderBy(group => group.Key)
            .Select(group => CalibrationLevel.Of(group.Key, group.Count(), group.Average(answer => answer.Fraction)));
        return new ConfidenceSummary(
            all.Length, accuracy, average, Expected(accuracy), Bonus(average, accuracy), [.. levels]);
    }
}
