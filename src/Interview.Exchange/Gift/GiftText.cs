using System.Text.RegularExpressions;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Gift;

/// <summary>The escapes of GIFT.</summary>
internal static partial class GiftText
{
    // During parsing, escaped characters are shifted into this private use range.
    private const char Protected = '\uE000';
    private const char ProtectedEnd = '\uE080';

    /// <summary>Escapes reserved characters and line breaks.</summary>
    public static string Escape(string text) =>
        ReservedRegex().Replace(text, @"\$0").Replace("\n", "\\n", StringComparison.Ordinal);

    /// <summary>Escapes the left side of a matching pair. GIFT has no escape for the arrow.</summary>
    public static string EscapeLeft(string text) =>
        Escape(text).Replace("->", "-&gt;", StringComparison.Ordinal);

    /// <summary>Converts Markdown to escaped, HTML-encoded text, for places where Moodle shows no markup.</summary>
    public static string EscapeWords(string markdown) => Escape(Markdown.ToPlain(markdown)
        .Replace("&", "&amp;", StringComparison.Ordinal)
        .Replace("<", "&lt;", StringComparison.Ordinal)
        .Replace(">", "&gt;", StringComparison.Ordinal));

    /// <summary>Masks escaped characters so that they aren't parsed as syntax.</summary>
    public static string Protect(string text) => EscapedRegex().Replace(text, Mask);

    /// <summary>Restores the characters masked by <see cref="Protect"/>.</summary>
    public static string Restore(string text) => string.Concat(
        text.Select(letter => letter is >= Protected and < ProtectedEnd ? (char)(letter - Protected) : letter));

    private static string Mask(Match escape)
    {
        var letter = escape.Value[1] == 'n' ? '\n' : escape.Value[1];
        return ((char)(Protected + letter)).ToString();
    }

    [GeneratedRegex(@"[\\~=#{}:]", RegexOptions.NonBacktracking)]
    private static partial Regex ReservedRegex();

    [GeneratedRegex(@"\\[\\~=#{}:n]", RegexOptions.NonBacktracking)]
    private static partial Regex EscapedRegex();
}
