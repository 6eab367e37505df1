namespace Interview.Practice;

/// <summary>A learner's accuracy at one confidence level, compared with that level's expected range.</summary>
/// <param name="Level">The level of confidence.</param>
/// <param name="Count">How many answers were given at this level; at least 1.</param>
/// <param name="Share">Their average plain score, from -1 to 1.</param>
/// <param name="Verdict">How the accuracy compares with the level's expected range.</param>
public sealed record CalibrationLevel(Confidence Level, int Count, double Share, CalibrationVerdict Verdict)
{
    /// <summary>A deviation is slight while its square times the answer count is at most this value.</summary>
    private const double MaxSlightDeviation = 0.5;

    /// <summary>The rounding tolerance for accuracies at a range boundary, such as 0.8.</summary>
    private const double RoundingTolerance = 0.0000005;

    /// <summary>Evaluates the calibration of the answers at one confidence level.</summary>
    /// <param name="level">The level of confidence.</param>
    /// <param name="count">How many answers were given at this level; at least 1.</param>
    /// <param name="share">Their average plain score, from -1 to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is outside its range.</exception>
    public static CalibrationLevel Of(Confidence level, int count, double share)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);
        if (share is not (>= -1 and <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(share), share, "Must be from -1 to 1.");
        }

        // Break-even points: a = 2a - 2(1 - a) at 2/3, and 2a - 2(1 - a) = 3a - 6(1 - a) at 4/5.
        var (low, high) = level switch
        {
            Confidence.Low => (0, 2.0 / 3),
            Confidence.Middle => (2.0 / 3, 0.8),
            Confidence.High => (0.8, 1.0),
            _ => throw new ArgumentOutOfRangeException(nameof(level), level, "Must be 1, 2 or 3."),
        };
        return new CalibrationLevel(level, count, share, Judge(count, low - share, share - high));
    }

    private static CalibrationVerdict Judge(int count, double below, double above)
    {
        if (below > RoundingTolerance)
        {
            return IsSlight(below, count) ? CalibrationVerdict.SlightlyOverconfident : CalibrationVerdict.Overconfident;
        }

        if (above > RoundingTolerance)
        {
            return IsSlight(above, count)
                ? CalibrationVerdict.SlightlyUnderconfident
                : CalibrationVerdict.Underconfident;
        }

        return CalibrationVerdict.Calibrated;
    }

    private static bool IsSlight(double distance, int count) => distance * distance * count <= MaxSlightDeviation;
}
