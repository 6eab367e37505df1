using System.Globalization;
using System.Text.RegularExpressions;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>Rewrites a typed answer so that it starts with its number: <c>R=4</c>, <c>$80</c>, <c>3h20m</c>.</summary>
public static partial class NumberPhrase
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
        | RegexOptions.CultureInvariant;

    private const string DurationPart = @"(?<count>[0-9]{1,9}(\.[0-9]{1,9})?)\s*(?<unit>\p{L}+)";

    private const string Tens = "twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety";

    public static string Normalize(string typed)
    {
        var text = string.Concat(typed.Select(ToHalfWidth)).Trim().TrimEnd('.');
        text = LeftSideRegex().Replace(text, "");
        text = RemoveHedges(text);
        text = CurrencyRegex().Replace(text, "${amount} ${symbol} ${rest}");
        text = NumberWordRegex().Replace(text, match => ToDigits(match.Value));
        text = TensRegex().Replace(text, match => AddTens(match.Groups));
        text = SpacedThousandsRegex().Replace(text, ",");
        text = PeriodThousandsRegex().Replace(text, ",");
        return AddDurations(text) ?? text;
    }

    /// <summary>Removes leading words such as "about", which leave the value as it is.</summary>
    public static string RemoveHedges(string text) => PrefixRegex().Replace(text, "");

    private static char ToHalfWidth(char character) =>
        character is >= '！' and <= '～' ? (char)(character - '！' + '!') : character;

    private static string ToDigits(string words) => words.ToLowerInvariant() switch
    {
        "none" => "0",
        "once" => "1",
        "twice" => "2",
        _ => "1/2",
    };

    private static string AddTens(GroupCollection words)
    {
        var tens = 2 + Array.IndexOf(Tens.Split('|'), words["tens"].Value.ToLowerInvariant());
        var ones = WrittenNumber.Read(words["ones"].Value)?.Values[0] ?? 0;
        return ((10 * tens) + ones).ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>Converts a time in descending units to seconds. Returns null for any other text.</summary>
    private static string? AddDurations(string text)
    {
        var match = DurationRegex().Match(text);
        if (!match.Success)
        {
            return null;
        }

        var total = 0m;
        var previousUnit = decimal.MaxValue;
        foreach (var (count, unit) in match.Groups["count"].Captures.Zip(match.Groups["unit"].Captures))
        {
            if (Units.Seconds(unit.Value.ToLowerInvariant()) is not { } seconds || seconds >= previousUnit)
            {
                return null;
            }

            total += decimal.Parse(count.Value, CultureInfo.InvariantCulture) * seconds;
            previousUnit = seconds;
        }

        return new Quantity(total, "s").ToString();
    }

    /// <summary>A name or a calculation before the only equals sign.</summary>
    [GeneratedRegex(@"^(?!.*\bor\b)[^=≈≤≥!;]*[=≈≤≥]\s*(?=[^=≈≤≥]*$)", Options, Timeout.Infinite)]
    private static partial Regex LeftSideRegex();

    /// <summary>Hedges and labels that leave the value as it is, unlike "more than".</summary>
    [GeneratedRegex(
        @"^((~|\#|about|around|roughly|approximately|approx\.?|at most|at least|up to|max(imum)?|min(imum)?|only|just"
        + @"|still|exactly|all|after|every|index|entry|offset|term|version|v)(?![a-z])\s*)+",
        Options,
        Timeout.Infinite)]
    private static partial Regex PrefixRegex();

    [GeneratedRegex(@"^(?<symbol>[$€£]|USD|EUR|GBP)\s*(?<amount>[^/]*)(?<rest>.*)", Options, Timeout.Infinite)]
    private static partial Regex CurrencyRegex();

    [GeneratedRegex(@"^(none|once|twice|(a |one )?half( an?)?)\b", Options, Timeout.Infinite)]
    private static partial Regex NumberWordRegex();

    [GeneratedRegex(
        $@"^(?<tens>{Tens})([- ](?<ones>one|two|three|four|five|six|seven|eight|nine))?\b", Options, Timeout.Infinite)]
    private static partial Regex TensRegex();

    [GeneratedRegex("(?<=[0-9]), (?=0[0-9]{2}(?![0-9]))", Options, Timeout.Infinite)]
    private static partial Regex SpacedThousandsRegex();

    /// <summary>The period in <c>30.000</c>, which is as ambiguous as a comma.</summary>
    [GeneratedRegex(@"(?<=^[1-9][0-9]{0,2})\.(?=[0-9]{2}0(?![0-9.,]))", Options, Timeout.Infinite)]
    private static partial Regex PeriodThousandsRegex();

    [GeneratedRegex($@"^{DurationPart}(,?\s*(and\s+)?{DurationPart})+$", Options, Timeout.Infinite)]
    private static partial Regex DurationRegex();
}
