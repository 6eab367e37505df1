using System.Text.RegularExpressions;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Estimates;

/// <summary>Finds the estimates in a sentence, or in a line of the sizing sheet.</summary>
internal static partial class EstimateReader
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;

    /// <summary>The rest of a longer sentence isn't read.</summary>
    private const int MaxLength = 600;

    public static IEnumerable<StatedEstimate> Read(Utterance sentence)
    {
        var text = sentence.Text[..Math.Min(sentence.Text.Length, MaxLength)];

        // Spell "writes_per_day" as "writes per day", and "5bn" as "5 billion".
        text = WordJoint.Replace(text, " ");
        text = ShortScale.Replace(text, " ${initial}illion");
        var isNearRate = PerSecond.IsMatch(text);
        return ClauseEnd.Split(text)
            .SelectMany(clause => ReadClause(new Utterance(clause)))
            .Select(estimate => estimate with { IsNearRate = isNearRate });
    }

    private static IEnumerable<StatedEstimate> ReadClause(Utterance clause)
    {
        var text = clause.Text;
        var label = new Utterance(LabelEnd.Split(text, 2)[0]);
        var end = 0;
        foreach (var number in clause.Numbers)
        {
            var start = text.IndexOf(number.Written + number.After, end, StringComparison.Ordinal);
            var before = text[end..start];
            end = start + number.Written.Length;
            var isOperand = OperatorBefore.IsMatch(before) || OperatorAfter.IsMatch(text[end..]);
            foreach (var reading in number.Readings)
            {
                var suffix = SuffixEnd.Split(reading.After, 2)[0];
                var estimate = new StatedEstimate(
                    reading, EstimateUnit.Parse(suffix), new Utterance(suffix), label, clause)
                {
                    IsOperand = isOperand,
                    IsBare = !Noun.IsMatch(suffix),
                };
                yield return ApplyLabelUnit(estimate);
            }
        }
    }

    /// <summary>Handles a unit that comes first: "bookings per second = 4", or "storage in TB: 11".</summary>
    private static StatedEstimate ApplyLabelUnit(StatedEstimate estimate)
    {
        var unit = estimate.Unit;
        var countsNoun = !estimate.IsBare && unit.Dimension == Dimension.Count;
        if (estimate.IsOperand || unit.Period is not null || countsNoun)
        {
            return estimate;
        }

        if (unit.Dimension == Dimension.Count && LabelUnit.Match(estimate.Label.Text) is { Success: true } match)
        {
            unit = EstimateUnit.Parse($" {match.Value}");
        }

        return estimate with { Unit = unit with { Period = EstimateUnit.FindPeriod(estimate.Label.Text) } };
    }

    [GeneratedRegex("(?<=[a-z])_(?=[a-z])|(?-i:(?<=[a-z]{3})(?=[A-Z]))", Options, 1000)]
    private static partial Regex WordJoint { get; }

    [GeneratedRegex(@"(?<=[0-9]) ?(?<initial>[mb])(ill?|l?n)\b", Options, 1000)]
    private static partial Regex ShortScale { get; }

    [GeneratedRegex(@",\s|\s(and|but|vs\.?|versus|while)\s", Options, 1000)]
    private static partial Regex ClauseEnd { get; }

    [GeneratedRegex(@"[=:≈]|\b[0-9]", Options, 1000)]
    private static partial Regex LabelEnd { get; }

    [GeneratedRegex(@"[=≈→*×~]|->|\s(is|are|so|gives|means|times|x)\s", Options, 1000)]
    private static partial Regex SuffixEnd { get; }

    [GeneratedRegex(@"(?<=\(|\bin )([kmgtp]b|ms|seconds|minutes|hours|days)\b", Options, 1000)]
    private static partial Regex LabelUnit { get; }

    [GeneratedRegex(
        @"^[\s-]*(?!(at|on|or|in|for|during|peak|average|avg|total|ish|roughly|maybe|i)\b)[a-z]", Options, 1000)]
    private static partial Regex Noun { get; }

    [GeneratedRegex(@"((?<!\*)\*|[×/÷+^]|\b(x|times|(divided|multiplied) by))[\s(~]*$|^\s?:\s?$", Options, 1000)]
    private static partial Regex OperatorBefore { get; }

    [GeneratedRegex(
        @"^\s*(x|times)\b|^\s?:\s?1\b|^[a-z\s/%)]*(\*(?!\*)|[×÷^]|([/+]|\b(x|times|divided by))[\s(~]*[0-9])",
        Options,
        1000)]
    private static partial Regex OperatorAfter { get; }

    [GeneratedRegex(
        @"(/\s*|\b(a|per|each|every) )(s|sec|second)\b|\b[qrtw]ps\b"
        + @"|(/|÷|\bby|\bover)[\s(~]*(86[, ]?[04]00|86(\.4)?k|100k|100,?000|10\^5|1e5|3,?600|24\s*[*x×/]\s*[36])",
        Options,
        1000)]
    private static partial Regex PerSecond { get; }
}
