using Interview.Practice.Learning;
using Interview.Practice.Memory;

namespace Interview.Practice.Coaching;

/// <summary>A question's <see cref="SkillRecord"/> as the coach sees it: whole days, and no partial credit.</summary>
/// <param name="Question">The question's ID.</param>
/// <param name="Skill">The result of replaying its answers.</param>
/// <param name="WasEverMissed">Whether any first try was wrong.</param>
internal sealed record Card(string Question, SkillRecord Skill, bool WasEverMissed)
{
    /// <summary>The review state. Every answer that the coach replays counts as a review.</summary>
    public MemoryState Memory => Skill.Memory!;

    /// <summary>Whether its latest answer was given in an exam.</summary>
    public bool IsFromExam { get; private init; }

    public DateOnly ReviewedOn => DateOnly.FromDateTime(Memory.LastReviewAt.DateTime);

    public DateOnly DueOn => DateOnly.FromDateTime(Memory.DueAt.DateTime);

    /// <summary>Whether it was missed on the last day on which it was asked.</summary>
    public bool IsMissed => Memory.Phase != LearningPhase.Review;

    public static Card After(Card? before, DayAnswer answer, SpacedRepetition schedule)
    {
        var score = answer.IsRight ? 1 : 0;
        var review = new PastAnswer(answer.Question, Midnight(answer.Day), score, score, answer.Certainty);
        return new Card(
            answer.Question,
            SkillRecord.After(before?.Skill, review, schedule),
            before?.WasEverMissed == true || !answer.IsRight)
        {
            IsFromExam = answer.IsInExam,
        };
    }

    /// <summary>Returns the recall probability on a day, from 0 to 1, assuming no further review.</summary>
    /// <remarks>FSRS assumes that a miss was relearned on the spot. Here, that takes a correct answer.</remarks>
    public double KnownOn(DateOnly day, SpacedRepetition schedule) => Skill.Known(schedule, Midnight(day));

    private static DateTimeOffset Midnight(DateOnly day) => new(day, TimeOnly.MinValue, TimeSpan.Zero);
}
