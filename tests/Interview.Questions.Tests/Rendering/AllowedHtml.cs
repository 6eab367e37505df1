using System.Net;
using System.Text.RegularExpressions;

namespace Interview.Questions.Tests.Rendering;

/// <summary>Checks HTML against a short allowlist.</summary>
/// <remarks>This check shares no code with the renderer.</remarks>
public static partial class AllowedHtml
{
    private static readonly string[] Tags =
    [
        "a", "blockquote", "br", "code", "div", "em", "h3", "h4", "h5", "h6", "hr", "img", "li", "ol", "p", "pre",
        "strong", "sub", "sup", "table", "tbody", "td", "th", "thead", "tr", "ul",
    ];

    private static readonly string[] Attributes =
        ["href", "src", "alt", "title", "rel", "class", "start", "type", "tabindex", "role"];

    public static void Check(string html)
    {
        var rest = Tag().Replace(html, match =>
        {
            Assert.Contains(match.Groups["name"].Value, Tags);
            foreach (var (name, value) in match.Groups["key"].Captures.Zip(match.Groups["value"].Captures))
            {
                CheckAttribute(name.Value, WebUtility.HtmlDecode(value.Value));
            }

            return "";
        });

        // Any < outside a well-formed tag could allow injection.
        Assert.DoesNotContain("<", rest, StringComparison.Ordinal);
    }

    private static void CheckAttribute(string name, string value)
    {
        Assert.Contains(name, Attributes);
        if (name == "href")
        {
            Assert.Matches("^(https?://[^/]|mailto:|/(?![/\\\\])|#|[^:/]*($|[/?#]))", value.ToLowerInvariant());
        }
        else if (name == "src")
        {
            Assert.Matches("^/(images|pictures)/", value);
        }
    }

    [GeneratedRegex(
        "</?(?<name>[a-z0-9]+)(\\s+(?<key>[a-z-]+)=\"(?<value>[^\"<>]*)\")*\\s*/?>", RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Tag();
}
