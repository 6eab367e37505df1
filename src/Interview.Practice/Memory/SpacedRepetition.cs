namespace Interview.Practice.Memory;

/// <summary>Schedules each review for when the recall probability falls to the desired retention.</summary>
/// <remarks>
/// FSRS-6, the algorithm of Anki, without its learning steps. The state after a review follows from the state before
/// it, so any history can be folded again with other parameters.
/// </remarks>
public sealed class SpacedRepetition
{
    /// <summary>The minimum desired retention.</summary>
    public const double MinRetention = 0.70;

    /// <summary>The maximum desired retention. Closer to 1, the review load becomes unmanageable.</summary>
    public const double MaxRetention = 0.97;

    private const int MaxIntervalDays = 36500;

    private readonly FsrsModel _model;
    private readonly double _daysPerStability;

    /// <summary>Prepares the schedule of a learner.</summary>
    /// <param name="parameters">The FSRS parameters for the learner.</param>
    /// <param name="desiredRetention">The target recall probability at the next review, from 0.70 to 0.97.</param>
    /// <exception cref="ArgumentOutOfRangeException">The retention is outside its range.</exception>
    public SpacedRepetition(FsrsParameters parameters, double desiredRetention = 0.9)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(desiredRetention, MinRetention);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(desiredRetention, MaxRetention);
        _model = new FsrsModel(parameters);
        _daysPerStability = _model.Interval(desiredRetention);
    }

    /// <summary>Converts a graded answer to an FSRS recall grade.</summary>
    /// <param name="score">The plain score, from 0 to 1; under 1 something was forgotten.</param>
    /// <param name="confidence">How sure the learner was, or null.</param>
    /// <param name="tries">The one-based attempt number. Every attempt, even a wrong one, is a separate review.</param>
    /// <exception cref="ArgumentOutOfRangeException">The score or the try is outside its range.</exception>
    internal static Recall GetRecall(double score, Confidence? confidence, int tries)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(score, 0);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(score, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(tries, 1);
        if (score < 1)
        {
            return Recall.Again;
        }

        if (confidence == Confidence.High && tries == 1)
        {
            return Recall.Easy;
        }

        return Recall.Good;
    }

    /// <summary>
    /// Applies a review. A miss is due tomorrow, and a correct first answer in two days at the earliest. A same-day
    /// repeat counts only if it's the first miss.
    /// </summary>
    internal MemoryState ReviewByDays(MemoryState? before, Recall recall, DateTimeOffset at)
    {
        var elapsedDays = before is null ? 0 : RoundedDays(before, at);
        var isMiss = recall == Recall.Again;
        var isFirstMiss = isMiss && before?.Phase == LearningPhase.Review;
        if (before is not null && elapsedDays == 0 && !isFirstMiss)
        {
            return before;
        }

        var (stability, difficulty) = Next(before, recall, elapsedDays);
        if (isMiss)
        {
            var isStillNew = before is null || before.Phase == LearningPhase.Learning;
            var phase = isStillNew ? LearningPhase.Learning : LearningPhase.Relearning;
            return new MemoryState(stability, difficulty, phase, at, at.AddDays(1));
        }

        var minDays = before is null ? 2 : 1;
        var intervalDays = Math.Max(minDays, GetIntervalDays(stability));
        return new MemoryState(stability, difficulty, LearningPhase.Review, at, at.AddDays(intervalDays));
    }

    private (double Stability, double Difficulty) Next(MemoryState? before, Recall recall, int days)
    {
        if (before is null)
        {
            return (_model.FirstStability(recall), _model.FirstDifficulty(recall));
        }

        var stability = _model.NextStability(before.Stability, before.Difficulty, days, recall);
        var difficulty = _model.NextDifficulty(before.Difficulty, recall);
        return (stability, difficulty);
    }

    private static int RoundedDays(MemoryState state, DateTimeOffset at) =>
        Math.Max(0, (int)((at - state.LastReviewAt).TotalDays + 0.5));

    private static int Round(double days) =>
        (int)Math.Clamp(Math.Round(days, MidpointRounding.AwayFromZero), 1, MaxIntervalDays);

    private int GetIntervalDays(double stability) => Round(stability * _daysPerStability);
}
