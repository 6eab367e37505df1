using System.Collections.Immutable;
using Interview.Practice.Learning;

namespace Interview.Web.Library.Questions;

/// <summary>A learner's progress on a question.</summary>
public enum QuestionStatus
{
    /// <summary>Never answered.</summary>
    New,

    /// <summary>A review on today's plan that's still unanswered.</summary>
    Due,

    /// <summary>Wrong, or mostly wrong, the last time.</summary>
    Missed,

    /// <summary>Right the last time.</summary>
    Solved,

    /// <summary>Graded by the learner, which makes it neither correct nor missed.</summary>
    SelfChecked,
}

/// <summary>Computes and labels question statuses.</summary>
internal static class QuestionStatuses
{
    /// <summary>Gets a status's display name.</summary>
    public static string GetLabel(QuestionStatus status) => status switch
    {
        QuestionStatus.Solved => "Correct",
        QuestionStatus.Missed => "Mistake",
        QuestionStatus.Due => "Back today",
        QuestionStatus.SelfChecked => "Self-checked",
        _ => $"{status}",
    };

    /// <summary>Derives the status from a learner's skill, which is null before the first answer.</summary>
    public static QuestionStatus Get(SkillRecord? skill) => skill switch
    {
        null => QuestionStatus.New,
        { IsSelfChecked: true } => QuestionStatus.SelfChecked,
        { WasRemembered: true } => QuestionStatus.Solved,
        _ => QuestionStatus.Missed,
    };

    /// <summary>Lists all of a question's statuses. It stays new, correct, or missed while it's due.</summary>
    public static ImmutableArray<QuestionStatus> Compute(SkillRecord? skill, bool isDue) =>
        isDue ? [Get(skill), QuestionStatus.Due] : [Get(skill)];
}
