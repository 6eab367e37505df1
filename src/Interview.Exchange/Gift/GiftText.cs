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

    /// <summary>Masks each "=" inside an option that has its own line, where people often omit the backslash.</summary>
    public static string ProtectInnerEquals(string answers)
    {
        var lines = answers.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        if (lines.Length < 2 || !Array.TrueForAll(lines, line => line is ['=' or '~' or '#', ..]))
        {
            return answers;
        }

        return string.Join('\n', lines.Select(line => line[0] + InnerEqualsRegex().Replace(line[1..], Mask)));

        static string Mask(Match match) => match.Value.Replace('=', (char)(Protected + '='));
    }

    /// <summary>Restores the characters masked by <see cref="Protect"/>.</summary>
    public static string Restore(string text) => string.Concat(
        text.Select(letter => letter is >= Protected and < ProtectedEnd ? (char)(letter - Protected) : letter));

    private static string Mask(Match escape)
    {
        var letter = escape.Value[1] == 'n' ? '\n' : escape.Value[1];
        return ((char)(Protected + letter)).ToString();
    }

    // In "~one =two", the sign starts another option.
    [GeneratedRegex(@"\S=+|=+\s", RegexOptions.NonBacktracking)]
    private static partial Regex InnerEqualsRegex();

    [GeneratedRegex(@"[\\~=#{}:]", RegexOptions.NonBacktracking)]
    private static partial Regex ReservedRegex();

    [GeneratedRegex(@"\\[\\~=#{}:n]", RegexOptions.NonBacktracking)]
    private static partial Regex EscapedRegex();
}
