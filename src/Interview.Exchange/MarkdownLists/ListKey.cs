using Interview.Exchange.Spreadsheets;

namespace Interview.Exchange.MarkdownLists;

/// <summary>Finds the options that a list's answer line names. Each method returns null if it names none.</summary>
internal static class ListKey
{
    public static int[]? ParseLettered(string key, List<string> options) =>
        AnswerKey.Parse(key, options, KeyStyle.Letter) ?? ParseText(key, options);

    /// <summary>Reads a key that names an option by its number or its text.</summary>
    /// <exception cref="UnreadableException">The key's number and its text name different options.</exception>
    public static int[]? ParseNumbered(string key, List<string> options)
    {
        var match = ListSyntax.NumberKeyRegex().Match(key);
        if (!match.Success)
        {
            // Several items may be steps in their right order.
            return ParseText(key, options) is [var only] ? [only] : null;
        }

        var text = match.Groups["text"];
        var byNumber = AnswerKey.Parse(match.Groups["number"].Value, options, KeyStyle.OneBased);
        var byText = ParseText(text.Success ? text.Value : key, options);
        if (byNumber is not null && byText is not null && !byNumber.SequenceEqual(byText))
        {
            throw new UnreadableException(
                $"The answer {ImportCollector.QuoteName(key)} fits two options. Label the options with letters.");
        }

        // With other words, "1. …" answers the first part of a written question.
        return text.Success ? byText : byNumber ?? byText;
    }

    private static int[]? ParseText(string key, List<string> options) =>
        AnswerKey.Parse(key, options, KeyStyle.Text) ?? AnswerKey.Parse(key.TrimEnd('.'), options, KeyStyle.Text);
}
