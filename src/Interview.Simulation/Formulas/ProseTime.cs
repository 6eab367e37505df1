namespace Interview.Simulation.Formulas;

/// <summary>Formats durations for prose: <c>2.3 hours</c>, <c>8.5 years</c>.</summary>
internal static class ProseTime
{
    private const double Minute = 60;
    private const double Hour = 60 * Minute;
    private const double Day = 24 * Hour;
    private const double Year = 365.25 * Day;

    /// <summary>Formats a duration in a suitable unit, from seconds up to 1,000 years.</summary>
    /// <param name="seconds">The time, in seconds.</param>
    public static string Format(double seconds) => seconds switch
    {
        < 2 * Minute => FormatInUnit(seconds, "second"),
        < 2 * Hour => FormatInUnit(seconds / Minute, "minute"),
        < Day => FormatInUnit(seconds / Hour, "hour"),
        < 2 * Year => FormatInUnit(seconds / Day, "day"),
        <= 1000 * Year => FormatInUnit(seconds / Year, "year"),
        _ => "more than 1,000 years",
    };

    private static string FormatInUnit(double number, string unit)
    {
        // Less than a day must not round up to 24 hours. In other units, a number must not round to exactly 1.
        var limit = unit == "hour" ? 24 : 1;
        var text = ProseNumber.Rounded(number, limit);
        return ProseNumber.Count(text, unit);
    }
}
