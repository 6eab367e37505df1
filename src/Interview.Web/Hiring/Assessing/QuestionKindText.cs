using System.Diagnostics;
using Interview.Playback.Drawing;
using Interview.Questions.Kinds;

namespace Interview.Web.Hiring.Assessing;

/// <summary>Tells candidates which kinds of question to expect, in the email and on their first page.</summary>
internal static class QuestionKindText
{
    /// <summary>Whether candidates write code.</summary>
    public static bool HasCode(IReadOnlyList<string> kinds) => HasGroup(kinds, QuestionGroup.Code);

    /// <summary>Describes the question kinds in up to two sentences. Empty if no kind is recognized.</summary>
    public static string Describe(IReadOnlyList<string> kinds)
    {
        var labels = Enum.GetValues<QuestionGroup>()
            .Where(group => HasGroup(kinds, group))
            .Select(GetLabel)
            .OfType<string>()
            .ToList();
        var hasCode = HasCode(kinds);
        var sentences = new List<string>();
        if (hasCode)
        {
            sentences.Add("You'll write code in Python, so use a computer with a keyboard.");
        }

        if (labels.Count > 0)
        {
            var subject = hasCode ? "Other questions" : "Questions";
            sentences.Add($"{subject} can include {Prose.FormatList(labels)}.");
        }

        return string.Join(' ', sentences);
    }

    private static bool HasGroup(IReadOnlyList<string> kinds, QuestionGroup group) =>
        kinds.Any(kind => QuestionKinds.Find(kind)?.Group == group);

    private static string? GetLabel(QuestionGroup group) => group switch
    {
        QuestionGroup.MultipleChoice => "multiple choice",
        QuestionGroup.Calculation => "calculations",
        QuestionGroup.Matching => "matching",
        QuestionGroup.Ordering => "ordering",
        QuestionGroup.FillInTheBlank => "fill in the blank",
        QuestionGroup.Simulation => "problems in a simulated system",
        QuestionGroup.Written => "written answers",

        // Code has a sentence of its own.
        QuestionGroup.Code or QuestionGroup.None => null,
        _ => throw new UnreachableException($"The group {group} has no label."),
    };
}
