using System.Text.RegularExpressions;

namespace Interview.Data.Upgrades.FrozenReports.Estimates;

/// <summary>The unit of an estimate, such as "TB a day" or "writes/s".</summary>
/// <param name="Dimension">What it measures.</param>
/// <param name="Factor">Its size in bytes or seconds, or 1 for other dimensions.</param>
/// <param name="Period">The first three letters of a rate's period, such as "day". Null if it isn't a rate.</param>
/// <param name="Text">The unit as it was written. Empty for a plain count.</param>
internal sealed partial record EstimateUnit(Dimension Dimension, double Factor, string? Period, string Text)
{
    public const string Second = "sec";
    public const string Day = "day";
    public const int SecondsPerDay = 86_400;

    private const int BitsPerByte = 8;

    /// <summary>The prefixes from kilo to peta, each 1,000 times the one before it.</summary>
    private const string SizePrefixes = "kmgtp";

    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace;

    private const string RatePattern = """
        ( (/\s*|\b(an?|per|each|every)[\s-]+) (?<period>s|secs?|second|min|minute|h|hr|hour|day|week|month|year)\b
        | \b([qrtw]|[kmgt]b)p(?<period>s)\b
        | \b(?<period>daily|hourly|monthly|yearly)\b )
        """;

    /// <summary>Reads the unit at the start of the text that follows a number.</summary>
    public static EstimateUnit Parse(string text)
    {
        var measure = Measure.Match(text);
        var rate = LeadingRate.Match(text);
        var unit = new EstimateUnit(Dimension.Count, 1, GetPeriod(rate), rate.Success ? rate.Value : measure.Value);
        if (measure.Groups["prefix"] is { Success: true } prefix)
        {
            var multiplier = GetMultiplier(prefix.Value);
            var bytes = measure.Groups["bits"].Success ? multiplier / BitsPerByte : multiplier;
            return unit with { Dimension = Dimension.Size, Factor = bytes };
        }

        if (measure.Groups["time"] is { Success: true } time)
        {
            return unit with { Dimension = Dimension.Time, Factor = GetSeconds(time.Value) };
        }

        return measure.Success ? unit with { Dimension = Dimension.Percent } : unit;
    }

    /// <summary>The period of the first rate anywhere in a text, or null.</summary>
    public static string? FindPeriod(string text) => GetPeriod(Rate.Match(text));

    private static string? GetPeriod(Match rate) => rate.Groups["period"].Value.ToLowerInvariant() switch
    {
        "" => null,
        "s" => Second,
        "daily" => Day,
        "h" or "hr" => "hou",
        var period => period[..3],
    };

    private static double GetMultiplier(string prefix)
    {
        if (prefix.Length == 0)
        {
            return 1;
        }

        return Math.Pow(1000, SizePrefixes.IndexOf(prefix, StringComparison.OrdinalIgnoreCase) + 1);
    }

    private static double GetSeconds(string unit) => unit.ToLowerInvariant() switch
    {
        "µs" or "microsecond" => 1e-6,
        "ms" or "millisecond" => 1e-3,
        "min" or "minute" => 60,
        "h" or "hr" or "hour" => 3600,
        "day" => SecondsPerDay,
        "year" => 365 * SecondsPerDay,
        _ => 1,
    };

    [GeneratedRegex(
        """
        ^\s*( (?<prefix>[kmgtp]?) (ilo|ega|iga|era|eta|i)? ((?<bits>bits?|bps)|bytes?|bs?)\b
            | (?<time>[µm]?s|sec|(micro|milli)?second|min|minute|h|hr|hour|day|year)s?\b
            | % | percent\b )
        """,
        Options,
        1000)]
    private static partial Regex Measure { get; }

    [GeneratedRegex(@"^\+?(\s*[a-z][a-z-]*\b){0,3}?\s*" + RatePattern, Options, 1000)]
    private static partial Regex LeadingRate { get; }

    [GeneratedRegex(RatePattern, Options, 1000)]
    private static partial Regex Rate { get; }
}

internal enum Dimension
{
    Count,
    Size,
    Time,
    Percent,
}
