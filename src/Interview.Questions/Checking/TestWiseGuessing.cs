using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.TrueFalse;

namespace Interview.Questions.Checking;

/// <summary>Simulates test-wise guessers, who pick options by wording without knowing the subject.</summary>
/// <remarks>
/// A guesser picks the option with the strongest cue, breaking ties at random. For a true/false statement, the cue
/// suggests true or false, depending on the guesser. Results are expected values, so they're deterministic.
/// </remarks>
public static class TestWiseGuessing
{
    private const int MinWordLength = 4;
    private const string HarmWords = "lose|loses|lost|fail|fails|failed|crash|crashes|corrupt|corrupted|wrong|twice"
        + "|stale|overloaded|deadlock|gone|missing";

    private static readonly char[] Separators = [.. " \n.,:;?!()\"'"];

    private static readonly ImmutableArray<Guesser> Guessers =
    [
        new("longest option", (text, _) => text.Length, SpeaksForTrue: true),
        new("shortest option", (text, _) => -text.Length, SpeaksForTrue: true),
        new("one with a reason", Counts("because|since|so that|otherwise"), SpeaksForTrue: true),
        new("\"both\" or \"all\"", Counts("both|all of|each of"), SpeaksForTrue: true),
        new("hedged", Counts("usually|often|mostly|can|may|might|could|some|sometimes"), SpeaksForTrue: true),
        new("absolute", Counts("always|never|only|every|any|all|none|no|must|impossible"), SpeaksForTrue: false),
        new("most commas", (text, _) => text.Count(letter => letter == ','), SpeaksForTrue: true),
        new("worst outcome", Counts(HarmWords), SpeaksForTrue: true),
        new("words of the question", (text, context) => Overlap(text, context.Prompt), SpeaksForTrue: true),
        new("most like the others", (text, context) => SumSimilarity(text, context.OtherOptions), SpeaksForTrue: true),
    ];

    /// <summary>Scores each guesser on all public questions, on each kind, and on reserved questions.</summary>
    public static ImmutableArray<GuesserResult> Play(QuestionBank bank)
    {
        var publicQuestions = bank.Questions.Where(CanBeGuessed).ToArray();
        var results = new List<GuesserResult>();
        results.AddRange(ComputeResults(kind: null, publicQuestions));
        foreach (var kindQuestions in publicQuestions.GroupBy(question => question.Kind, StringComparer.Ordinal))
        {
            results.AddRange(ComputeResults(kindQuestions.Key, [.. kindQuestions]));
        }

        results.AddRange(ComputeResults(QuestionIds.ReservedFolder, [.. bank.ReservedQuestions.Where(CanBeGuessed)]));
        return [.. results];
    }

    /// <summary>
    /// How often each cue marks the key, among the single-choice questions where it sets some options apart. Averaged
    /// over a whole bank, a rare cue looks harmless even if it always rules an option out.
    /// </summary>
    public static ImmutableArray<CueResult> MeasureCues(QuestionBank bank)
    {
        var questions = bank.Questions.Concat(bank.ReservedQuestions).OfType<ChoiceQuestion>()
            .Where(question => question.Kind == "single-choice")
            .ToList();
        return [.. Guessers.Select(guesser => MeasureCue(guesser, questions))];
    }

    private static CueResult MeasureCue(Guesser guesser, List<ChoiceQuestion> questions)
    {
        var cued = questions
            .Select(question => (Picked: Pick(guesser, question), OptionCount: question.Options.Length))
            .Where(question => question.Picked.Length < question.OptionCount)
            .ToList();
        var chances = cued.ConvertAll(question => (double)question.Picked.Length / question.OptionCount);
        return new CueResult(
            guesser.Name,
            cued.Count,
            Keys: cued.Count(question => question.Picked.Any(option => option.IsRight)),
            ExpectedKeys: chances.Sum(),
            StandardDeviation: Math.Sqrt(chances.Sum(chance => chance * (1 - chance))));
    }

    private static bool CanBeGuessed(Question question) => question is ChoiceQuestion or TrueFalseQuestion;

    private static IEnumerable<GuesserResult> ComputeResults(string? kind, Question[] questions)
    {
        if (questions.Length == 0)
        {
            return [];
        }

        return Guessers.Select(guesser => ComputeResult(guesser, kind, questions));
    }

    private static GuesserResult ComputeResult(Guesser guesser, string? kind, Question[] questions)
    {
        var median = Median(questions.OfType<TrueFalseQuestion>().Select(claim => MeasureClaim(guesser, claim)));
        var guesses = questions.Select(question => question switch
        {
            ChoiceQuestion choice => ScoreOptions(guesser, choice),
            TrueFalseQuestion claim => ScoreClaim(guesser, claim, median),
            _ => (0, 0),
        }).ToArray();
        return new GuesserResult(
            guesser.Name,
            kind,
            questions.Length,
            guesses.Average(guess => guess.Chance),
            guesses.Average(guess => guess.Right));
    }

