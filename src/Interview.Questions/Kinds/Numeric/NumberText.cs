using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>A number in digits, cut into its parts.</summary>
/// <param name="Sign">A minus or nothing.</param>
/// <param name="Digits">Digits with the separators as written.</param>
/// <param name="Exponent">A power of ten such as <c>e3</c>, or nothing.</param>
/// <param name="Unit">What follows.</param>
internal sealed partial record NumberText(string Sign, string Digits, string Exponent, string Unit)
{
    /// <summary>The longest text, in characters.</summary>
    public const int MaxLength = 64;

    /// <summary>Splits text into parts, or returns null if it doesn't start with a number.</summary>
    public static NumberText? Cut(string text)
    {
        if (text.Length > MaxLength)
        {
            return null;
        }

        var match = PartsRegex().Match(text.Replace('\u2212', '-').Trim());
        if (!match.Success)
        {
            return null;
        }

        return new NumberText(
            match.Groups["sign"].Value == "-" ? "-" : "",
            match.Groups["digits"].Value,
            match.Groups["exponent"].Value,
            match.Groups["unit"].Value);
    }

    /// <summary>
    /// Returns the possible values. The last separator may be decimal, and the others group thousands: <c>2,300</c> is
    /// 2300 or 2.3. <c>1.2.3</c> and numbers beyond 28 digits have no value.
    /// </summary>
    public IEnumerable<decimal> Values() => Plain().Select(Value).OfType<decimal>();

    /// <summary>Parses the authoring format (decimal point, no grouping), or returns null if invalid.</summary>
    public decimal? StrictValue() =>
        !Digits.Contains(',', StringComparison.Ordinal) && Plain() is [var plain] ? Value(plain) : null;

    private decimal? Value(string? plain)
    {
        if (plain is not null
            && decimal.TryParse(Sign + plain + Exponent, NumberStyles.Float, CultureInfo.InvariantCulture, out var value))
        {
            return value;
        }

        return null;
    }

    private string?[] Plain()
    {
        var last = Digits.LastIndexOfAny(['.', ',']);
        if (last < 0)
        {
            return [Digits];
        }

        var (mark, other) = Digits[last] == '.' ? ('.', ',') : (',', '.');
        var whole = Digits[..last];
        var decimals = Digits[(last + 1)..];
        if (whole.Contains(mark, StringComparison.Ordinal))
        {
            return [StripGrouping(Digits, mark)];
        }

        if (whole.Contains(other, StringComparison.Ordinal))
        {
            return [StripGrouping(whole, other) is { } ungrouped ? $"{ungrouped}.{decimals}" : null];
        }

        return mark == ',' ? [StripGrouping(Digits, ','), $"{whole}.{decimals}"] : [Digits];
    }

    private static string? StripGrouping(string digits, char mark)
    {
        var groups = digits.Split(mark);
        var isGrouped = groups[0].Length is >= 1 and <= 3
            && groups[0][0] != '0'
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
