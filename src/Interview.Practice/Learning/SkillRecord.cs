using Interview.Practice.Memory;

namespace Interview.Practice.Learning;

/// <summary>A learner's history and memory state for one question, across all its variants.</summary>
/// <param name="Answers">How often it was answered; at least 1.</param>
/// <param name="LastAt">When it was answered last.</param>
/// <param name="LastScore">What the last answer was worth, from 0 to 1.</param>
/// <param name="Memory">The state of its reviews; null if it was only crammed.</param>
public sealed record SkillRecord(int Answers, DateTimeOffset LastAt, double LastScore, MemoryState? Memory)
{
    /// <summary>The minimum score that counts as correct, where the question's kind isn't known.</summary>
    public const double DefaultMinCorrectScore = 0.8;

    private static readonly TimeSpan HalfDay = TimeSpan.FromHours(12);

    /// <summary>Whether the last answer was correct: see <see cref="PastAnswer.WasKnown"/>.</summary>
    public bool WasRemembered => (FirstTryScore ?? LastScore) >= MinCorrectScore;

    /// <summary>The highest score of any answer, from 0 to 1.</summary>
    public double BestScore => EarlierBestScore ?? LastScore;

    /// <summary>Whether the learner graded the last answer, which makes it neither correct nor missed.</summary>
    public bool IsSelfChecked { get; private init; }

    /// <summary>The score of an earlier answer, if it's higher than the last one's.</summary>
    private double? EarlierBestScore { get; init; }

    /// <summary>What the last answer's first try was worth, if a later try changed its score.</summary>
    private double? FirstTryScore { get; init; }

    private double MinCorrectScore { get; init; } = DefaultMinCorrectScore;

    /// <summary>The record after one more answer.</summary>
    public static SkillRecord After(SkillRecord? before, PastAnswer answer, SpacedRepetition schedule)
    {
        var answerCount = (before?.Answers ?? 0) + 1;
        var memory = before?.Memory;
        if (answer.MovesSchedule)
        {
            memory = Review(memory, answer, schedule);
        }

        var earlierBest = before?.BestScore;
        return new SkillRecord(answerCount, answer.At, answer.Score, memory)
        {
            MinCorrectScore = answer.MinCorrectScore,
            IsSelfChecked = answer.Kind == AnswerKind.SelfCheck,
            FirstTryScore = answer.FirstScore == answer.Score ? null : answer.FirstScore,
            EarlierBestScore = earlierBest > answer.Score ? earlierBest : null,
        };
    }

    private static MemoryState Review(MemoryState? before, PastAnswer answer, SpacedRepetition schedule)
    {
        var score = answer.WasKnown ? 1 : 0;
        var recall = SpacedRepetition.GetRecall(score, answer.Confidence, tries: 1);

        // All of a day's answers count as given in its middle, so reviews are whole days apart.
        var reviewedAt = answer.DayBegan is { } dayBegan ? dayBegan + HalfDay : answer.At;
        return schedule.ReviewByDays(before, recall, reviewedAt);
    }
}
