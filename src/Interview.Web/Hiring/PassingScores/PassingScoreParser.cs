using System.Globalization;

namespace Interview.Web.Hiring.PassingScores;

/// <summary>Parses a typed passing score, such as <c>12.5</c>, <c>12,5</c>, or <c>60%</c>.</summary>
internal static class PassingScoreParser
{
    /// <summary>Three decimals are refused, because the separator in <c>1,000</c> could also group thousands.</summary>
    private const int MaxDecimals = 2;

    /// <summary>Parses a passing score as points. Empty text is valid and yields null.</summary>
    public static bool TryParse(string? text, double maxPoints, out double? points)
    {
        points = null;
        var trimmed = text?.Trim() ?? "";
        var digits = trimmed.TrimEnd('%', ' ').Replace(',', '.');
        if (decimal.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
            && number.Scale <= MaxDecimals)
        {
            points = trimmed.EndsWith('%') ? (double)number * maxPoints / 100 : (double)number;
        }

        return points is not null || trimmed.Length == 0;
    }
}
