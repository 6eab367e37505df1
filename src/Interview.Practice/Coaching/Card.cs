using Interview.Practice.Learning;
using Interview.Practice.Memory;

namespace Interview.Practice.Coaching;

/// <summary>
/// What FSRS knows about a topic, or one of the learner's own questions: whole days, and no partial credit.
/// </summary>
/// <param name="Subject">The topic's slug, or the question's ID.</param>
/// <param name="Skill">The result of replaying the answers to all of its questions.</param>
/// <param name="Last">The latest of those answers.</param>
public sealed record Card(string Subject, SkillRecord Skill, DayAnswer Last)
{
    public DateOnly DueOn => DateOnly.FromDateTime(Skill.Memory!.DueAt.DateTime);

    internal static Card After(Card? before, string subject, DayAnswer answer, SpacedRepetition schedule)
    {
        var score = answer.IsRight ? 1 : 0;
        var review = new PastAnswer(subject, Midnight(answer.Day), score, score, answer.Confidence);
        return new Card(subject, SkillRecord.After(before?.Skill, review, schedule), answer);
    }

    private static DateTimeOffset Midnight(DateOnly day) => new(day, TimeOnly.MinValue, TimeSpan.Zero);
}
