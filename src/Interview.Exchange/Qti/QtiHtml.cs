using System.Net;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Qti;

/// <summary>Converts between Markdown and QTI content, which is XHTML in QTI's namespace.</summary>
internal static partial class QtiHtml
{
    private const StringComparison IgnoreCase = StringComparison.OrdinalIgnoreCase;

    // Elements that HTML closes by itself; any other is open until its end is written.
    private static readonly string[] Void = ["br", "hr", "img", "col"];

    /// <summary>Converts Markdown to a QTI block element.</summary>
    public static XElement Block(string markdown) => ToElement(Markdown.ToHtml(markdown));

    /// <summary>Converts sanitized HTML to a QTI block element.</summary>
    public static XElement ToElement(string html)
    {
        var block = XElement.Parse($"<div xmlns=\"{QtiNames.Item}\">{html}</div>", LoadOptions.PreserveWhitespace);

        // Attributes for our own pages, which QTI does not know.
        block.Descendants().Attributes().Where(each => each.Name.LocalName is "tabindex" or "rel" or "role").Remove();
        return block;
    }

    /// <summary>What learners see of an element before they answer, as Markdown.</summary>
    /// <param name="element">The element; null holds nothing.</param>
    /// <param name="lose">Receives a warning for each piece of skipped content.</param>
    /// <param name="keep">Imports the image at a URL, as in <see cref="ForeignHtml"/>.</param>
    /// <param name="replace">Returns the placeholder for an interaction. If null, interactions are omitted.</param>
    /// <exception cref="UnreadableException">The text uses template variables.</exception>
    public static string ToMarkdown(
        XElement? element, Action<string> lose, Func<string, string?> keep, Func<XElement, string>? replace = null)
    {
        if (element is null)
        {
            return "";
        }

        var copy = new XElement(element);
        foreach (var (part, original) in copy.Descendants().ToList().Zip(element.Descendants().ToList()))
        {
            var name = part.Name.LocalName;
            if (name.EndsWith("-interaction", StringComparison.Ordinal))
            {
                part.ReplaceWith(new XText(replace?.Invoke(original) ?? ""));
            }
            else if (name is "qti-printed-variable" or "qti-template-inline" or "qti-template-block")
            {
                throw new UnreadableException("It's generated from a template, with new random values each time.");
            }
            else if (IsFeedback(part) || IsForScorers(part))
            {
                part.ReplaceWith(new XText(""));
            }
            else if (name == "object" && (part.Attribute("type")?.Value ?? "").StartsWith("image/", IgnoreCase))
            {
                part.ReplaceWith(Image(part));
            }
            else if (part.IsEmpty && !Void.Contains(name))
            {
                // This forces an end tag, because HTML would treat a self-closing tag as still open.
                part.Value = "";
            }
        }

        return Markdown.FromHtml(ToHtml(copy), lose, keep);
    }

    // HTML has no prefixes.
    private static string ToHtml(XElement copy)
    {
        foreach (var part in copy.Descendants())
        {
            part.Name = part.Name.LocalName;
            part.Attributes().Where(attribute => attribute.IsNamespaceDeclaration).Remove();
        }

        return CDataRegex().Replace(
            string.Concat(copy.Nodes().Select(node => node.ToString(SaveOptions.DisableFormatting))),
            data => Unwrap(data.Groups["text"].Value));
    }

    // HTML parses CDATA as a comment. Treat it as text, unless it wraps an editor's HTML.
    private static string Unwrap(string text) => ParagraphsRegex().IsMatch(text) ? text : WebUtility.HtmlEncode(text);

    // Older items have pictures as objects.
    private static XElement Image(XElement picture) => new(
        "img",
        new XAttribute("src", picture.Attribute("data")?.Value ?? ""),
        new XAttribute("alt", picture.Value.Trim()));

    /// <summary>Whether an element appears only after an answer.</summary>
    public static bool IsFeedback(XElement element) =>
        element.Name.LocalName is "qti-feedback-inline" or "qti-feedback-block"
        && element.Attribute("show-hide")?.Value != "hide";

    /// <summary>Determines whether an element is a rubric block that's hidden from candidates.</summary>
    public static bool IsForScorers(XElement element) => element.Name.LocalName == "qti-rubric-block"
        && !(element.Attribute("view")?.Value ?? "candidate").Contains("candidate", StringComparison.Ordinal);

    [GeneratedRegex(
        @"<!\[CDATA\[(?<text>.*?)\]\]>",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex CDataRegex();

    [GeneratedRegex(
        @"^\s*<(p|div)[\s>].*</\w+>\s*$",
        RegexOptions.Singleline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex ParagraphsRegex();
}
