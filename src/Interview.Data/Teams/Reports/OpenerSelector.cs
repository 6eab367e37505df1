using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Open;

namespace Interview.Data.Teams.Reports;

/// <summary>Suggests which answers to open an interview with.</summary>
internal static class OpenerSelector
{
    /// <summary>
    /// Suggests a drill, a code or calculation answer, and a written answer, filling gaps with others.
    /// </summary>
    /// <remarks>
    /// Correct answers come first, hardest and fastest first, because they most need verifying. Reviewers' grades are
    /// ignored, so the selection neither reveals them nor changes when they arrive.
    /// </remarks>
    public static ImmutableArray<AttemptItem> Suggest(ImmutableArray<AttemptItem> answers)
    {
        var ranked = answers
            .OrderByDescending(item => item.Rubric.IsEmpty ? item.Score ?? 0 : 1)
            .ThenByDescending(item => item.Question.Level)
            .ThenBy(item => item.Took)
            .ToList();
        AttemptItem?[] kinds =
        [
            ranked.Find(item => item.Question is DrillQuestion),
            ranked.Find(item => item.Question is CodeQuestion)
                ?? ranked.Find(item => item.Question is NumericQuestion { Family: not null })
                ?? ranked.Find(item => item.Question is ChoiceQuestion { Family: not null }),
            ranked.Where(item => item.Question is OpenQuestion).MaxBy(item => item.Response!.Length),
        ];
        return [.. kinds.OfType<AttemptItem>().Concat(ranked).DistinctBy(item => item.Place).Take(Openers.MaxCount)];
    }
}
