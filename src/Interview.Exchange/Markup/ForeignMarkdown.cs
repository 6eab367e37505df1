using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Interview.Questions.Rendering;
using Markdig;
using Markdig.Parsers;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Interview.Exchange.Markup;

/// <summary>Converts Markdown that wasn't written for the bank.</summary>
public static partial class ForeignMarkdown
{
    private static readonly MarkdownPipeline Pipeline = CreatePipeline();

    /// <summary>Converts Markdown with HTML formatting. Other tags, as in <c>List&lt;T&gt;</c>, stay text.</summary>
    internal static string FromDocument(string text, Action<string> lose)
    {
        if (Markdown.IsSimple(text))
        {
            return text;
        }

        var document = Parse(text);
        foreach (var html in document.Descendants<HtmlInline>().Where(html => !FormattingRegex().IsMatch(html.Tag)))
        {
            html.Tag = WebUtility.HtmlEncode(html.Tag);
        }

        return Markdown.FromHtml(GuardDepth(() => document.ToHtml(Pipeline)), lose);
    }

    /// <summary>Typed text is plain, so that a*b*c and __init__ survive. Only backticks make it Markdown.</summary>
    public static bool IsMarkdown(string typed) => typed.AsSpan().Count('`') > 1;

    /// <summary>Converts a spreadsheet cell, and keeps its line breaks and indentation.</summary>
    internal static string FromCell(string text)
    {
        if (!text.Contains('\n', StringComparison.Ordinal))
        {
            return Markdown.Of(text);
        }

        var result = new StringBuilder();
        var end = 0;
        foreach (var span in Parse(text).OfType<ParagraphBlock>().Select(paragraph => paragraph.Span))
        {
            if (span.Start >= end && span.End < text.Length && !span.IsEmpty)
            {
                result.Append(text.AsSpan(end..span.Start));
                end = span.End + 1;
                result.Append(LineBreakRegex().Replace(text[span.Start..end], ToHardBreak));
            }
        }

        return Markdown.Of(result.Append(text.AsSpan(end)).ToString());
    }

    private static string ToHardBreak(Match match) => "\\\n" + match.Groups["indent"].Value
        .Replace("\t", "    ", StringComparison.Ordinal)
        .Replace(' ', InlineWriter.NonBreakingSpace);

    private static MarkdownDocument Parse(string text)
    {
        if (text.Length > 2 * Markdown.MaxLength)
        {
            throw new UnreadableException(Markdown.TooLargeMessage);
        }

        return GuardDepth(() => Markdig.Markdown.Parse(text, Pipeline));
    }

    // Markdig throws ArgumentException for text that's nested too deeply.
    internal static T GuardDepth<T>(Func<T> convert)
    {
        try
        {
            return convert();
        }
        catch (ArgumentException)
        {
            throw new UnreadableException(Markdown.TooLargeMessage);
        }
    }

    private static MarkdownPipeline CreatePipeline()
    {
        var builder = new MarkdownPipelineBuilder().UsePipeTables().UseSoftlineBreakAsHardlineBreak();
        builder.BlockParsers.TryRemove<HtmlBlockParser>();
        builder.InlineParsers.Insert(0, new MultiplicationParser());
        return builder.Build();
    }

    [GeneratedRegex(@"\\?\n(?<indent>[ \t]*)", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex LineBreakRegex();

    [GeneratedRegex(
        @"^<(!--|(a|img)\s|/a>|/?(b|i|em|strong|code|kbd|pre|br|p|div|su[bp]|[ou]l|li|table|thead|tbody|t[rdh])[\s/>])",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex FormattingRegex();
}
