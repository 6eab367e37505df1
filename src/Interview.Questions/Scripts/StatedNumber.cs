using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Questions.Kinds.Numeric;

namespace Interview.Questions.Scripts;

/// <summary>A number in a sentence, such as 4,200, 4.2k, 4.2e3, 6 million, or seven.</summary>
/// <remarks>This class only finds numbers. <see cref="WrittenNumber"/> parses them, as it does quiz answers.</remarks>
/// <param name="Value">Its most likely value.</param>
/// <param name="Written">The number as it was written.</param>
/// <param name="After">The rest of its clause up to the next number, including its unit.</param>
public sealed partial record StatedNumber(double Value, string Written, string After)
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
        | RegexOptions.IgnorePatternWhitespace;

    private const string ScaleWords = "hundred|thousand|million|billion|trillion";
    private const double RelativeTolerance = 1e-9;

    /// <summary>This number, followed by anything else that its text can mean.</summary>
    /// <remarks>"22 B" is billions or bytes, and "3 500 GB disks" has one number or two.</remarks>
    public IEnumerable<StatedNumber> Readings => Alternatives.Prepend(this);

    private ImmutableArray<StatedNumber> Alternatives { get; init; } = [];

    /// <summary>Finds the numbers in a text, in order.</summary>
    public static ImmutableArray<StatedNumber> FindAll(string text) =>
    [
        .. from match in Pattern.Matches(text)
           let readings = ListReadings(text, match).OfType<StatedNumber>().ToList()
           where readings.Count > 0
           select readings[0] with { Alternatives = [.. readings.Skip(1)] },
    ];

    /// <summary>Whether both can mean the same value, however they're written.</summary>
    internal bool IsSame(StatedNumber other) => Readings.Any(left =>
        other.Readings.Any(right => Math.Abs(left.Value - right.Value) <= left.Value * RelativeTolerance));

    /// <summary>Lists what a match can mean, most likely first.</summary>
    private static IEnumerable<StatedNumber?> ListReadings(string text, Match match)
    {
        var number = match.Groups["number"];
        var scale = match.Groups["scale"].Value;
        if (match.Groups["likelyUnit"].Success)
        {
            yield return Parse(text, number, scale: "");
        }

        yield return Parse(text, number, scale);
        if (match.Groups["possibleUnit"].Success)
        {
            yield return Parse(text, number, scale: "");
        }

        // No number starts with a zero, so "70 000" can't be two of them.
        var parts = match.Groups["part"].Captures;
        if (parts.Count > 1 && !parts.Skip(1).Any(part => part.Value.StartsWith('0')))
        {
            foreach (Capture part in parts)
            {
                yield return Parse(text, part, part == parts[^1] ? scale : "");
            }
        }
    }

    /// <summary>Parses a number and the scale that follows it. Returns null if it's out of range.</summary>
    private static StatedNumber? Parse(string text, Capture number, string scale)
    {
        // The pattern accepts commas only between thousands.
        var digits = number.Value is "a" or "A" ? "1" : number.Value.Replace(",", "", StringComparison.Ordinal);
        if (WrittenNumber.Read(digits) is not { Values: [var value, ..] })
        {
            return null;
        }

        var scaleName = scale.Trim() == "T" ? "trillion" : scale.Trim();
        var factor = Units.Factor(scaleName) ?? 1;
        var written = number.Value + scale;
        var after = RestOfClause.Match(text, number.Index + written.Length).Value;
        return new StatedNumber((double)value * (double)factor, written, after);
    }

    [GeneratedRegex(
        $$"""
        (?<![\w.,^])
        (?<number>
            ((?<part>[0-9]{1,9}(\.[0-9]{1,9})?) \p{Zs}?[x×*]\p{Zs}?)? (?<part>10\^-?[0-9]{1,2})\b   # 4.5 × 10^3
          | (?<part>[1-9][0-9]{0,2}) (\p{Zs}(?<part>[0-9]{3})(?![.,]?[0-9])){1,5}                   # 4 500
          | [0-9]{1,15} ([,_][0-9]{3}){0,5} (\.[0-9]{1,9})? (e[+-]?[0-9]{1,2}\b)? (?![0-9])         # 4,500 or 4.5e3
          | (three|four|five|six|seven|eight|nine|ten|eleven|twelve)\b
          | (a|one|two)(?=\s({{ScaleWords}}))                             # Alone, these are seldom estimates.
        )
        (?<scale>
            \s+({{ScaleWords}})s?\b
          | ([kmb]|bn)\b
          | \p{Zs}(k|(?-i:M)|bn)\b(?!-[a-z])
          | (?<possibleUnit>\p{Zs}[mb])(?=\s(?!times|plus|minus|across)[a-z]{3,}s\b)                # 22 B links
          | (?<likelyUnit>\p{Zs}[mb]|\p{Zs}?(?-i:T))\b                    # bytes, meters, minutes, or terabytes
        )?
        """,
        Options,
        matchTimeoutMilliseconds: 5000)]
    private static partial Regex Pattern { get; }

    [GeneratedRegex(@"\G[^0-9,.;:!?()\n]{0,40}", Options, matchTimeoutMilliseconds: 5000)]
    private static partial Regex RestOfClause { get; }
}
