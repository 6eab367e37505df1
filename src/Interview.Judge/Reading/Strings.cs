using System.Globalization;
using System.Text;

namespace Interview.Judge.Reading;

/// <summary>String literals: where they end, and what their escapes mean.</summary>
internal static class Strings
{
    /// <summary>
    /// Returns the length of the leading string literal, including quotes. Negative if it's unterminated.
    /// </summary>
    /// <remarks>As in Python 3.12, a field of an f-string may use the same quotes again.</remarks>
    public static int MeasureLiteral(ReadOnlySpan<char> text, bool isFormatted)
    {
        var quote = GetQuote(text);
        var at = quote.Length;
        var braces = 0;
        while (at < text.Length && (text[at] != '\n' || quote.Length == 3))
        {
            var isQuoteInField = braces > 0 && text[at] is '"' or '\'';
            var innerLength = isQuoteInField ? MeasureLiteral(text[at..], isFormatted: false) : -1;
            if (innerLength > 0)
            {
                at += innerLength;
            }
            else if (text[at..].StartsWith(quote))
            {
                return at + quote.Length;
            }
            else if (StartsWithEscape(text[at..], isInField: braces != 0))
            {
                at += 2;
            }
            else
            {
                if (isFormatted && text[at] == '{')
                {
                    braces++;
                }
                else if (braces > 0 && text[at] == '}')
                {
                    braces--;
                }

                at++;
            }
        }

        return -1;
    }

    /// <summary>The one or three quotes that a literal begins with.</summary>
    public static ReadOnlySpan<char> GetQuote(ReadOnlySpan<char> text)
    {
        var isTriple = text.Length >= 3 && text[1] == text[0] && text[2] == text[0];
        return isTriple ? text[..3] : text[..1];
    }

    /// <summary>Decodes the escape sequences in a string literal's content.</summary>
    public static string Unescape(string text, int line)
    {
        var result = new StringBuilder();
        for (var at = 0; at < text.Length; at++)
        {
            if (text[at] != '\\' || at + 1 == text.Length)
            {
                result.Append(text[at]);
                continue;
            }

            at++;
            var hexDigits = text[at] switch { 'x' => 2, 'u' => 4, 'U' => 8, _ => 0 };
            if (hexDigits > 0)
            {
                result.Append(DecodeCharacter(text.AsSpan(at + 1), hexDigits, line));
                at += hexDigits;
            }
            else if (text[at] is >= '0' and <= '7')
            {
                var octal = string.Concat(text.Skip(at).Take(3).TakeWhile(digit => digit is >= '0' and <= '7'));
                result.Append((char)Convert.ToInt32(octal, 8));
                at += octal.Length - 1;
            }
            else if (text[at] != '\n')
            {
                result.Append(DecodeLetter(text[at]));
            }
        }

        return result.ToString();
    }

    /// <summary>Whether the text starts with a backslash escape or, outside a field, with <c>{{</c>.</summary>
    private static bool StartsWithEscape(ReadOnlySpan<char> text, bool isInField) =>
        text is ['\\', not ('{' or '}'), ..] || (!isInField && text is ['{', '{', ..]);

    private static string DecodeLetter(char letter) => letter switch
    {
        '\\' or '\'' or '"' => letter.ToString(),
        'a' => "\a",
        'b' => "\b",
        'f' => "\f",
        'n' => "\n",
        'r' => "\r",
        't' => "\t",
        'v' => "\v",
        _ => $"\\{letter}",
    };

    private static string DecodeCharacter(ReadOnlySpan<char> text, int digits, int line)
    {
        if (text.Length >= digits
            && int.TryParse(text[..digits], NumberStyles.AllowHexSpecifier, null, out var code) && Rune.IsValid(code))
        {
            return char.ConvertFromUtf32(code);
        }

        throw new RefusedException("This string has an invalid escape. For a backslash, write `\\\\`.", line);
    }
}
