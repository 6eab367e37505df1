using System.Net;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Qti;

/// <summary>The blanks and dropdowns of Canvas: <c>[name]</c> in the text, and a list of words for each name.</summary>
/// <param name="rules">The rules of the item.</param>
/// <param name="lose">Receives a warning for each piece of skipped content.</param>
internal sealed partial class Qti1Blanks(Qti1Rules rules, Action<string> lose)
{
    /// <summary>The Canvas question type for typed blanks.</summary>
    public const string Typed = "fill_in_multiple_blanks_question";

    /// <summary>The Canvas question type for drop-down lists.</summary>
    public const string Chosen = "multiple_dropdowns_question";

    private const string Prefix = "response_";

    /// <summary>Replaces the named placeholders in a text.</summary>
    /// <param name="fill">Gives the HTML for a name; null leaves it as it is.</param>
    /// <exception cref="UnreadableException">That makes the text too long.</exception>
    public static string Fill(string html, Func<string, string?> fill)
    {
        var remainingLength = Markdown.MaxLength;
        return PlaceholderRegex().Replace(html, name =>
        {
            var words = fill(WebUtility.HtmlDecode(name.Groups["name"].Value));
            remainingLength -= words?.Length ?? 0;
            if (remainingLength < 0)
            {
                throw new UnreadableException(Markdown.TooLargeMessage);
            }

            return words ?? name.Value;
        });
    }

    /// <summary>Returns the text with gaps in the bank's syntax, and the word list.</summary>
    public (string Html, IEnumerable<string> Words) Read(string html, IEnumerable<XElement> responses, string type)
    {
        var blanks = responses.Select(response => GetBlank(response, type)).ToList();
        var byName = blanks.ToLookup(blank => blank.Name, StringComparer.Ordinal);
        var missing = blanks.Select(blank => blank.Name).ToHashSet(StringComparer.Ordinal);
        var text = Fill(html, name =>
        {
            missing.Remove(name);
            return byName[name].Select(blank => WebUtility.HtmlEncode(Gaps.Format(blank.Right))).FirstOrDefault();
        });
        if (missing.Count > 0)
        {
            throw new UnreadableException($"Its text has no place for the blank [{missing.First()}].");
        }

        var chosenCount = blanks.Count(blank => blank.IsChosen);
        if (chosenCount > 0 && chosenCount < blanks.Count)
        {
            lose("Its free-text blanks now offer words to choose from, like its other blanks.");
        }

        var words = chosenCount == 0 ? [] : blanks.SelectMany(blank => blank.Words);
        return (text, new SortedSet<string>(words, StringComparer.OrdinalIgnoreCase));
    }

    // For typed blanks, every listed word is correct, although the rules name only the first.
    private Blank GetBlank(XElement response, string type)
    {
        var labels = response.Descendants("response_label").ToList();
        var comparisons = labels.Attributes("scoring_algorithm").Select(attribute => attribute.Value).ToList();
        if (comparisons.Contains("TextRegex", StringComparer.Ordinal))
        {
            throw new UnreadableException("One of its blanks is checked by a regular expression.");
        }

        if (comparisons.Exists(algorithm => algorithm is "TextContainsAnswer" or "TextCloseEnough"))
        {
            lose("A blank also accepted similar answers. That isn't supported: words must match exactly.");
        }

        var isChosen = type == Chosen
            || labels.Attributes("answer_type").Any(attribute => attribute.Value != "openEntry");
        var best = rules.ListBest(response).ToHashSet(StringComparer.Ordinal);
        var name = Qti1Quiz.GetName(response);
        return new Blank(
            name.StartsWith(Prefix, StringComparison.Ordinal) ? name[Prefix.Length..] : Words(response),
            isChosen,
            [.. labels.Select(Words)],
            [.. labels.Where(label => !isChosen || best.Contains(Qti1Quiz.GetName(label))).Select(Words)]);
    }

    private string Words(XElement element) => Markdown.ToPlain(Markdown.FromHtml(Qti1Text.Html(element), lose));

    [GeneratedRegex(
        @"\[(?<name>[^\[\]]+)\]|`(?<name>\w+)`", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex PlaceholderRegex();

    private sealed record Blank(string Name, bool IsChosen, List<string> Words, List<string> Right);
}
