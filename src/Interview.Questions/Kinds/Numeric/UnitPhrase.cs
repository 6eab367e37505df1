using System.Text.RegularExpressions;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>The words after a number, split from the period of a rate: <c>pages a second</c>, <c>MB/s</c>.</summary>
/// <param name="Periods">The full names of the periods, such as <c>second</c>.</param>
public sealed partial record UnitPhrase(string[] Words, string[] Periods)
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
        | RegexOptions.CultureInvariant;

    public static UnitPhrase Parse(string text)
    {
        var expanded = RequestRateRegex().Replace(text, match => match.Value[^1] is 'm' or 'M' ? "/min" : "/s");
        expanded = DataRateRegex().Replace(expanded, match => match.Value[0] == 'B' ? "B/s" : "bit/s");
        var periods = PeriodRegex().Matches(expanded).Select(match => GetPeriodName(match.Groups["period"].Value));
        var words = WordRegex().Matches(PeriodRegex().Replace(expanded, " ")).Select(word => SpellCurrency(word.Value));
        return new UnitPhrase([.. words], [.. periods]);
    }

    internal bool Contains(string word) =>
        Words.Any(own => Units.Singular(own).Equals(Units.Singular(word), StringComparison.OrdinalIgnoreCase));

    private static string GetPeriodName(string period) => period.ToLowerInvariant() switch
    {
        "s" or "sec" => "second",
        "min" => "minute",
        "h" or "hr" => "hour",
        "d" => "day",
        "mo" => "month",
        "yr" => "year",
        var name => name,
    };

    private static string SpellCurrency(string word) => word.ToUpperInvariant() switch
    {
        "$" or "USD" => "dollar",
        "€" or "EUR" => "euro",
        "£" or "GBP" => "pound",
        _ => word,
    };

    [GeneratedRegex(@"(?<=\b|^[km])([rqtw]p[sm]|iops)\b", Options, Timeout.Infinite)]
    private static partial Regex RequestRateRegex();

    [GeneratedRegex(@"bps\b", Options, Timeout.Infinite)]
    private static partial Regex DataRateRegex();

    [GeneratedRegex(
        @"(/\s*|\b(an?|per|each|every)\s+)(?<period>s|sec|second|min|minute|h|hr|hour|d|day|week|mo|month|yr|year)\b",
        Options,
        Timeout.Infinite)]
    private static partial Regex PeriodRegex();

    /// <summary>Symbols are words too, so that none is ignored.</summary>
    [GeneratedRegex(@"\p{L}+|[^\s/(),.?]", Options, Timeout.Infinite)]
    private static partial Regex WordRegex();
}
