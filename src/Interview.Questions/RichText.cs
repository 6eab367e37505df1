using System.Net;
using Interview.Questions.Rendering;

namespace Interview.Questions;

/// <summary>Prerendered, sanitized content that's safe to insert into a page.</summary>
/// <param name="Html">HTML with no script, handler, style or foreign image, whatever the Markdown said.</param>
/// <param name="Plain">The plain text, for search, titles, and text alternatives.</param>
public sealed record RichText(string Html, string Plain)
{
    /// <summary>Renders and sanitizes untrusted Markdown, or returns null if it exceeds the parser limits.</summary>
    /// <param name="markdown">The Markdown. Disallowed links and images become plain text.</param>
    public static RichText? OfMarkdown(string markdown)
    {
        var body = MarkdownBody.Parse(markdown, linesBefore: 0, MarkdownBody.WithinPage);
        var exceedsLimits = body.Blocks.Count == 0 && body.Faults.Count > 0;
        return exceedsLimits ? null : body.RenderInline(body.Blocks);
    }

    /// <summary>Creates rich text from literal text, without parsing Markdown.</summary>
    public static RichText Of(string words) => new(WebUtility.HtmlEncode(words), words);
}
