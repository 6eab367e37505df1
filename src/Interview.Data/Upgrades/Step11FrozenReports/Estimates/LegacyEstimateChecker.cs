using System.Text.RegularExpressions;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.FrozenReports.Estimates;

/// <summary>How data format 3 graded estimates. It never changes, so that those sessions keep their marks.</summary>
internal static partial class LegacyEstimateChecker
{
    /// <summary>Differences within this factor count as rounding.</summary>
    private const double RoundingFactor = 1.15;

    private const string PerSecond = "a second";

    /// <summary>Whether a sentence has the correct number, with its unit or subject.</summary>
    public static bool Matches(Utterance sentence, ExpectedNumber expected) =>
        sentence.Numbers.SelectMany(number => number.Readings).Any(number => Matches(number, sentence, expected));

    private static bool Matches(StatedNumber number, Utterance sentence, ExpectedNumber expected)
    {
        if (ParseSizeUnit(expected.Unit) is { } wanted)
        {
            return ParseSizeUnit(number.After) is { } size
                && size.IsBits == wanted.IsBits
                && Matches(number.Value * size.Factor / wanted.Factor, expected);
        }

        var isIdentified = StartsWithUnit(number.After, expected.Unit) || expected.Near.AreIn(sentence);
        return isIdentified && Matches(number.Value, expected);
    }

    private static bool Matches(double value, ExpectedNumber expected) => expected.IsExact
        ? value >= expected.From && value <= expected.To
        : value * RoundingFactor >= expected.From && value <= expected.To * RoundingFactor;

    /// <summary>Whether the text after a number names a unit other than a size.</summary>
    private static bool StartsWithUnit(string text, string unit)
    {
        if (unit.EndsWith(PerSecond, StringComparison.Ordinal) || unit is "second" or "a day" or "an hour")
        {
            // The first letter tells the periods apart, and also matches an abbreviation such as "/s".
            var period = unit.Split(' ')[^1];
            var rate = Rate.Match(text);
            return rate.Success && period[0] == char.ToLowerInvariant(rate.Groups["per"].Value[0]);
        }

        if (!char.IsAsciiLetter(unit[0]))
        {
            return text.TrimStart().StartsWith(unit, StringComparison.Ordinal);
        }

        var noun = new Phrases(unit);
        return FirstWords.Match(text).Groups["word"].Captures.Any(word => noun.AreIn(new Utterance(word.Value)));
    }

    /// <summary>Reads a size's unit. The factor is relative to kilobytes or kilobits.</summary>
    private static (double Factor, bool IsBits)? ParseSizeUnit(string words)
    {
        var size = Size.Match(words);
        if (!size.Success)
        {
            return null;
        }

        var prefix = char.ToLowerInvariant(size.Groups["prefix"].Value[0]);
        var factor = Math.Pow(1000, "kmgtp".IndexOf(prefix));
        return (factor, size.Groups["bits"].Success);
    }

    [GeneratedRegex(
        @"^\s*(?<prefix>[kmgtp])(ilo|ega|iga|era|eta|i)?((?<bits>bits?|bps)|bytes?|b)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        1000)]
    private static partial Regex Size { get; }

    [GeneratedRegex(
        @"^(\s+[a-z]+){0,3}?(\s*/\s*|\s+(an?|per|each|every)\s+)(?<per>s|sec|second|day|hour)\b"
        + @"|^(\s+[a-z]+)?\s*[qrtw]p(?<per>s)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        1000)]
    private static partial Regex Rate { get; }

    [GeneratedRegex(@"^([\s-]*(?<word>[a-z]+)\b){1,2}", RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex FirstWords { get; }
}
