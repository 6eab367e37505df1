using System.Text;
using System.Text.RegularExpressions;
using Interview.Questions;

namespace Interview.Exchange.Markup;

/// <summary>Escapes text so that Markdown treats it literally.</summary>
internal static partial class Escaping
{
    /// <summary>Removes control characters and converts all white space to spaces.</summary>
    public static IEnumerable<char> Readable(string text) =>
        ReadableCode(text).Select(letter => char.IsWhiteSpace(letter) ? ' ' : letter);

    /// <summary>Removes control characters other than line breaks and tabs.</summary>
    public static IEnumerable<char> ReadableCode(string text)
    {
        var isPrintableAscii = !text.AsSpan().ContainsAnyExceptInRange(' ', '~');
        if (isPrintableAscii)
        {
            return text;
        }

        // Emphasis marks are private use characters that stand in for bold and italics, so input can't keep them.
        return text.ReplaceLineEndings("\n").EnumerateRunes()
            .Where(rune => rune.Value is '\n' or '\t' || !Rune.IsControl(rune))
            .SelectMany(rune => rune.ToString())
            .Where(letter => !Emphasis.IsMark(letter));
    }

    /// <summary>Escapes inline Markdown syntax.</summary>
    public static string EscapeWords(string text)
    {
        var escaped = new StringBuilder();
        for (var i = 0; i < text.Length; i++)
        {
            if (NeedsEscaping(text, i))
            {
                escaped.Append('\\');
            }

            escaped.Append(text[i]);
        }

        return escaped.ToString();
    }

    private static bool NeedsEscaping(string text, int index)
    {
        var next = index + 1 < text.Length ? text[index + 1] : ' ';
        return text[index] switch
        {
            '\\' or '*' or '`' or '[' => true,
            '_' => index == 0 || !char.IsLetterOrDigit(text[index - 1]) || !char.IsLetterOrDigit(next),
            '<' => char.IsLetter(next) || next is '/' or '!' or '?',
            '&' => char.IsLetter(next) || next == '#',
            '^' or '~' => IsScript(text, index),
            _ => false,
        };
    }

    // A pair of these delimiters would make a superscript or subscript.
    private static bool IsScript(string text, int index)
    {
        var end = text.IndexOf(text[index], index + 1);
        if (end < 0)
        {
            return false;
        }

        var isRaised = text[index] == '^';

        // What precedes the text is unknown, so assume a character that a superscript or subscript can follow.
        var before = index == 0 ? ')' : text[index - 1];
        var after = end + 1 < text.Length ? text[end + 1] : ' ';
        return ScriptText.Fits(isRaised, before, text[(index + 1)..end], after);
    }

    /// <summary>Percent-encodes the characters that would end a link's URL.</summary>
    public static string EscapeAddress(string address) => string.Concat(address.Trim().Select(EscapeAddressLetter));

    private static string EscapeAddressLetter(char letter)
    {
        if (letter is '<' or '>' or '\\')
        {
            return Uri.HexEscape(letter);
        }

        return char.IsWhiteSpace(letter) ? "%20" : letter.ToString();
    }

    /// <summary>Reverses the escaping of <see cref="EscapeWords"/>.</summary>
    public static string Unescape(string escaped) => EscapesRegex().Replace(escaped, "${letter}");

    /// <summary>Escapes a line that would start a list, heading, quote, table, or horizontal rule.</summary>
    public static string EscapeLineStart(string line)
    {
        var escaped = LooksLikeBlockRegex().IsMatch(line) ? $"\\{line}" : line;
        return NumberedRegex().Replace(escaped, @"${number}\${end}");
    }

    /// <summary>Returns a backtick fence longer than any run of backticks in the text.</summary>
    public static string Fence(string text, int minLength)
    {
        var otherLetters = text.Where(letter => letter != '`').Distinct().ToArray();

        // Splitting at every other character leaves only the runs of backticks.
        var longest = text.Split(otherLetters).Max(run => run.Length);
        return new string('`', Math.Max(minLength, longest + 1));
    }

    [GeneratedRegex(
        @"^(#{1,6}(\s|$)|[-+](\s|$|[-|:])|[>=|:]|~~~)",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex LooksLikeBlockRegex();

    [GeneratedRegex(@"\\(?<letter>[\\*`\[_<&^~])", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex EscapesRegex();

    [GeneratedRegex(
        @"^(?<number>[0-9]+)(?<end>[.)](\s|$))", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex NumberedRegex();
}
