using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Questions.Kinds.Numeric;

namespace Interview.Questions.Checking;

/// <summary>A number in a sentence, with its unit if that's a duration, a size, a currency, or a percentage.</summary>
/// <remarks>The word "one" doesn't count, because it's usually a pronoun.</remarks>
/// <param name="Text">The number as it's written.</param>
/// <param name="Value">The number. A duration is in seconds, and a time of day in minutes.</param>
/// <param name="Unit">The unit, or an empty string.</param>
internal sealed partial record NumberInText(string Text, decimal Value, string Unit)
{
    private const string SmallWords = "two|three|four|five|six|seven|eight|nine|ten|eleven|twelve";
    private const string TensWords = "twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety";

    /// <summary>The position of its digits in the sentence.</summary>
    public Range Digits { get; private init; }

    public bool IsSpelledOut => !Text.Any(char.IsAsciiDigit);

    public static IEnumerable<NumberInText> FindAll(string sentence) => NumberRegex().Matches(sentence).Select(Read);

    /// <summary>Whether the values are equal, and the units too, if this number has one.</summary>
    public bool IsConfirmedBy(NumberInText other) => Value == other.Value && (Unit.Length == 0 || Unit == other.Unit);

    [GeneratedRegex(
        @"(?<![\w.])(?<currency>[$€£])?"
        + @"(?<number>[0-9]{1,9}(,[0-9]{3}){0,3}(\.[0-9]{1,9})?(:[0-9]{2})?"
        + $@"|(?i:{SmallWords}|{TensWords})\b)"
        + @"(?=(\s?(more\s)?|-)(?<unit>%|\p{L}+)|)",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex NumberRegex();

    [GeneratedRegex("^[kKMGTP]?i?B$", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex SizeRegex();

    private static NumberInText Read(Match match)
    {
        var digits = match.Groups["number"];
        var word = match.Groups["unit"].Value;
        var value = ParseValue(digits.Value);
        var number = new NumberInText(match.Value, value, match.Groups["currency"].Value)
        {
            Digits = new Range(digits.Index, digits.Index + digits.Length),
        };
        if (Units.Seconds(word) is { } seconds)
        {
            return number with { Text = $"{match.Value} {word}", Value = value * seconds, Unit = "s" };
        }

        if (word is "%" or "percent")
        {
            return number with { Text = $"{match.Value}%", Unit = "%" };
        }

        if (SizeRegex().IsMatch(word))
        {
            return number with { Text = $"{match.Value} {word}", Unit = word };
        }

        return number;
    }

    private static decimal ParseValue(string text)
    {
        // The lists of words start at two and at twenty.
        var word = text.ToLowerInvariant();
        var smallIndex = Array.IndexOf(SmallWords.Split('|'), word);
        if (smallIndex >= 0)
        {
            return 2 + smallIndex;
        }

        var tensIndex = Array.IndexOf(TensWords.Split('|'), word);
        if (tensIndex >= 0)
        {
            return 20 + (10 * tensIndex);
        }

        var parts = Array.ConvertAll(text.Split(':'), part => decimal.Parse(part, CultureInfo.InvariantCulture));
        return parts is [var hours, var minutes] ? (60 * hours) + minutes : parts[0];
    }
}
