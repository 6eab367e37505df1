using Interview.Playback.Drawing;

namespace Interview.Web.Hiring.Assessing;

/// <summary>Tells candidates which kinds of question to expect, in the email and on their first page.</summary>
internal static class QuestionKindText
{
    private static readonly (string Label, string[] Kinds)[] Groups =
    [
        ("multiple choice", ["single-choice", "multiple-choice", "true-false"]),
        ("calculations", ["numeric"]),
        ("matching", ["match"]),
        ("ordering", ["order"]),
        ("fill in the blank", ["cloze"]),
        ("problems in a simulated system", ["claim", "fix", "history", "predict", "schedule"]),
        ("written answers", ["open"]),
    ];

    /// <summary>Whether candidates write code.</summary>
    public static bool HasCode(IReadOnlyList<string> kinds) => kinds.Contains("code", StringComparer.Ordinal);

    /// <summary>Describes the question kinds in up to two sentences. Empty if no kind is recognized.</summary>
    public static string Describe(IReadOnlyList<string> kinds)
    {
        var labels = Groups.Where(group => group.Kinds.Intersect(kinds, StringComparer.Ordinal).Any())
            .Select(group => group.Label)
            .ToList();
        var code = HasCode(kinds) ? "You'll write code in Python, so use a computer with a keyboard. " : "";
        var subject = HasCode(kinds) ? "Other questions" : "Questions";
        return labels.Count == 0 ? code.TrimEnd() : $"{code}{subject} can include {Prose.FormatList(labels)}.";
    }
}
