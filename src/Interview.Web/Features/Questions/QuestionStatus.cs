using System.Collections.Immutable;
using Interview.Practice.Learning;

namespace Interview.Web.Features.Questions;

/// <summary>How a learner stands with a question.</summary>
public enum QuestionStatus
{
    /// <summary>Never answered.</summary>
    New,

    /// <summary>Time for a review.</summary>
    Due,

    /// <summary>Wrong, or mostly wrong, the last time.</summary>
    Missed,

    /// <summary>Right the last time.</summary>
    Solved,
}

/// <summary>Finds out the status of questions.</summary>
internal static class QuestionStatuses
{
    /// <summary>What a status is called.</summary>
    public static string Title(QuestionStatus status) => status == QuestionStatus.Solved ? "Correct" : $"{status}";

    /// <summary>The statuses that follow from a learner's skill, which is null before the first answer.</summary>
    /// <remarks>A question that was missed stays missed while it's due.</remarks>
    public static ImmutableArray<QuestionStatus> Of(SkillRecord? skill, DateTimeOffset now) =>
        (skill, skill?.IsDue(now) == true) switch
        {
            (null, _) => [QuestionStatus.New],
            ({ WasRemembered: true }, false) => [QuestionStatus.Solved],
            ({ WasRemembered: true }, true) => [QuestionStatus.Due],
            (_, false) => [QuestionStatus.Missed],
            (_, true) => [QuestionStatus.Missed, QuestionStatus.Due],
        };

    /// <summary>
    /// What is next for a learner comes first: reviews, misses, new questions, and then what's solved.
    /// </summary>
    public static int Urgency(ImmutableArray<QuestionStatus> statuses) => statuses switch
    {
        [.., QuestionStatus.Due] => 0,
        [QuestionStatus.Missed] => 1,
        [QuestionStatus.New] => 2,
        _ => 3,
    };
}
