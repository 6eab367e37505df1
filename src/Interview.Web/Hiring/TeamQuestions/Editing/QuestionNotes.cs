using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>A question's Markdown, split into the sections that don't affect its score, and the rest.</summary>
internal sealed class QuestionNotes
{
    public QuestionNotes(string markdown)
    {
        string? note = null;
        var isInCode = false;
        foreach (var line in markdown.ReplaceLineEndings("\n").Split('\n'))
        {
            if (line.TrimStart() is ['`', '`', '`', ..] or ['~', '~', '~', ..])
            {
                isInCode = !isInCode;
            }
            else if (!isInCode && line is ['#', '#', ' ', .. var heading])
            {
                note = Notes.ContainsKey(heading.Trim()) ? heading.Trim() : null;
            }

            if (note is null)
            {
                Question += $"{line}\n";
            }
            else
            {
                Notes[note] += $"{line}\n";
            }
        }
    }

    public static ImmutableArray<string> Names { get; } = ["Hints", "Why", Headings.FollowUps, Headings.RedFlags];

    /// <summary>Everything but the notes.</summary>
    public string Question { get; set; } = "";

    /// <summary>Each note with its heading, by its name. It's empty if the question lacks it.</summary>
    public Dictionary<string, string> Notes { get; } =
        Names.ToDictionary(name => name, _ => "", StringComparer.Ordinal);

    public string ToMarkdown()
    {
        var parts = Names.Select(name => Notes[name]).Prepend(Question).Select(part => part.TrimEnd());
        return string.Join("\n\n", parts.Where(part => part.Length > 0)) + "\n";
    }
}
