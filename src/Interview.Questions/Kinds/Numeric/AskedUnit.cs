using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Interview.Questions.Kinds.Numeric;

/// <summary>Reads typed numbers in the unit that a field or a gap expects.</summary>
/// <param name="Name">The unit, such as <c>ms</c>, <c>%</c> or <c>million</c>; empty if there is none.</param>
/// <param name="Asking">The question's wording, which an answer may repeat: <c>2,000 pages a second</c>.</param>
/// <param name="Prompt">The whole prompt, which may be the only place that names a currency or a period.</param>
public sealed partial record AskedUnit(string Name, string Asking, string Prompt)
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
        | RegexOptions.CultureInvariant;

    /// <summary>Words that never change a value. Any other word has to come from the question.</summary>
    private static readonly UnitPhrase NeutralWords = UnitPhrase.Parse("""
        nodes servers machines hosts instances replicas copies voters votes shards partitions workers threads clients
        users requests reqs queries calls operations ops reads writes transactions tx txns messages msgs events rows
        records entries keys items connections attempts tries failures times x × in total max at most least ish
        of them
        """);

    private UnitPhrase Unit { get; } = UnitPhrase.Parse(Name);

    /// <summary>The unit without its period: <c>MB</c> for <c>MB/s</c>.</summary>
    private string Symbol => string.Join(' ', Unit.Words);

    /// <summary>The multiplier of a unit such as <c>million</c>. <c>m</c> and <c>B</c> aren't multipliers.</summary>
    private decimal? Scale => Symbol.Length > 2 || Symbol == "%" ? Units.Factor(Symbol) : null;

    /// <summary>The unit of an answer, or else the one that the prompt asks for: "How many minutes …?"</summary>
    public static AskedUnit Of(string unit, RichText prompt)
    {
        var asking = string.Join(' ', QuestionsRegex().Matches(prompt.Plain).Select(question => question.Value));
        var namedUnits = NamedUnitRegex().Matches(asking).Select(match => match.Groups["unit"].Value);
        return new AskedUnit(unit.Length > 0 ? unit : namedUnits.FirstOrDefault(IsKnown) ?? "", asking, prompt.Plain);
    }

    /// <summary>Infers a number's unit from the words that follow it.</summary>
    internal static AskedUnit Before(string words, string prompt) =>
        new(UnitPhrase.Parse(words).Words.Take(1).FirstOrDefault(IsKnown) ?? "", words, prompt);

    /// <summary>Whether a word is a unit of time or data, or one such as <c>%</c> or <c>million</c>.</summary>
    internal static bool IsKnown(string word) =>
        Units.Seconds(word) is not null || Units.Factor(word) is not null || DataUnit.Parse(word) is not null;

    public NumberReading Read(string typed)
    {
        var text = typed.Length > NumberParts.MaxLength ? "" : NumberPhrase.Normalize(typed);
        if (WrittenNumber.Read(text) is not { } number)
        {
            return NumberReading.Refuse(Name.Length == 0 ? "Write a number." : $"Write a number in {Name}.");
        }

        if (number.Values.IsEmpty)
        {
            return NumberReading.Refuse("Write the number like 12,500.75, with at most 28 digits.");
        }

        var values = Interpret(number);

        // For a count, "4 of 6" and "4/6" mean 4.
        var outOf = OutOfRegex().Match(text);
        var isDivision = outOf.Groups["slash"].Success
            && (number.Values[0] > 1 || !IsWholeOfCount(outOf.Groups["whole"].Value));
        if (outOf.Success && !isDivision && !IsKnown(Symbol))
        {
            values = [.. Read(outOf.Result("${count} ${rest}")).Values, .. values];
        }

        return values.IsEmpty ? NumberReading.Refuse(Explain(number.Rest)) : new(values, number.IsFraction);
    }

    /// <summary>A slash means "of" only if the question asks for a count, and its prompt states that whole.</summary>
    private bool IsWholeOfCount(string whole)
    {
        var asksForCount = CountQuestionRegex().IsMatch(Asking) && Unit.Words.All(NeutralWords.Contains);
        var stated = Prompt.Split(' ', '-', '\n').SelectMany(word => WrittenNumber.Read(word)?.Values ?? []);
        return asksForCount && stated.Intersect(WrittenNumber.Read(whole)?.Values ?? []).Any();
    }

    private string Explain(string rest)
    {
        if (rest.Any(char.IsDigit))
        {
            return Name.Length == 0 ? "Write just one number." : $"Write just one number, in {Name}.";
        }

        if (!HasAskedPeriod(UnitPhrase.Parse(rest)) && FindPeriod() is { } period)
        {
            return $"Give the number per {period}.";
        }

        return Name.Length == 0 ? $"We can't read “{rest}”. Write just the number." : $"Give the number in {Name}.";
    }

    private ImmutableArray<decimal> Interpret(WrittenNumber number)
    {
        if (number.Rest.Length > 0 && Units.AreSame(number.Rest, Name))
        {
            return number.Values;
        }

        var rest = UnitPhrase.Parse(number.Rest);
        if (!HasAskedPeriod(rest) || number.Rest.Any(char.IsDigit))
        {
            return [];
        }

        try
        {
            return [.. number.Values.SelectMany(value => Interpret(value, rest.Words, number.IsFraction)).Distinct()];
        }
        catch (OverflowException)
        {
            return [];
        }
    }

    private decimal[] Interpret(decimal value, string[] words, bool isFraction)
    {
        if (Convert(value, words) is { } converted)
        {
            return converted;
        }

        if (words.Length > 0 && Units.Factor(words[0]) is { } factor)
        {
            var afterFactor = words[1..];
            return Convert(value * factor, afterFactor) ?? (AreNeutral(afterFactor) ? Multiply(value, factor) : []);
        }

        return AreNeutral(words) ? InterpretBare(value, isFraction) : [];
    }

    /// <summary>Converts a time or a size. Returns null unless the words start with a unit of the asked sort.</summary>
    private decimal[]? Convert(decimal value, string[] words)
    {
        if (words.Length == 0 || !AreNeutral(words[1..]))
        {
            return null;
        }

        var unit = words[0];
        if (Units.Seconds(unit) is { } typedSeconds && Units.Seconds(Symbol) is { } askedSeconds)
        {
            return [typedSeconds == askedSeconds ? value : value * typedSeconds / askedSeconds];
        }

        if (DataUnit.Parse(Symbol) is not { } askedSize)
        {
            return null;
        }

        // "77G" is short for "77 GB".
        var isPrefix = unit.Length == 1 && Symbol.StartsWith(unit, StringComparison.OrdinalIgnoreCase);
        return isPrefix ? [value] : DataUnit.Parse(unit)?.Convert(value, askedSize);
    }

    /// <summary>Applies a multiplier. A percentage can't be seconds.</summary>
    private decimal[] Multiply(decimal value, decimal factor)
    {
        if (Scale is { } scale)
        {
            return [value * factor / scale];
        }

        return factor == Units.Percent && Name.Length > 0 ? [] : [value * factor];
    }

    /// <summary>Interprets a bare number, which may be a fraction for a percentage, or millions written out.</summary>
    private decimal[] InterpretBare(decimal value, bool isFraction) => Scale switch
    {
        Units.Percent when value > 1 => [value],
        Units.Percent when isFraction => [value * 100, value],
        { } scale => [value, value / scale],
        null => [value],
    };

    /// <summary>Determines whether words only name what's counted.</summary>
    private bool AreNeutral(string[] words)
    {
        var asking = UnitPhrase.Parse(words.Length > 0 ? Asking : "");
        return words.All(IsNeutral);

        bool IsNeutral(string word)
        {
            if (IsKnown(word) || WrittenNumber.IsNumber(word))
            {
                return false;
            }

            if (Unit.Contains(word) || NeutralWords.Contains(word))
            {
                return true;
            }

            if (Units.Singular(word) is "dollar" or "euro" or "pound")
            {
                var isAmount = Name.Length == 0 || Scale > 1;
                return isAmount && !asking.Contains("cent") && UnitPhrase.Parse(Prompt).Contains(word);
            }

            // Next to a unit, a word from the question could be another unit, such as weeks for days.
            var isCount = Name.Length == 0 || Scale is not null;
            return isCount && asking.Contains(word);
        }
    }

    private bool HasAskedPeriod(UnitPhrase typed) => typed.Periods.All(period => period == FindPeriod());

    /// <summary>Finds the period of the rate that's asked for. Returns null if the question leaves it open.</summary>
    private string? FindPeriod()
    {
        var asked = UnitPhrase.Parse(Asking[QuestionWordRegex().Match(Asking).Index..]);
        if (Unit.Periods.Concat(asked.Periods).FirstOrDefault() is { } period)
        {
            return period;
        }

        return UnitPhrase.Parse(Prompt).Periods.Distinct(StringComparer.Ordinal).ToList() is [var only] ? only : null;
    }

    [GeneratedRegex(@"([^.?!]|\.[0-9])*\?", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex QuestionsRegex();

    [GeneratedRegex(@"\b(how\s+many|in|what)\s+(?<unit>[a-z]{2,})", Options, Timeout.Infinite)]
    private static partial Regex NamedUnitRegex();

    [GeneratedRegex(@"\b(how\s+many|number\s+of)\b", Options, Timeout.Infinite)]
    private static partial Regex CountQuestionRegex();

    [GeneratedRegex(@"\b(how|what)\b", Options, Timeout.Infinite)]
    private static partial Regex QuestionWordRegex();

    [GeneratedRegex(
        @"^(?<count>[0-9,]+)(\s+(out\s+)?of\s+(the\s+)?|\s*(?<slash>/)\s*)(?<whole>[0-9,]+)(?<rest>\s\D*)?$",
        Options,
        Timeout.Infinite)]
    private static partial Regex OutOfRegex();
}
