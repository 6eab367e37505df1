using System.Text.RegularExpressions;

namespace Interview.Web.Library.Answering.Feedback;

/// <summary>An explanation, split into what the panel shows and what waits under "More".</summary>
/// <param name="StartHtml">Its first sentences.</param>
/// <param name="RestHtml">Everything after them. It may be empty.</param>
internal sealed partial record WhyText(string StartHtml, string RestHtml)
{
    /// <summary>Splits after the last sentence that fits. The first sentence is kept however long it is.</summary>
    public static WhyText Split(string html, int maxWords)
    {
        var paragraphEnd = html.IndexOf("</p>", StringComparison.Ordinal);
        if (!html.StartsWith("<p>", StringComparison.Ordinal) || paragraphEnd < 0)
        {
            return new WhyText(html, "");
        }

        var paragraph = html["<p>".Length..paragraphEnd];
        var following = html[(paragraphEnd + "</p>".Length)..].TrimStart();
        var ends = ListSentenceEnds(paragraph).Append(paragraph.Length).ToList();
        var fittingEnds = ends.TakeWhile(index => CountWords(paragraph[..index]) <= maxWords);
        var end = fittingEnds.LastOrDefault(defaultValue: ends[0]);
        if (end < paragraph.Length)
        {
            return new WhyText($"<p>{paragraph[..end]}</p>", $"<p>{paragraph[end..].TrimStart()}</p>{following}");
        }

        // A paragraph that introduces a list or a listing makes no sense without it.
        return paragraph.EndsWith(':') ? new WhyText(html, "") : new WhyText($"<p>{paragraph}</p>", following);
    }

    /// <summary>Finds the ends of sentences that aren't inside an element, parentheses, or quotes.</summary>
    private static IEnumerable<int> ListSentenceEnds(string paragraph)
    {
        var depth = 0;
        var isQuoted = false;
        foreach (Match token in TokenRegex().Matches(paragraph))
        {
            if (token.Groups["open"].Success)
            {
                depth++;
            }
            else if (token.Groups["close"].Success)
            {
                depth = Math.Max(0, depth - 1);
            }
            else if (token.Groups["quote"].Success)
            {
                isQuoted = !isQuoted;
            }
            else if (token.Groups["end"].Success && depth == 0 && !isQuoted)
            {
                yield return token.Index;
            }
        }
    }

    private static int CountWords(string html) =>
        TagRegex().Replace(html, "").Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Length;

    // A sentence ends at the space after a period, question mark, or exclamation point, unless an abbreviation such as
    // "e.g." precedes it. A self-closing tag matches no group, so it leaves the depth unchanged.
    [GeneratedRegex(
        """
        <[^>]*/> | (?<close></[^>]*>|\)) | (?<open><[^>]*>|\() | (?<quote>&quot;|["“”])
        | (?<end>(?<=[.?!](\)|&quot;|["”])?)(?<!\b(e\.g|i\.e|vs|etc|al)\.)\s(?=[A-Z0-9(<"“&]))
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex TokenRegex();

    [GeneratedRegex("<[^>]*>", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex TagRegex();
}
