using System.Collections.Immutable;

namespace Interview.Practice.Scoring;

/// <summary>A learner's first and latest tries outside quizzes, exams, and mocks, and whether they rose.</summary>
public sealed record PracticeTrend
{
    /// <summary>The number of first tries at each end of the comparison.</summary>
    internal const int Window = 40;

    /// <summary>
    /// How many more of the latest must be correct. Ten would do for one comparison, but a learner can look after every
    /// answer, and then luck alone would show a rise to one in eight within 200 answers.
    /// </summary>
    internal const int MinGain = 12;

    /// <summary>The latest first tries, at new and at repeated questions.</summary>
    public Score Latest => ToScore(LatestTries);

    /// <summary>The first and the latest scores on new questions, or null unless the gain is beyond chance.</summary>
    /// <remarks>Repeats are left out, because remembering an answer isn't progress on its topic.</remarks>
    public (Score Before, Score After)? Rise
    {
        get
        {
            var before = ToScore(FirstNew);
            var after = ToScore(LatestNew);
            var isRise = NewCount >= 2 * Window && after.Correct - before.Correct >= MinGain;
            return isRise ? (before, after) : null;
        }
    }

    private ImmutableArray<LearnerAnswer> LatestTries { get; init; } = [];

    private ImmutableArray<LearnerAnswer> FirstNew { get; init; } = [];

    private ImmutableArray<LearnerAnswer> LatestNew { get; init; } = [];

    private int NewCount { get; init; }

    /// <summary>Adds first tries, which may be older than those already added.</summary>
    public PracticeTrend Add(IReadOnlyCollection<(LearnerAnswer Answer, bool IsSeen)> tries)
    {
        var atNew = tries.Where(entry => !entry.IsSeen).Select(entry => entry.Answer).ToList();
        return new PracticeTrend
        {
            LatestTries = [.. Merge(LatestTries, tries.Select(entry => entry.Answer)).TakeLast(Window)],
            FirstNew = [.. Merge(FirstNew, atNew).Take(Window)],
            LatestNew = [.. Merge(LatestNew, atNew).TakeLast(Window)],
            NewCount = NewCount + atNew.Count,
        };
    }

    private static IEnumerable<LearnerAnswer> Merge(
        IEnumerable<LearnerAnswer> kept, IEnumerable<LearnerAnswer> added) =>
        kept.Concat(added).OrderBy(answer => answer.At);

    private static Score ToScore(IEnumerable<LearnerAnswer> tries) =>
        Score.Of(tries.Select(answer => answer.IsCorrect));
}
