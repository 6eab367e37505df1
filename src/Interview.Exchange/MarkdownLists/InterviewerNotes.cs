using System.Text.RegularExpressions;
using Interview.Exchange.Items;

namespace Interview.Exchange.MarkdownLists;

/// <summary>Finds the follow-ups, red flags, and rubric points below a question in a list.</summary>
internal static class InterviewerNotes
{
    /// <summary>Returns the notes by section, and blanks the lines that they were on.</summary>
    public static ILookup<string, string> Take(List<(string Text, bool IsCode)> lines)
    {
        var notes = new List<(string Section, string Text)>();
        var section = StartsWithQuestions(lines.Select(line => line.Text)) ? Sections.FollowUps : null;
        foreach (var (index, (text, isCode)) in lines.Index().Where(line => HasText(line.Item.Text)).ToList())
        {
            var followsEmptyNote = !isCode && notes.Count > 0 && notes[^1].Text.Length == 0;
            if (!isCode && ListSyntax.NotesLabelRegex().Match(text) is { Success: true } label)
            {
                section = GetSection(label);
                notes.Add((section, label.Groups["text"].Value));
            }
            else if (section is not null && (IsItem(text) || followsEmptyNote))
            {
                notes.Add((section, ListSyntax.BulletRegex().Replace(text, "")));
            }
            else
            {
                section = null;
                continue;
            }

            lines[index] = ("", false);
        }

        return notes.ToLookup(note => note.Section, note => note.Text, StringComparer.Ordinal);
    }

    private static string GetSection(Match label)
    {
        if (label.Groups["redFlags"].Success)
        {
            return Sections.RedFlags;
        }

        return label.Groups["followUps"].Success ? Sections.FollowUps : Sections.Rubric;
    }

    // A list of questions isn't an answer.
    private static bool StartsWithQuestions(IEnumerable<string> lines)
    {
        var items = lines.Where(HasText)
            .TakeWhile(line => IsItem(line) && !ListSyntax.NotesLabelRegex().IsMatch(line))
            .ToList();
        var questionCount = items.Count(item => item.TrimEnd(' ', '*', '_', ')').EndsWith('?'));
        return questionCount * 2 >= items.Count;
    }

    private static bool HasText(string line) => !string.IsNullOrWhiteSpace(line);

    private static bool IsItem(string line) =>
        ListSyntax.BulletRegex().IsMatch(line) && !ListQuestion.IsOption(line) && !ListQuestion.IsLabel(line);
}
