using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Questions.Families;

/// <summary>Detects prose in a question file, where large numbers get thousands separators.</summary>
internal static partial class ProseNumbers
{
    private const decimal MinGroupedNumber = 1000;
    private const NumberStyles PlainNumber = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint;

    /// <summary>Determines whether a position is in prose rather than code, a URL, or a parsed value.</summary>
    /// <param name="file">The text of the file.</param>
    /// <param name="index">The place in it, from 0.</param>
    public static bool IsProse(string file, int index)
    {
        var before = file.AsSpan(0, index);
        var bodyStart = before.IndexOf("\n---", StringComparison.Ordinal);
        var isInFrontMatter = bodyStart < 0;
        if (isInFrontMatter)
        {
            var lastKey = KeysRegex().Matches(file[..index]).LastOrDefault();
            return lastKey?.Groups["key"].Value switch
            {
                "title" or "feedback" or "caption" or "situation" => true,

                // A headline's own formulas are computed later, and need plain numbers.
                "headline" => before[lastKey.Index..].Count('{') == before[lastKey.Index..].Count('}'),
                _ => false,
            };
        }

        var line = before[(before.LastIndexOf('\n') + 1)..];
        var isInCode = int.IsOddInteger(before[bodyStart..].Count('`'));
        var isInLinkTarget = line.LastIndexOf("](", StringComparison.Ordinal) > line.LastIndexOf(')');
        var followsSyntax = before[^1] is '/' or '=' or '{' or '|';
        return !isInCode && !isInLinkTarget && !followsSyntax;
    }

    /// <summary>Adds thousands separators to a number. Other text is unchanged.</summary>
    public static string GroupThousands(string text)
    {
        var isNumber = decimal.TryParse(text, PlainNumber, CultureInfo.InvariantCulture, out var number);
        if (isNumber && Math.Abs(number) >= MinGroupedNumber)
        {
            return number.ToString($"N{number.Scale}", CultureInfo.InvariantCulture);
        }

        return text;
    }

    [GeneratedRegex(
        @"^[ -]*(?<key>[a-z][a-z-]*):", RegexOptions.ExplicitCapture | RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex KeysRegex();
}
