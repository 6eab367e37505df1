using AngleSharp.Html.Parser;
using AngleSharp.Html.Parser.Tokens;

namespace Interview.Exchange.Markup;

/// <summary>
/// Limits HTML nesting, because parsing time is quadratic in the depth. Counts the parser's tokens, so tags in comments
/// and scripts are ignored.
/// </summary>
internal sealed class HtmlDepth
{
    /// <summary>The maximum nesting depth.</summary>
    public const int MaxDepth = 100;

    // Void elements, and elements that a sibling closes implicitly.
    private static readonly HashSet<string> UncountedTags =
    [
        with(StringComparer.OrdinalIgnoreCase),
        "area", "base", "br", "col", "dd", "dt", "embed", "hr", "img", "input", "li", "link", "meta", "option", "p",
        "source", "tbody", "td", "tfoot", "th", "thead", "tr", "track", "wbr",
    ];

    private readonly Dictionary<string, int> _open = [with(StringComparer.OrdinalIgnoreCase)];
    private int _depth;

    private bool IsInSvgOrMath => _open.GetValueOrDefault("svg") + _open.GetValueOrDefault("math") > 0;

    /// <summary>Resets the depth for a new document.</summary>
    public void Reset()
    {
        _open.Clear();
        _depth = 0;
    }

    /// <summary>Updates the depth for a token.</summary>
    /// <exception cref="UnreadableException">The nesting is too deep.</exception>
    public void Count(HtmlToken token)
    {
        if (token is not HtmlTagToken tag || UncountedTags.Contains(tag.Name) || (tag.IsSelfClosing && IsInSvgOrMath))
        {
            return;
        }

        var count = _open.GetValueOrDefault(tag.Name);
        if (tag.Type == HtmlTokenType.StartTag)
        {
            _open[tag.Name] = count + 1;
            _depth++;
        }
        else if (count > 0)
        {
            // An end tag closes only an element with the same name.
            _open[tag.Name] = count - 1;
            _depth--;
        }

        if (_depth > MaxDepth)
        {
            throw new UnreadableException(Markdown.TooLargeMessage);
        }
    }
}
