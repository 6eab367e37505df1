using Interview.Data.Hiring.Assessing;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Open;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>The one rule that picks which of a candidate's answers an interview talks through.</summary>
internal static class TestAnswerPicker
{
    public const int Minutes = 20;

    private const int Count = 5;

    /// <summary>Picks two correct choices, a wrong one, a calculation, and a written answer or code.</summary>
    /// <remarks>
    /// The hardest of each goes first. Where a test lacks one, correct answers fill in, because those are the ones that
    /// could have been copied. Grades play no part, so that the pick can't reveal them to a blind grader.
    /// </remarks>
    public static List<AttemptItem> Pick(IEnumerable<AttemptItem> items)
    {
        var ranked = items.Where(item => !item.IsLeftOut)
            .OrderBy(item => item.Response is null)
            .ThenByDescending(IsCorrect)
            .ThenByDescending(item => item.Question.Level)
            .ThenBy(item => item.Index)
            .ToList();
        var answered = ranked.FindAll(item => item.Response is not null);
        var choices = answered.FindAll(item => item.Question is ChoiceQuestion);
        IEnumerable<AttemptItem> picked =
        [
            .. choices.Where(IsCorrect).Take(2),
            .. choices.Where(item => !IsCorrect(item)).Take(1),
            .. answered.Where(item => item.Question is NumericQuestion).Take(1),
            .. answered.Where(item => item.Question is OpenQuestion or CodeQuestion).Take(1),
        ];
        return [.. picked.Concat(ranked).DistinctBy(item => item.Index).Take(Count).OrderBy(item => item.Index)];
    }

    /// <summary>
    /// Returns the seed of a variant with another answer, or null if a calculation has no such variant.
    /// </summary>
    public static ulong? FindOtherNumbers(AttemptItem item)
    {
        const ulong MaxTries = 20;
        for (ulong step = 1; step <= MaxTries && item.Question is NumericQuestion { Family: not null }; step++)
        {
            var seed = unchecked(item.Question.Seed + step);
            if (item.Question.Draw(seed).RightAnswer.Plain != item.Question.RightAnswer.Plain)
            {
                return seed;
            }
        }

        return null;
    }

    private static bool IsCorrect(AttemptItem item) => item.Rubric.IsEmpty && item.Score >= 1;
}
