using System.Collections.Frozen;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>The words that may follow a number, and what they stand for.</summary>
public static class Units
{
    /// <summary>The size of one percent.</summary>
    internal const decimal Percent = 0.01m;

    private static readonly FrozenDictionary<string, decimal> Durations = Table(
        (1e-9m, ["ns", "nanosecond"]),
        (1e-6m, ["µs", "μs", "us", "microsecond"]),
        (1e-3m, ["ms", "msec", "millisecond"]),
        (1, ["s", "sec", "second"]),
        (60, ["m", "min", "minute"]),
        (3600, ["h", "hr", "hour"]),
        (86_400, ["d", "day"]));

    /// <summary>A month is a twelfth of a year, so that 12 months make one.</summary>
    private static readonly FrozenDictionary<string, decimal> CalendarPeriods = Table(
        (7 * 86_400, ["week"]),
        (365 * 86_400 / 12, ["mo", "month"]),
        (365 * 86_400, ["yr", "year"]));

    private static readonly FrozenDictionary<string, decimal> Factors = Table(
        (Percent, ["%", "percent", "percentage"]),
        (100, ["hundred"]),
        (1e3m, ["k", "thousand"]),
        (1e6m, ["m", "mn", "mio", "mil", "million"]),
        (1e9m, ["b", "bn", "bil", "billion"]),
        (1e12m, ["trillion"]));

    private static readonly FrozenDictionary<string, string> Symbols =
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["byte"] = "B",
            ["kilobyte"] = "kB",
            ["megabyte"] = "MB",
            ["gigabyte"] = "GB",
            ["terabyte"] = "TB",
            ["petabyte"] = "PB",
            ["Mbps"] = "Mbit/s",
            ["Gbps"] = "Gbit/s",
        }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Returns the length of a time unit in seconds, or null for any other word.</summary>
    /// <remarks>The lookup ignores case, but a capital <c>M</c> means million, not minutes.</remarks>
    public static decimal? Seconds(string word) => word == "M" ? null : Find(Durations, word);

    /// <summary>Also knows weeks, months, and years, which suit estimates. A question may define its own.</summary>
    public static decimal? PeriodSeconds(string word) => Seconds(word) ?? Find(CalendarPeriods, word);

    /// <summary>Returns the multiplier for a word such as <c>million</c> or <c>%</c>, or null if unknown.</summary>
    public static decimal? Factor(string word) => Find(Factors, word);

    /// <summary>Whether two texts name one unit. Case counts only where it tells bits from bytes.</summary>
    internal static bool AreSame(string typed, string unit)
    {
        var typedSymbol = Symbol(typed);
        var unitSymbol = Symbol(unit);
        if (!typedSymbol.Equals(unitSymbol, StringComparison.OrdinalIgnoreCase))
        {
            return false;
        }

        var isTypedInLowerCase = !typedSymbol.Any(char.IsUpper);
        return isTypedInLowerCase || typedSymbol.Count('b') == unitSymbol.Count('b');
    }

    /// <summary>Removes a plural suffix, except from words as short as <c>ms</c>.</summary>
    internal static string Singular(string word)
    {
        if (word.EndsWith("ies", StringComparison.OrdinalIgnoreCase))
        {
            return $"{word[..^3]}y";
        }

        var isPlural = word.Length > 2 && word.EndsWith('s') && !word.EndsWith("/s", StringComparison.Ordinal);
        if (isPlural)
        {
            return word[..^1];
        }

        return word;
    }

    private static string Symbol(string unit) =>
        Symbols.GetValueOrDefault(unit) ?? Symbols.GetValueOrDefault(Singular(unit)) ?? Singular(unit);

    private static decimal? Find(FrozenDictionary<string, decimal> table, string word) =>
        table.TryGetValue(Singular(word), out var size) ? size : null;

    private static FrozenDictionary<string, decimal> Table(params (decimal Size, string[] Words)[] rows) => rows
        .SelectMany(row => row.Words, (row, word) => KeyValuePair.Create(word, row.Size))
        .ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);
}