    private static (double Chance, double Right) ScoreOptions(Guesser guesser, ChoiceQuestion question) =>
        (RightShare(question.Options), RightShare(Pick(guesser, question)));

    private static ChoiceOption[] Pick(Guesser guesser, ChoiceQuestion question)
    {
        var options = question.Options;
        var cues = options.Select((_, index) => MeasureOption(guesser, question, index)).ToArray();
        return [.. options.Where((_, index) => cues[index] == cues.Max())];
    }

    private static double MeasureOption(Guesser guesser, ChoiceQuestion question, int index)
    {
        var others = question.Options.RemoveAt(index).Select(option => option.Text.Plain);
        return guesser.Cue(question.Options[index].Text.Plain, new CueContext(question.Prompt.Plain, [.. others]));
    }

    private static double MeasureClaim(Guesser guesser, TrueFalseQuestion claim) =>
        guesser.Cue(claim.Prompt.Plain, new CueContext(Prompt: "", OtherOptions: []));

    private static (double Chance, double Right) ScoreClaim(Guesser guesser, TrueFalseQuestion claim, double median)
    {
        var cue = MeasureClaim(guesser, claim);
        if (cue == median)
        {
            return (Chance: 0.5, Right: 0.5);
        }

        var hasCue = cue > median;
        var guess = hasCue ? guesser.SpeaksForTrue : !guesser.SpeaksForTrue;
        return (Chance: 0.5, Right: guess == claim.Answer ? 1 : 0);
    }

    private static double RightShare(IReadOnlyCollection<ChoiceOption> options) =>
        (double)options.Count(option => option.IsRight) / options.Count;

    private static double Median(IEnumerable<double> values)
    {
        var sorted = values.Order().ToArray();
        return sorted.Length > 0 ? sorted[sorted.Length / 2] : 0;
    }

    private static double Overlap(string text, string prompt)
    {
        var promptWords = SplitWords(prompt).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var optionWords = SplitWords(text).ToArray();
        return optionWords.Length == 0 ? 0 : (double)optionWords.Count(promptWords.Contains) / optionWords.Length;
    }

    /// <summary>Writers derive wrong options from the right one, which then shares words with all of them.</summary>
    /// <remarks>The sum is rounded, so that equal sums tie in whatever order they were added.</remarks>
    private static double SumSimilarity(string text, ImmutableArray<string> others) =>
        Math.Round(others.Sum(other => ComputeJaccardIndex(text, other)), digits: 9);

    private static double ComputeJaccardIndex(string first, string second)
    {
        var firstWords = first.Split(Separators, StringSplitOptions.RemoveEmptyEntries);
        var secondWords = second.Split(Separators, StringSplitOptions.RemoveEmptyEntries);
        var shared = firstWords.Intersect(secondWords, StringComparer.OrdinalIgnoreCase).Count();
        var all = firstWords.Union(secondWords, StringComparer.OrdinalIgnoreCase).Count();
        return all == 0 ? 0 : (double)shared / all;
    }

    private static Func<string, CueContext, double> Counts(string words)
    {
        var pattern = new Regex(
            $@"\b({words})\b",
            RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking);
        return (text, _) => pattern.Count(text);
    }

    private static IEnumerable<string> SplitWords(string text) =>
        text.Split(Separators, StringSplitOptions.RemoveEmptyEntries).Where(word => word.Length >= MinWordLength);

    /// <summary>A guessing strategy based on one cue.</summary>
    /// <param name="Name">What it looks for.</param>
    /// <param name="Cue">Returns the cue's strength, given an option's text and what surrounds it.</param>
    /// <param name="SpeaksForTrue">Whether it takes a claim with the cue to be true.</param>
    private sealed record Guesser(string Name, Func<string, CueContext, double> Cue, bool SpeaksForTrue);

    private sealed record CueContext(string Prompt, ImmutableArray<string> OtherOptions);
}

/// <summary>The performance of a guessing strategy that uses no subject knowledge.</summary>
/// <param name="Guesser">The strategy's name, such as "longest option".</param>
/// <param name="Kind">The kind of question, <c>reserved</c>, or null for all public questions.</param>
/// <param name="Questions">The number of questions answered.</param>
/// <param name="Chance">The expected accuracy of random guessing.</param>
/// <param name="Right">The expected accuracy of the strategy.</param>
public sealed record GuesserResult(string Guesser, string? Kind, int Questions, double Chance, double Right)
{
    /// <summary>The accuracy gained over chance, from -1 to 1. Negative if the cue misleads.</summary>
    public double Gain => Right - Chance;
}
