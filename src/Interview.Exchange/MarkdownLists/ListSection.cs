using Interview.Exchange.Prompts;

namespace Interview.Exchange.MarkdownLists;

/// <summary>A line that might start a question, and what follows it up to the next such line.</summary>
/// <param name="heading">The last heading above it.</param>
internal sealed class ListSection(ListMarker marker, ListSection? heading)
{
    public ListMarker Marker => marker;

    public ListSection? Heading => heading;

    /// <summary>Whether it has options or a labeled answer.</summary>
    public bool IsAnswered { get; private set; }

    public bool HasParagraph { get; private set; }

    /// <summary>Whether it's a title above a paragraph that asks something.</summary>
    public bool HasPromptBelow { get; private set; }

    /// <summary>Whether it's a heading with a question mark, in its own line or in its paragraph.</summary>
    public bool IsAskingHeading { get; private set; } = marker.IsHeading && marker.Text.EndsWith('?');

    public static List<ListSection> Split(IEnumerable<string> lines)
    {
        var sections = new List<ListSection>();
        ListSection? lastHeading = null;
        foreach (var (line, _) in ListSyntax.MarkCode(lines).Where(line => !line.IsCode))
        {
            if (ListMarker.Parse(line) is not { } start)
            {
                sections.LastOrDefault()?.Add(line);
                continue;
            }

            sections.Add(new ListSection(start, lastHeading));
            if (start.IsHeading)
            {
                lastHeading = sections[^1];
            }
        }

        return sections;
    }

    private void Add(string line)
    {
        IsAnswered = IsAnswered || ListQuestion.IsOption(line) || ListQuestion.IsLabel(line);
        if (IsAnswered || !marker.CanIntroducePrompt || !IsProse(line))
        {
            return;
        }

        HasParagraph = true;
        HasPromptBelow |= PromptSyntax.Request.IsMatch(line);
        IsAskingHeading |= marker.IsHeading && line.TrimEnd().EndsWith('?');
    }

    private static bool IsProse(string line) =>
        TextBetweenQuestions.HasText(line)
        && !ListSyntax.BulletRegex().IsMatch(line)
        && !ListSyntax.NavigationRegex().IsMatch(line)
        && !ListSyntax.NotesLabelRegex().IsMatch(line);
}
