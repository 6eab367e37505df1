using Interview.Exchange.Items;

namespace Interview.Exchange.MarkdownLists;

/// <summary>Finds the follow-ups, red flags, and rubric points below a question in a list.</summary>
internal static class InterviewerNotes
{
    /// <summary>Blanks their lines, and returns their texts by section.</summary>
    public static ILookup<string, string> Take(List<(string Text, bool IsCode)> lines)
    {
        var notes = new List<(string Section, string Text)>();
        var section = StartsWithQuestions(lines.Select(line => line.Text)) ? Sections.FollowUps : null;
        foreach (var (index, (text, isCode)) in lines.Index().Where(line => HasText(line.Item.Text)).ToList())
        {
            if (!isCode && ListSyntax.NotesLabelRegex().Match(text) is { Success: true, Groups: var groups })
            {
                section = groups["followUps"].Success ? Sections.FollowUps : Sections.Rubric;
                if (groups["redFlags"].Success)
                {
                    section = Sections.RedFlags;
                }

                notes.Add((section, groups["text"].Value));
            }
            else if (section is not null && (IsItem(text) || (!isCode && notes is [.., (_, "")])))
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

    // A list of questions isn't an answer.
    private static bool StartsWithQuestions(IEnumerable<string> lines)
    {
        var items = lines.Where(HasText)
            .TakeWhile(line => IsItem(line) && !ListSyntax.NotesLabelRegex().IsMatch(line))
            .ToList();
        return items.Count(item => item.TrimEnd(' ', '*', '_', ')').EndsWith('?')) * 2 >= items.Count;
    }

    private static bool HasText(string line) => !string.IsNullOrWhiteSpace(line);

    private static bool IsItem(string line) =>
        ListSyntax.BulletRegex().IsMatch(line) && !ListQuestion.IsOption(line) && !ListQuestion.IsLabel(line);
}
