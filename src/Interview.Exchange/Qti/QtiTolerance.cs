using System.Xml.Linq;
using Interview.Simulation.Formulas;
using static Interview.Exchange.Qti.QtiNames;

namespace Interview.Exchange.Qti;

/// <summary>The range of numbers that a QTI item accepts.</summary>
/// <param name="Right">The right number.</param>
/// <param name="Below">The tolerance below the correct number.</param>
/// <param name="Above">The tolerance above the correct number.</param>
internal sealed record QtiTolerance(decimal Right, decimal Below, decimal Above)
{
    private const int MaxDecimals = 27;

    /// <summary>Reads how an answer is compared with a number.</summary>
    /// <param name="rules">The comparisons that name the answer.</param>
    /// <param name="right">The number that is declared right.</param>
    public static QtiTolerance Read(IEnumerable<XElement> rules, decimal right)
    {
        var byName = rules.ToLookup(rule => rule.Name.LocalName, StringComparer.Ordinal);
        var near = byName["qti-equal"]
            .FirstOrDefault(rule => rule.Attribute("tolerance-mode")?.Value is "absolute" or "relative");
        if (near is not null)
        {
            return Near(near, right);
        }

        if (byName["qti-equal-rounded"].FirstOrDefault() is { } rounded)
        {
            return Rounded(rounded, right);
        }

        return FromBounds(byName, right) ?? new QtiTolerance(right, 0, 0);
    }

    private static QtiTolerance? FromBounds(ILookup<string, XElement> rules, decimal right)
    {
        if (Bound("qti-gte", "qti-gt") is not { } low || Bound("qti-lte", "qti-lt") is not { } high)
        {
            return null;
        }

        return low <= right && right <= high ? new QtiTolerance(right, right - low, high - right) : null;

        decimal? Bound(params string[] names)
        {
            var value = names.SelectMany(name => rules[name]).Select(rule => Find(rule, "base-value")).FirstOrDefault();
            return value is null ? null : QtiAnswers.ParseDecimal(value.Value);
        }
    }

    // A relative tolerance is in percent.
    private static QtiTolerance Near(XElement rule, decimal right)
    {
        var unit = rule.Attribute("tolerance-mode")?.Value == "relative" ? Math.Abs(right) / 100 : 1;
        var sizes = (rule.Attribute("tolerance")?.Value ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(size => QtiAnswers.ParseDecimal(size) * unit)
            .DefaultIfEmpty()
            .ToList();
        return new QtiTolerance(right, sizes[0], sizes[^1]);
    }

    private static QtiTolerance Rounded(XElement rule, decimal right)
    {
        var figures = (int)QtiAnswers.ParseDecimal(rule.Attribute("figures")?.Value ?? "");
        var countsDecimalPlaces = rule.Attribute("rounding-mode")?.Value == "decimalPlaces" || right == 0;

        // Significant figures also count the digits before the decimal point.
        var digits = countsDecimalPlaces ? 0 : (int)Math.Floor(Math.Log10((double)Math.Abs(right))) + 1;
        var step = Math.Pow(10, Math.Max(digits - figures, -MaxDecimals)).ToRoundedDecimal();
        return new QtiTolerance(Math.Round(right / step, MidpointRounding.AwayFromZero) * step, step / 2, step / 2);
    }
}
