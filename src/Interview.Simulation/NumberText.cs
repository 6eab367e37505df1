using System.Globalization;
using System.Numerics;

namespace Interview.Simulation;

/// <summary>A parsed number that retains the precision it was written with.</summary>
/// <remarks>
/// Accepts a decimal point or comma, but no thousands separators. <c>1,234</c> is rejected because it could mean 1234
/// or 1.234.
/// </remarks>
internal sealed record NumberText
{
    private const int MaxLength = 40;

    private readonly Fraction _written;
    private readonly int? _digits;

    private NumberText(Fraction written, int? digits)
    {
        _written = written;
        _digits = digits;
    }

    /// <summary>
    /// Parses <c>3</c>, <c>-0.25</c>, <c>0,25</c>, <c>2/3</c>, or <c>66.7 %</c>, or returns null if the text is
    /// invalid.
    /// </summary>
    public static NumberText? Read(string text)
    {
        var trimmed = text.Trim();
        if (trimmed.Length > MaxLength)
        {
            return null;
        }

        if (trimmed.EndsWith('%'))
        {
            return ReadDecimal(trimmed[..^1].TrimEnd(), percent: true);
        }

        var slash = trimmed.IndexOf('/', StringComparison.Ordinal);
        if (slash < 0)
        {
            return ReadDecimal(trimmed, percent: false);
        }

        return ReadQuotient(trimmed[..slash], trimmed[(slash + 1)..]);
    }

    /// <summary>
    /// Whether a value equals this number when rounded to its precision. Integers must match exactly.
    /// </summary>
    public bool Matches(Fraction value)
    {
        if (_digits is { } digits && !_written.IsWhole)
        {
            return value.Rounded(digits) == _written.Rounded(digits);
        }

        return value == _written;
    }

    /// <summary>Compares two numbers by value, as <c>CompareTo</c> does.</summary>
    public int ComparedWith(NumberText other) =>
        (_written.Numerator * other._written.Denominator).CompareTo(other._written.Numerator * _written.Denominator);

    private static NumberText? ReadQuotient(string numeratorText, string denominatorText)
    {
        if (TryWhole(numeratorText.Trim(), NumberStyles.AllowLeadingSign, out var numerator)
            && TryWhole(denominatorText.Trim(), NumberStyles.None, out var denominator)
            && !denominator.IsZero)
        {
            return new(Fraction.Of(numerator, denominator), digits: null);
        }

        return null;
    }

    private static NumberText? ReadDecimal(string text, bool percent)
    {
        var mark = text.AsSpan().IndexOfAny('.', ',');
        var decimals = 0;
        var withoutMark = text;
        if (mark >= 0)
        {
            decimals = text.Length - mark - 1;
            var isMarkAtEdge = mark == 0 || decimals == 0;
            if (isMarkAtEdge || IsAmbiguous(text, mark, decimals))
            {
                return null;
            }

            withoutMark = text.Remove(mark, 1);
        }

        if (!TryWhole(withoutMark, NumberStyles.AllowLeadingSign, out var numerator))
        {
            return null;
        }

        var digits = percent ? decimals + 2 : decimals;
        return new(Fraction.Of(numerator, BigInteger.Pow(10, digits)), digits);
    }

    /// <summary>Whether the mark could be a thousands separator, as in <c>1,234</c> but not <c>0,234</c>.</summary>
    private static bool IsAmbiguous(string text, int mark, int decimals) =>
        text[mark] == ',' && decimals == 3 && text.AsSpan(0, mark).IndexOfAnyInRange('1', '9') >= 0;

    private static bool TryWhole(string text, NumberStyles styles, out BigInteger number) =>
        BigInteger.TryParse(text, styles, CultureInfo.InvariantCulture, out number);
}
