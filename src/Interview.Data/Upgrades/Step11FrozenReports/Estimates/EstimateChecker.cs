using Interview.Data.Upgrades.FrozenReports.Grading;
using Interview.Questions.Scripts;

namespace Interview.Data.Upgrades.FrozenReports.Estimates;

/// <summary>Decides whether the candidate got an estimate right.</summary>
internal static class EstimateChecker
{
    /// <summary>Differences within this factor count as rounding.</summary>
    private const double RoundingFactor = 1.15;

    /// <summary>One wrong value is a slip. With more, the right one is a guess.</summary>
    private const int MaxWrongValues = 1;

    /// <summary>The first sentence with the correct number, or null.</summary>
    public static EstimateAttempt? FindCorrect(OldMock oldMock, ExpectedNumber expected)
    {
        var wrongAttempts = new List<EstimateAttempt>();
        foreach (var message in ListAttempts(oldMock, expected).GroupBy(attempt => attempt.Source.Line?.Number))
        {
            wrongAttempts.AddRange(message.Where(IsWrong));
            if (message.FirstOrDefault(attempt => Matches(attempt.Value, expected) && !IsGuess(attempt)) is { } correct)
            {
                return correct;
            }
        }

        return null;

        // An unnamed wrong value counts against a named attempt only if both are in the same sentence.
        bool IsGuess(EstimateAttempt attempt) => wrongAttempts
            .Where(other => other.IsNamed || !attempt.IsNamed || other.Source.Sentence == attempt.Source.Sentence)
            .DistinctBy(other => other.Value)
            .Count() > MaxWrongValues;

        bool IsWrong(EstimateAttempt attempt) =>
            !Matches(attempt.Value, expected) && !HasOtherMeaning(attempt.Estimate, expected, oldMock.Script);
    }

    /// <summary>The likeliest attempt at a number that the candidate hasn't gotten right, or null.</summary>
    public static StatedEstimate? FindIncorrect(OldMock oldMock, ExpectedNumber expected)
    {
        if (FindCorrect(oldMock, expected) is not null)
        {
            return null;
        }

        // Named attempts sort last, so they win over unnamed ones.
        return ListAttempts(oldMock, expected)
            .Where(attempt => attempt.IsNamed || attempt.Estimate.Unit.Period == EstimateUnit.Second)
            .OrderBy(attempt => attempt.IsNamed)
            .Select(attempt => attempt.Estimate)
            .LastOrDefault(estimate => estimate is { IsOperand: false, IsAlternative: false }
                && !MatchesAny(estimate, oldMock.Script));
    }

    public static bool Matches(double value, ExpectedNumber expected) => expected.IsExact
        ? value >= expected.From && value <= expected.To
        : IsRoughlyBetween(value, expected.From, expected.To);

    /// <summary>
    /// Whether an estimate may be an input, a share, another of the script's numbers, or a fact of the mock.
    /// </summary>
    public static bool HasOtherMeaning(StatedEstimate estimate, ExpectedNumber expected, MockScript script) =>
        estimate.IsOperand
        || estimate.IsAlternative
        || (estimate.IsQualified && !IsShare(expected))
        || MatchesAny(estimate, script)
        || (!expected.IsExact && script.StatedNumbers.Any(stated => Repeats(estimate, stated)));

    private static bool MatchesAny(StatedEstimate estimate, MockScript script) =>
        script.Numbers.Any(number => estimate.ConvertTo(number) is { } value && Matches(value, number));

    /// <summary>Whether the expected number is for one machine or item, rather than a total.</summary>
    private static bool IsShare(ExpectedNumber expected) =>
        expected.Of.Split(' ').Any(word => word is "per" or "one" or "machine");

    private static bool Repeats(StatedEstimate estimate, StatedNumber stated)
    {
        if (!IsRoughlyBetween(estimate.Number.Value, stated.Value, stated.Value))
        {
            return false;
        }

        var unit = EstimateUnit.Parse(stated.After) with { Text = estimate.Unit.Text };
        var noun = Stems.Extract(stated.After).Take(1);
        return unit == estimate.Unit && (unit.Text.Length > 0 || noun.Any(estimate.Clause.Stems.Contains));
    }

    private static bool IsRoughlyBetween(double value, double from, double to) =>
        value * RoundingFactor >= from && value <= to * RoundingFactor;

    private static IEnumerable<EstimateAttempt> ListAttempts(OldMock oldMock, ExpectedNumber expected) => oldMock.Lines
        .Where(line => line.IsCandidates)
        .SelectMany(line => ListAttempts(oldMock, expected, line.Stated, line))
        .Concat(oldMock.Written.SelectMany(document => ListAttempts(oldMock, expected, document, line: null)));

    private static IEnumerable<EstimateAttempt> ListAttempts(
        OldMock oldMock, ExpectedNumber expected, Utterance text, OldLine? line)
    {
        var question = line?.RepliesTo?.Cue;
        var isAnswer = question?.About == expected.Of
            || oldMock.FindPoint(question)?.Numbers.Contains(expected) == true;
        var isSizing = isAnswer || line is null || line.Stage < oldMock.DesignStage;
        return from sentence in text.Sentences
               where !sentence.Numbers.IsEmpty
               from estimate in EstimateReader.Read(sentence)
               let value = estimate.ConvertTo(expected, isAnswer)
               where value is not null && (!estimate.IsPerMachine || IsShare(expected))
               let isAbout = estimate.IsAbout(expected, oldMock.Script)
               where isAbout ?? isSizing
               select new EstimateAttempt((line, sentence), estimate, value.Value, IsNamed: isAbout == true);
    }
}

/// <summary>An estimate that may be meant as one of the script's numbers.</summary>
/// <param name="Source">Its sentence, and its line unless it was written.</param>
/// <param name="Value">Its value in the unit of the script's number.</param>
/// <param name="IsNamed">Whether the candidate said that it's this number.</param>
internal sealed record EstimateAttempt(
    (OldLine? Line, Utterance Sentence) Source, StatedEstimate Estimate, double Value, bool IsNamed);
