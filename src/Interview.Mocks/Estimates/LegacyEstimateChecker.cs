using System.Text.RegularExpressions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Estimates;

/// <summary>How data format 3 graded estimates. It never changes, so that those rounds keep their marks.</summary>
internal static partial class LegacyEstimateChecker
{
    /// <summary>Differences within this factor count as rounding.</summary>
    private const double RoundingFactor = 1.15;

    private const string PerSecond = "a second";

    /// <summary>Whether a sentence has the correct number, with its unit or subject.</summary>
    public static bool Matches(Utterance sentence, ExpectedNumber expected) =>
        sentence.Numbers.SelectMany(number => number.Readings).Any(number => Matches(number, sentence, expected));

    private static bool Matches(StatedNumber number, Utterance sentence, ExpectedNumber expected) =>
        ConvertToUnit(number, expected.Unit) is { } measured
            ? Matches(measured.Value, expected)
            : ParseSizeUnit(expected.Unit) is null && expected.Near.AreIn(sentence) && Matches(number.Value, expected);

    private static bool Matches(double value, ExpectedNumber expected) => expected.IsExact
        ? value >= expected.From && value <= expected.To
        : value * RoundingFactor >= expected.From && value <= expected.To * RoundingFactor;

    /// <summary>
    /// A number in the given unit, and the text that names the unit. Null if a different unit follows it.
    /// </summary>
    private static (double Value, string Unit)? ConvertToUnit(StatedNumber number, string unit)
    {
        if (ParseSizeUnit(unit) is { } wanted)
        {
            return ParseSizeUnit(number.After) is { } size && size.IsBits == wanted.IsBits
                ? (number.Value * size.Factor / wanted.Factor, Size.Match(number.After).Value)
                : null;
        }

        var noun = new Phrases(unit);
        var words = (unit.EndsWith(PerSecond, StringComparison.Ordinal) ? "second" : unit) switch
        {
            "second" or "a day" or "an hour" => Rate.Match(number.After) is { Success: true } rate
                && unit.Split(' ')[^1][0] == char.ToLowerInvariant(rate.Groups["per"].Value[0]) ? rate.Value : null,
            _ when !char.IsAsciiLetter(unit[0]) =>
                number.After.TrimStart().StartsWith(unit, StringComparison.Ordinal) ? $" {unit}" : null,
            _ => FirstWords.Match(number.After).Groups["word"].Captures
                .Where(word => noun.AreIn(new Utterance(word.Value)))
                .Select(word => number.After[..(word.Index + word.Length)])
                .FirstOrDefault(),
        };
        return words is null ? null : (number.Value, words);
    }

    private static (double Factor, bool IsBits)? ParseSizeUnit(
        string words)
    {
        if (Size.Match(words) is not { Success: true } size)
        {
            return null;
        }

        return (Math.Pow(1000, "kmgtp".IndexOf(char.ToLowerInvariant(size.Groups["prefix"].Value[0]))),
            size.Groups["bits"].Success);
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
