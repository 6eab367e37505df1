using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Questions;
using Interview.Questions.Families;
using Interview.Questions.Kinds.Drills;

namespace Interview.Data.Hiring.Assessing;

/// <summary>Gives each candidate their own variant, about as difficult as everyone else's.</summary>
/// <remarks>
/// Arithmetic with more digits is slower and more error-prone (M. H. Ashcraft, "Cognitive arithmetic: A review of data
/// and theory", Cognition 44, 1992). Variants within one digit of the median variant's digit count are therefore
/// treated as equally difficult.
/// </remarks>
internal static partial class VariantSelector
{
    /// <summary>The number of variants considered. Each is parsed only once per process.</summary>
    private const int VariantsToTry = 32;

    /// <summary>Selects a variant of a question, or returns the question itself if it has no variants.</summary>
    /// <param name="seed">The random seed that breaks ties between equally suitable variants.</param>
    /// <param name="taken">The seeds of other candidates' variants, which are avoided if possible.</param>
    public static Question Draw(Question question, ulong seed, ImmutableArray<ulong> taken)
    {
        if (question.Family is not { } family)
        {
            return question;
        }

        var sortedDigitCounts = GenerateVariants(family, baseSeed: 0).Select(CountDigits).Order();
        var medianDigits = sortedDigitCounts.ElementAt(VariantsToTry / 2);
        var useCounts = taken.CountBy(family.IndexOf).ToDictionary();
        return GenerateVariants(family, seed)
            .OrderByDescending(HasTypicalDifficulty)
            .ThenBy(variant => useCounts.GetValueOrDefault(family.IndexOf(variant.Seed)))
            .First();

        bool HasTypicalDifficulty(Question variant) =>
            variant.Level == question.Level && Math.Abs(CountDigits(variant) - medianDigits) <= 1;
    }

    private static IEnumerable<Question> GenerateVariants(Family family, ulong baseSeed) =>
        Enumerable.Range(1, VariantsToTry).Select(step => family.Draw(unchecked(baseSeed + (ulong)step)));

    /// <summary>
    /// Counts the digits of all numbers in the calculation. Leading and trailing zeros add no difficulty.
    /// </summary>
    private static int CountDigits(Question question)
    {
        // A drill's answer requires a simulation, which is too slow here.
        var answer = question is DrillQuestion ? "" : question.RightAnswer.Plain;
        return NumberRegex().Matches($"{question.Prompt.Plain} {answer}")
            .Sum(number => string.Concat(number.Value.Where(char.IsAsciiDigit)).Trim('0').Length);
    }

    [GeneratedRegex("[0-9]([0-9.,]*[0-9])?", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex NumberRegex();
}
