using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Questions.Families;

/// <summary>Detects prose in a question file, where large numbers get thousands separators.</summary>
internal static partial class ProseNumbers
{
    private const decimal FirstGrouped = 1000;

    /// <summary>Determines whether a position is in prose rather than code, a URL, or a parsed value.</summary>
    /// <param name="file">The text of the file.</param>
    /// <param name="place">The place in it, from 0.</param>
    public static bool IsProse(string file, int place)
    {
        var before = file.AsSpan(0, place);
        var body = before.IndexOf("\n---", StringComparison.Ordinal);
        if (body < 0)
        {
            return KeysRegex().Matches(file[..place]) is [.., var key]
                && key.Groups["key"].Value is "title" or "feedback";
        }

        var line = before[(before.LastIndexOf('\n') + 1)..];
        return before[body..].Count('`') % 2 == 0
            && line.LastIndexOf("](", StringComparison.Ordinal) <= line.LastIndexOf(')')
            && before[^1] is not ('/' or '=' or '{' or '|');
    }

    /// <summary>Adds thousands separators to a number. Other text is unchanged.</summary>
    public static string GroupThousands(string text)
    {
        if (decimal.TryParse(
                text,
                NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out var number)
            && Math.Abs(number) >= FirstGrouped)
        {
            return number.ToString($"N{number.Scale}", CultureInfo.InvariantCulture);
        }

        return text;
    }

    [GeneratedRegex(
        @"^[ -]*(?<key>[a-z][a-z-]*):", RegexOptions.ExplicitCapture | RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex KeysRegex();
}
