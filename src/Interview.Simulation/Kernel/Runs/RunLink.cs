using System.Globalization;
using System.Text;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>Encodes and decodes run IDs as short URL-safe strings.</summary>
/// <remarks>
/// A link has six dot-separated parts: format version, scenario, rules version, seed, settings, and choices. It uses
/// only letters, digits, and <c>- . _ ~</c> (unreserved in RFC 3986, section 2.3). In the scenario and settings,
/// <c>=</c> becomes <c>_</c>, <c>&amp;</c> becomes <c>~~</c>, and other special characters become <c>~</c> plus four
/// hex digits of UTF-16. Each choice is a varint in base64url (RFC 4648, section 5): five bits per character, lowest
/// first, with 32 added to all but the last.
/// </remarks>
public static class RunLink
{
    /// <summary>The maximum link length in characters, because links are untrusted input.</summary>
    public const int MaxLength = 2_000;

    internal const int Format = 1;
    internal const string Digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    internal const int BitsPerDigit = 5;
    internal const int ContinuationBit = 1 << BitsPerDigit;
    internal const int ValueMask = ContinuationBit - 1;

    /// <summary>Encodes a run ID as a URL-safe string.</summary>
    /// <returns>The run's canonical encoding.</returns>
    public static string Write(RunId run)
    {
        var text = new StringBuilder();
        text.Append(CultureInfo.InvariantCulture, $"{Format}.");
        AppendEscaped(text, run.Scenario);
        text.Append(CultureInfo.InvariantCulture, $".{run.Version}.{run.Seed}.");
        AppendEscaped(text, run.Parameters);
        text.Append('.');
        foreach (var choice in run.Choices)
        {
            int rest = choice;
            for (; rest >= ContinuationBit; rest >>= BitsPerDigit)
            {
                text.Append(Digits[(rest & ValueMask) + ContinuationBit]);
            }

            text.Append(Digits[rest]);
        }

        return text.ToString();
    }

    /// <summary>Decodes a run ID from a link.</summary>
    /// <param name="text">A string produced by <see cref="Write"/>.</param>
    /// <exception cref="FormatException">
    /// The link is malformed or longer than <see cref="MaxLength"/>. The message gives the one-based position and what
    /// was expected. An unknown format version fails at position 1.
    /// </exception>
    public static RunId Read(string text)
    {
        if (text.Length > MaxLength)
        {
            throw RunLinkReader.Fault(MaxLength, $"expected the end, as a link has at most {MaxLength} characters");
        }

        var run = new RunLinkReader(text).Read();

        // Numbers and characters have several possible encodings. Accept only the canonical one.
        var written = Write(run);
        for (var i = 0; i < text.Length; i++)
        {
            if (i == written.Length || written[i] != text[i])
            {
                throw RunLinkReader.Fault(i, $"expected \"{written}\"");
            }
        }

        return run;
    }

    private static void AppendEscaped(StringBuilder text, string part)
    {
        foreach (var character in part)
        {
            if (character == '=')
            {
                text.Append('_');
            }
            else if (character == '&')
            {
                text.Append("~~");
            }
            else if (character == '-' || char.IsAsciiLetterOrDigit(character))
            {
                text.Append(character);
            }
            else
            {
                text.Append(CultureInfo.InvariantCulture, $"~{(int)character:X4}");
            }
        }
    }
}
