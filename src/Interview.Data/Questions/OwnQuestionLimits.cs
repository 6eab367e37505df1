using Interview.Questions;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Fix;

namespace Interview.Data.Questions;

/// <summary>Limits the simulator's work for a question that isn't from the bank.</summary>
/// <remarks>The search for a drill's solution has its own limit, which applies to all drills.</remarks>
internal static class OwnQuestionLimits
{
    private const int MaxVariants = 100;
    private const int MaxDrillVariants = 12;
    private const int MaxFixes = 8;

    /// <summary>Returns the limit that a question exceeds and how to fix it, or null if there is none.</summary>
    public static QuestionParseResult? FindViolation(Question question)
    {
        var variants = question.Family?.Combinations ?? 1;
        if (question is DrillQuestion && variants > MaxDrillVariants)
        {
            return new QuestionParseResult(
                null,
                $"The values make {variants} combinations, and the simulator has to solve the drill for each.",
                $"Vary them so that there are at most {MaxDrillVariants}.");
        }

        if (question is FixQuestion fix && fix.Drill.Offered.Length > MaxFixes)
        {
            return new QuestionParseResult(
                null,
                $"This drill offers {fix.Drill.Offered.Length} fixes, and the simulator has to try every combination.",
                $"Offer at most {MaxFixes}.");
        }

        if (variants > MaxVariants)
        {
            return new QuestionParseResult(
                null,
                $"The values make {variants} combinations.",
                $"Vary them so that there are at most {MaxVariants}.");
        }

        return null;
    }
}
