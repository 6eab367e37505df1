using Interview.Exchange.Unused;

namespace Interview.Exchange.MarkdownLists;

/// <summary>Lists the lines of a list's question, each with the words that the question must have.</summary>
internal static class ListSource
{
    public static IEnumerable<SourceText> ListLines(int firstLine, IEnumerable<string> lines)
    {
        foreach (var (index, (line, isCode)) in ListSyntax.MarkCode(lines).Index())
        {
            var content = isCode ? RemoveFence(line) : RemoveSyntax(line);
            yield return new SourceText(firstLine + index, line) { Content = content };
        }
    }

    /// <summary>Whether a line is a link such as "Back to top", which a question leaves out.</summary>
    public static bool IsPageLink(string line) =>
        ListSyntax.NavigationRegex().IsMatch(line) && TextBetweenQuestions.HasText(line);

    private static string RemoveFence(string line) => ListSyntax.FenceRegex().IsMatch(line) ? "" : line;

    private static string RemoveSyntax(string line)
    {
        // These are reported as links.
        if (ListSyntax.NavigationRegex().IsMatch(line))
        {
            return "";
        }

        var text = ListMarker.Parse(line)?.Text ?? line;
        text = ListSyntax.FoldTagsRegex().Replace(text, " ").Trim();
        text = ListSyntax.AnswerLabelRegex().Replace(text, "${text}");
        text = ListSyntax.KeySentenceRegex().Replace(text, "${text}");
        text = ListSyntax.NumberKeyRegex().Replace(text, "${text}");
        text = ListSyntax.InlineAnswerRegex().Replace(text, " ");
        text = ListSyntax.NotesLabelRegex().Replace(text, "${text}");
        text = ListSyntax.ExplanationLabelRegex().Replace(text, "");
        text = ListSyntax.BulletRegex().Replace(text, "");
        text = ListSyntax.CorrectMarkRegex().Replace(text, "");
        text = ListSyntax.WrongMarkRegex().Replace(text, "");

        // A numeric answer is saved without its thousands separators.
        if (text.Contains(',') && ListSyntax.BareNumberRegex().IsMatch(text))
        {
            return "";
        }

        return SourceSyntax.RemoveMarkup(text);
    }
}
