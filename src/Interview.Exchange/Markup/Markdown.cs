using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Interview.Questions;

namespace Interview.Exchange.Markup;

/// <summary>Converts text to and from the normalized Markdown that questions use.</summary>
/// <remarks>
/// Normalized text survives rendering and reparsing, so round trips don't change it. External text is normalized
/// through the bank's own renderer, which sanitizes it.
/// </remarks>
public static partial class Markdown
{
    /// <summary>The error message for text that exceeds the limits.</summary>
    internal const string TooLargeMessage = "Some text here is too long or nested too deeply.";

    /// <summary>The maximum text length, in characters.</summary>
    internal const int MaxLength = 64 * 1024;

    private const int MaxRounds = 5;
    private const int MaxSimpleLength = 1000;

    // After a line's first letter, these characters aren't syntax in Markdown or HTML.
    private const string Signs = " ,.?!:;'\"()-/%+=#@";

    // A parser is costly to make and serves one thread at a time.
    private static readonly ThreadLocal<(HtmlParser Parser, HtmlDepth Depth)> Html = new(() =>
    {
        var depth = new HtmlDepth();
        return (new HtmlParser(new HtmlParserOptions { OnToken = (token, _) => depth.Count(token) }), depth);
    });

    /// <summary>Converts HTML to normalized Markdown.</summary>
    /// <param name="lose">Receives a warning for each piece of skipped content.</param>
    /// <param name="keep">Imports the image at a URL, as in <see cref="ForeignHtml"/>.</param>
    /// <exception cref="UnreadableException">The text is too long or nested too deeply.</exception>
    internal static string FromHtml(string html, Action<string>? lose = null, Func<string, string?>? keep = null)
    {
        if (IsSimple(html))
        {
            return html;
        }

        var body = Parse(html);
        if (body.TextContent.Length > MaxLength)
        {
            throw new UnreadableException(TooLargeMessage);
        }

        // Without a warning callback, the text is the bank's own, which has no formulas.
        if (lose is not null)
        {
            TexText.Adapt(body, lose);
        }

        new ForeignHtml(lose ?? (_ => { }), keep).Adapt(body);
        var text = WriteStableText(body, lose);

        // The bank's renderer drops links to another program's folders or scripts.
        if (lose is not null && HasLostLinks(body, text))
        {
            lose("A link was skipped.");
        }

        return text;
    }

    /// <summary>Normalizes untrusted Markdown.</summary>
    /// <exception cref="UnreadableException">The text is too long or nested too deeply.</exception>
    internal static string Of(string markdown) => IsSimple(markdown) ? markdown : FromHtml(ToHtml(markdown));

    /// <summary>Converts plain text to Markdown, preserving line breaks and paragraphs.</summary>
    public static string FromPlain(string words)
    {
        if (IsSimple(words))
        {
            return words;
        }

        var paragraphs = words.ReplaceLineEndings("\n").Split("\n\n");
        return FromHtml(string.Concat(paragraphs.Select(paragraph => $"<p>{Encode(paragraph.Trim('\n'))}</p>")));
    }

    /// <summary>Encodes plain text as HTML, preserving line breaks and indentation.</summary>
    internal static string Encode(string words) => string.Join("<br>", words.Split('\n').Select(line =>
    {
        const int Tab = 4;
        var text = line.TrimStart(' ', '\t');
        var indent = line[..^text.Length].Sum(blank => blank == '\t' ? Tab : 1);
        return new string(InlineWriter.NonBreakingSpace, indent) + WebUtility.HtmlEncode(text);
    }));

    /// <summary>Strips tags from HTML of any size or validity, accurately enough to name a question.</summary>
    internal static string WithoutTags(string html) => WebUtility.HtmlDecode(TagRegex().Replace(html, " ")).Trim();

    /// <summary>Safe HTML; a single paragraph has no <c>p</c>.</summary>
    internal static string ToHtml(string markdown) => Render(markdown).Html;

    /// <summary>Converts Markdown to one line of plain text.</summary>
    internal static string ToPlain(string markdown)
    {
        if (IsSimple(markdown))
        {
            return markdown;
        }

        return string.Join(' ', Render(markdown).Plain.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    private static RichText Render(string markdown) => RichText.OfMarkdown(markdown)
        ?? throw new UnreadableException(TooLargeMessage);

    // Fast path for large tables: most text is a few words that need no conversion.
    internal static bool IsSimple(string text)
    {
        if (text.Length > MaxSimpleLength)
        {
            return false;
        }

        if (text.All(char.IsAsciiDigit))
        {
            return true;
        }

        var hasExtraSpaces = text[^1] == ' ' || text.Contains("  ", StringComparison.Ordinal);
        return char.IsLetter(text[0])
            && !hasExtraSpaces
            && text.All(letter => char.IsLetterOrDigit(letter) || Signs.Contains(letter));
    }

    // Gives up more and more formatting until the text survives a round trip.
    private static string WriteStableText(IElement body, Action<string>? lose)
    {
        if (Stabilize(body, Marks.All) is { } text)
        {
            return text;
        }

        var hadScripts = ScriptElement.Release(body);
        if (hadScripts && Stabilize(body, Marks.All) is { } withPlainScripts)
        {
            return withPlainScripts;
        }

        lose?.Invoke("Bold and italics were removed from some text.");
        return Stabilize(body, Marks.CodeAndLinks)
            ?? Stabilize(body, Marks.None)
            ?? throw new UnreadableException(TooLargeMessage);
    }

    private static bool HasLostLinks(IElement body, string markdown)
    {
        var linkCount = CountLinks(body);
        return linkCount > 0 && CountLinks(Parse(ToHtml(markdown))) < linkCount;
    }

    // Renders and reparses until the text is stable. Returns null if markup swallowed any words.
    private static string? Stabilize(IElement body, Marks marks)
    {
        var words = Words(body);
        var markdown = MarkdownWriter.Write(body, marks);
        for (var round = 0; round < MaxRounds; round++)
        {
            if (RichText.OfMarkdown(markdown) is not { } rendered)
            {
                return null;
            }

            var reparsed = Parse(rendered.Html);
            var next = MarkdownWriter.Write(reparsed, marks);
            if (next == markdown)
            {
                return Words(reparsed) == words ? markdown : null;
            }

            markdown = next;
        }

        return null;
    }

    private static IElement Parse(string html)
    {
        var (parser, depth) = Html.Value;
        depth.Reset();
        return parser.ParseDocument(html).Body!;
    }

    private static int CountLinks(IElement body) => body.QuerySelectorAll("a[href]")
        .Count(link => !string.IsNullOrWhiteSpace(link.TextContent));

    private static string Words(IElement body) => string.Concat(
        Escaping.Readable(body.TextContent).Where(letter => !char.IsWhiteSpace(letter)));

    [GeneratedRegex("<[^>]*>", RegexOptions.NonBacktracking)]
    private static partial Regex TagRegex();
}
