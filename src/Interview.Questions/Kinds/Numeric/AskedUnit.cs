using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>The unit that a question expects, which determines how typed numbers are interpreted.</summary>
/// <param name="Name">The unit, such as <c>ms</c>, <c>%</c> or <c>million</c>; empty if there is none.</param>
/// <param name="Asking">The question's wording, which an answer may repeat: <c>2,000 pages a second</c>.</param>
internal sealed partial record AskedUnit(string Name, string Asking)
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
        | RegexOptions.CultureInvariant;

    private static readonly string[] RateWords = ["per", "s", "sec", "rps", "qps", "tps", "req", "op"];

    /// <summary>What the number is multiplied by, where the unit is a word such as <c>million</c>.</summary>
    private decimal? Scale => IsWordOrPercent ? Units.Factor(Name) : null;

    /// <summary>False for an abbreviation such as <c>m</c> or <c>B</c>, which isn't read as a multiplier.</summary>
    private bool IsWordOrPercent => Name.Length > 2 || Name == "%";

    /// <summary>The unit of an answer, or else the one that the prompt asks for: "How many minutes …?"</summary>
    public static AskedUnit Of(string unit, RichText prompt)
    {
        var asking = string.Join(' ', QuestionsRegex().Matches(prompt.Plain).Select(question => question.Value));
        if (unit.Length > 0)
        {
            return new AskedUnit(unit, asking);
        }

        var namedUnits = NamedUnitRegex().Matches(asking).Select(match => match.Groups["unit"].Value);
        return new AskedUnit(namedUnits.FirstOrDefault(IsKnown) ?? "", asking);
    }

    /// <summary>Infers a number's unit from the word that follows it.</summary>
    public static AskedUnit Before(string word) => new(IsKnown(word) ? word : "", word);

    /// <summary>Whether a word is a unit of time, or one such as <c>%</c> or <c>million</c>.</summary>
    public static bool IsKnown(string word) => Units.Seconds(word) is not null || Units.Factor(word) is not null;

    /// <summary>Returns a number's possible values in this unit, likeliest first, or none on a mismatch.</summary>
    public ImmutableArray<decimal> Interpret(WrittenNumber number)
    {
        try
        {
            return [.. number.Values.SelectMany(value => InterpretValue(value, number)).Distinct()];
        }
        catch (OverflowException)
        {
            return [];
        }
    }

    private decimal[] InterpretValue(decimal value, WrittenNumber number)
    {
        var rest = number.Rest;
        if (rest.Length > 0 && Units.AreSame(rest, Name))
        {
            return [value];
        }

        if (Units.Seconds(rest) is { } typedSeconds && Units.Seconds(Name) is { } askedSeconds)
        {
            return [value * typedSeconds / askedSeconds];
        }

        var firstWord = FirstWordRegex().Match(rest).Value;
        if (Units.Factor(firstWord) is { } factor)
        {
            var afterFactor = rest[firstWord.Length..].Trim();
            return IsAllowedSuffix(afterFactor) ? Multiply(value, firstWord, factor) : [];
        }

        return IsAllowedSuffix(rest) ? InterpretBare(value, number.IsFraction) : [];
    }

    /// <summary>Applies a multiplier. A percentage can't be seconds, and <c>2M</c> may mean <c>2 MB</c>.</summary>
    private decimal[] Multiply(decimal value, string word, decimal factor)
    {
        if (Scale is { } scale)
        {
            return [value * factor / scale];
        }

        if (factor == Units.Percent && Name.Length > 0)
        {
            return [];
        }

        if (Name.StartsWith(word, StringComparison.OrdinalIgnoreCase))
        {
            return [value * factor, value];
        }

        return [value * factor];
    }

    /// <summary>Interprets a bare number, which may be a fraction for a percentage, or millions written out.</summary>
    private decimal[] InterpretBare(decimal value, bool isFraction) => Scale switch
    {
        Units.Percent when value > 1 => [value],
        Units.Percent when isFraction => [value * 100, value],
        { } scale => [value, value / scale],
        null => [value],
    };

    /// <summary>Whether a text is the unit, or else names what is counted in the words of the question.</summary>
    private bool IsAllowedSuffix(string text)
    {
        if (text.Length == 0 || Units.AreSame(text, Name))
        {
            return true;
        }

        var isCount = Name.Length == 0 || Scale is not null;
        return isCount && UsesWordsOfQuestion(text);
    }

    private bool UsesWordsOfQuestion(string text)
    {
        var allowed = WordsRegex().Matches(Asking).Select(word => Units.Singular(word.Value)).ToList();
        if (allowed.Contains("second", StringComparer.OrdinalIgnoreCase))
        {
            allowed.AddRange(RateWords);
        }

        var words = text.Split([' ', '/'], StringSplitOptions.RemoveEmptyEntries);
        return !words.Any(WrittenNumber.IsNumber)
            && words.All(word => allowed.Contains(Units.Singular(word), StringComparer.OrdinalIgnoreCase));
    }

    [GeneratedRegex(@"([^.?!]|\.[0-9])*\?", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex QuestionsRegex();

    [GeneratedRegex(@"\b(how\s+many|in|what)\s+(?<unit>[a-z]{2,})", Options, Timeout.Infinite)]
    private static partial Regex NamedUnitRegex();

    [GeneratedRegex(@"^(%|\p{L}+)", Options, Timeout.Infinite)]
    private static partial Regex FirstWordRegex();

    [GeneratedRegex(@"\p{L}+", Options, Timeout.Infinite)]
    private static partial Regex WordsRegex();
}
