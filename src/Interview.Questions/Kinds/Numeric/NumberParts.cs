using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>A number in digits, cut into its parts.</summary>
/// <param name="Sign">A minus or nothing.</param>
/// <param name="Digits">Digits with the separators as written.</param>
/// <param name="Exponent">A power of ten such as <c>e3</c>, or nothing.</param>
/// <param name="Unit">What follows.</param>
internal sealed partial record NumberParts(string Sign, string Digits, string Exponent, string Unit)
{
    /// <summary>The longest text, in characters.</summary>
    public const int MaxLength = 64;

    private const char MinusSign = '\u2212';

    /// <summary>Whether its last separator is its only comma, as in <c>2,300</c>.</summary>
    public bool MayHaveDecimalComma => Digits.AsSpan().Count(',') == 1 && Digits.IndexOf(',') > Digits.LastIndexOf('.');

    /// <summary>Splits text into parts, or returns null if it doesn't start with a number.</summary>
    public static NumberParts? Cut(string text)
    {
        if (text.Length > MaxLength)
        {
            return null;
        }

        var match = PartsRegex().Match(text.Replace(MinusSign, '-').Trim());
        if (!match.Success)
        {
            return null;
        }

        return new NumberParts(
            match.Groups["sign"].Value == "-" ? "-" : "",
            match.Groups["digits"].Value,
            match.Groups["exponent"].Value,
            match.Groups["unit"].Value);
    }

    /// <summary>
    /// Returns the possible values. The last separator may be decimal, and the others group thousands: <c>2,300</c> is
    /// 2300 or 2.3. <c>1.2.3</c> and numbers beyond 28 digits have no value.
    /// </summary>
    public IEnumerable<decimal> Values() => ListReadings().Select(Parse).OfType<decimal>();

    /// <summary>Parses the authoring format, which has no decimal comma, or returns null if invalid.</summary>
    public decimal? StrictValue()
    {
        if (MayHaveDecimalComma)
        {
            return null;
        }

        return ListReadings() is [var plain] ? Parse(plain) : null;
    }

    private decimal? Parse(string? plain)
    {
        if (plain is null)
        {
            return null;
        }

        var text = Sign + plain + Exponent;
        return decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value) ? value : null;
    }

    /// <summary>Returns each reading of the digits with only a decimal point, or null for an invalid one.</summary>
    private string?[] ListReadings()
    {
        var lastIndex = Digits.LastIndexOfAny(['.', ',']);
        if (lastIndex < 0)
        {
            return [Digits];
        }

        var mark = Digits[lastIndex];
        var otherMark = mark == '.' ? ',' : '.';
        var whole = Digits[..lastIndex];
        var decimals = Digits[(lastIndex + 1)..];

        // A mark that repeats can only group thousands.
        if (whole.Contains(mark, StringComparison.Ordinal))
        {
            return [StripGrouping(Digits, mark)];
        }

        if (whole.Contains(otherMark, StringComparison.Ordinal))
        {
            var ungrouped = StripGrouping(whole, otherMark);
            return [ungrouped is null ? null : $"{ungrouped}.{decimals}"];
        }

        // A single comma is ambiguous, but a single period is a decimal point.
        return mark == ',' ? [StripGrouping(Digits, ','), $"{whole}.{decimals}"] : [Digits];
    }

    private static string? StripGrouping(string digits, char mark)
    {
        var groups = digits.Split(mark);
        var isFirstGroupValid = groups[0].Length is >= 1 and <= 3 && !groups[0].StartsWith('0');
        var isGrouped = isFirstGroupValid
            && groups.Skip(1).All(group => group.Length == 3)
            && groups.All(group => group.All(char.IsAsciiDigit));
        return isGrouped ? string.Concat(groups) : null;
    }

    [GeneratedRegex(
        @"^(?<sign>[+-]?)(?<digits>[0-9][0-9.,]*|[.,][0-9]+)(?<exponent>([eE][+-]?[0-9]{1,3})?)\s*(?<unit>.*)$",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex PartsRegex();
}
