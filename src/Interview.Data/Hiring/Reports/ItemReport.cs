using System.Collections.Immutable;
using Interview.Practice.Statistics;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.MultipleChoice;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Data.Hiring.Reports;

/// <summary>The item analysis for one question in an assessment.</summary>
/// <param name="ContentHash">The hash of the question text that candidates saw.</param>
/// <param name="Statistics">The statistics for the graded answers.</param>
/// <param name="Options">The selection rate of each option; empty if the question has no fixed options.</param>
/// <param name="CommonMistake">
/// The wrong option that the stronger candidates agree on, which suggests a wrong answer key; otherwise, null.
/// </param>
/// <param name="MedianTime">The median time spent on the question.</param>
public sealed record ItemReport(
    Question Question,
    string ContentHash,
    ItemStatistics Statistics,
    ImmutableArray<OptionShare> Options,
    ChoiceOption? CommonMistake,
    TimeSpan MedianTime)
{
    /// <summary>The fraction of candidates who count as strong, chosen to best separate the groups.</summary>
    /// <remarks>
    /// T. L. Kelley, "The selection of upper and lower groups for the validation of test items", Journal of Educational
    /// Psychology 30, 1939.
    /// </remarks>
    private const double TopGroupFraction = 0.27;

    /// <summary>The maximum number of ability bands that candidates are grouped into.</summary>
    private const int MaxBands = 25;

    /// <summary>The maximum scores for this question and for all others combined.</summary>
    private static readonly ImmutableArray<double> MaxScores = [1, 1];

    /// <summary>The correction in effect, if any.</summary>
    public Correction? Correction { get; init; }

    /// <summary>The number of answers that an earlier release misgraded and the team has yet to rescore.</summary>
    public int Misscored { get; init; }

    /// <summary>Whether the team can override which options count as correct.</summary>
    public bool HasKey { get; init; }

    /// <summary>The hash of the text that <see cref="Options"/> come from.</summary>
    public string CurrentHash { get; init; } = "";

    /// <summary>Whether some answers keep another key than the latest correction's, because of their wording.</summary>
    public bool HasOtherKey { get; init; }

    /// <summary>Judges its figures, allowing for the number of questions in the assessment.</summary>
    public required ItemFlags Flags { get; init; }

    /// <summary>Whether the question is excluded, or a correction decides how any of its answers is scored.</summary>
    public bool HasCorrectedAnswers { get; init; }

    internal static ItemReport Compute(AnswerColumns answers, ItemFlags flags)
    {
        var item = answers.Items[0];
        var history = item.History;
        var question = history.FindCurrent();
        var byStrength = answers.OrderByStrength();
        ImmutableArray<OptionShare> options = [];
        ChoiceOption? commonMistake = null;
        if (question is ChoiceQuestion { Family: null } choice)
        {
            var picks = ListWordings(choice, history).ConvertAll(wordings => answers.ListPicks(wordings, byStrength));
            options = ComputeOptionShares(choice, history, picks);
            if (answers.Count >= ItemStatistics.MinForDiscrimination && !item.IsLeftOut)
            {
                commonMistake = FindCommonMistake(choice, options, picks, flags);
            }
        }

        return new ItemReport(
            question,
            item.ContentHash,
            ComputeStatistics(answers, byStrength),
            options,
            commonMistake,
            MedianTime: answers.Times.Order().ElementAt((answers.Count - 1) / 2))
        {
            Correction = history.Corrections.LastOrDefault(),
            Flags = flags,
            HasCorrectedAnswers = !history.Corrections.IsEmpty
                && answers.Items.Exists(answer => answer.Correction is not null),
            Misscored = answers.Misscored,
            HasKey = question is SingleChoiceQuestion { Family: null },
            CurrentHash = question.ContentHash,
            HasOtherKey = HasAnswersWithOtherKey(history, answers),
        };
    }

    private static bool HasAnswersWithOtherKey(KeyHistory history, AnswerColumns answers) =>
        history.LastRescoring is { } latest
        && answers.Items.Select(item => item.Asked.Question)
            .DistinctBy(text => text.ContentHash, StringComparer.Ordinal)
            .Any(text => TextComparison.ChangesKey(history.FindKey(text).Key, latest.Key));

    /// <summary>Lists each option's wordings in the texts that have the same key, such as one with a typo.</summary>
    private static List<List<RichText>> ListWordings(ChoiceQuestion current, KeyHistory history)
    {
        var wordings = current.Options.Select(option => new List<RichText> { option.Text }).ToList();
        var texts = history.Texts.Concat(history.Corrections.Select(correction => correction.Text))
            .OfType<ChoiceQuestion>()
            .Where(text => text.ContentHash != current.ContentHash && !TextComparison.ChangesKey(text, current));
        foreach (var text in texts)
        {
            foreach (var (oldIndex, newIndex) in PartMatch.Suggest([(text, current)]).AlikeIndexes)
            {
                wordings[newIndex].Add(text.Options[oldIndex].Text);
            }
        }

        return wordings;
    }

    /// <summary>Finds the wrong option that the stronger half of the candidates agree on.</summary>
    /// <param name="picks">For each option, 1 for each candidate who chose it, strongest first.</param>
    private static ChoiceOption? FindCommonMistake(
        ChoiceQuestion choice, ImmutableArray<OptionShare> options, List<double[]> picks, ItemFlags flags)
    {
        var people = (picks[0].Length + 1) / 2;
        var counts = options.Zip(picks, (option, picked) => (Share: option, Picks: (int)picked.Take(people).Sum()))
            .ToList();
        var keyPicks = counts.Where(option => option.Share.IsRight).Sum(option => option.Picks);
        var wrong = counts.FindAll(option => !option.Share.IsRight);
        return wrong.Where(option => IsCommon(option.Picks)).Select(option => option.Share.Option).FirstOrDefault();

        // Where several options can be chosen, agreeing with the key means leaving this option out.
        bool IsCommon(int count) => flags.IsCommonMistake(
            people, count, choice is MultipleChoiceQuestion ? people - count : keyPicks, wrong.Count);
    }

    /// <summary>
    /// Compares the question with all others combined, which works even if each candidate got different ones.
    /// </summary>
    private static ItemStatistics ComputeStatistics(AnswerColumns answers, int[] byStrength)
    {
        var graded = Array.FindAll(byStrength, answer => answers.Scores[answer] is not null);
        var scores = Array.ConvertAll(graded, answer => answers.Scores[answer]!.Value);
        var restScores = Array.ConvertAll(graded, answer => answers.RestScores[answer]);
        var totals = Array.ConvertAll(graded, answer => answers.Scores[answer]!.Value + answers.RestScores[answer]);
        return TestStatistics.AnalyzeItems(MaxScores, [scores, restScores], totals).First();
    }

    /// <summary>Computes who chose each option, overall and by strength.</summary>
    private static ImmutableArray<OptionShare> ComputeOptionShares(
        ChoiceQuestion choice, KeyHistory history, List<double[]> picks)
    {
        var key = choice is SingleChoiceQuestion single ? history.ListCorrectOptions(single).ToList() : null;
        return [.. choice.Options.Select(ComputeShare)];

        OptionShare ComputeShare(ChoiceOption option, int index)
        {
            var picked = picks[index];
            var topGroupSize = (int)Math.Ceiling(picked.Length * TopGroupFraction);
            var bandSize = (picked.Length + MaxBands - 1) / MaxBands;
            return new OptionShare(option, picked.Average())
            {
                IsRight = key?.Contains(index) ?? option.IsRight,
                StrongShare = picked[..topGroupSize].Average(),
                ByStrength = [.. picked.Chunk(bandSize).Select(band => band.Average())],
            };
        }
    }
}

/// <summary>The fraction of candidates who chose an answer option.</summary>
/// <param name="Option">The option, with the misconception that it stands for.</param>
/// <param name="Share">The fraction of all candidates, from 0 to 1.</param>
public sealed record OptionShare(ChoiceOption Option, double Share)
{
    /// <summary>Whether the option counts as correct, after any change to the answer key.</summary>
    public bool IsRight { get; init; }

    /// <summary>The fraction of the strongest candidates who chose the option.</summary>
    public double StrongShare { get; init; }

    /// <summary>
    /// The selection rate in each ability band, strongest first. Small groups have one band per candidate.
    /// </summary>
    public ImmutableArray<double> ByStrength { get; init; } = [];
}
