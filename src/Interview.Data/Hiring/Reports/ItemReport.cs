using System.Collections.Immutable;
using Interview.Practice.Statistics;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Data.Hiring.Reports;

/// <summary>The item analysis for one question in an assessment.</summary>
/// <param name="ContentHash">The hash of the question text that candidates saw.</param>
/// <param name="Statistics">The statistics for the graded answers.</param>
/// <param name="Options">The selection rate of each option; empty if the question has no fixed options.</param>
/// <param name="CommonMistake">
/// The wrong option that most top candidates chose, which suggests a wrong answer key; otherwise, null.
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

    internal static ItemReport Compute(AnswerColumns answers)
    {
        var item = answers.Items[0];
        var history = item.History;
        var question = history.FindCurrent();
        var byStrength = answers.OrderByStrength();
        ImmutableArray<OptionShare> options = [];
        if (question is ChoiceQuestion { Family: null } choice)
        {
            options = ComputeOptionShares(choice, history, answers, byStrength);
        }

        var canDiscriminate = answers.Count >= ItemStatistics.MinForDiscrimination && !item.IsLeftOut;
        return new ItemReport(
            question,
            item.ContentHash,
            ComputeStatistics(answers, byStrength),
            options,
            canDiscriminate ? FindCommonMistake(options) : null,
            MedianTime: answers.Times.Order().ElementAt((answers.Count - 1) / 2))
        {
            Correction = history.Corrections.LastOrDefault(),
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

    private static ChoiceOption? FindCommonMistake(ImmutableArray<OptionShare> options) =>
        options.FirstOrDefault(option => option is { IsRight: false, StrongShare: > 0.5 })?.Option;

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
        ChoiceQuestion choice, KeyHistory history, AnswerColumns answers, int[] byStrength)
    {
        var key = choice is SingleChoiceQuestion single ? history.ListCorrectOptions(single).ToList() : null;
        var wordings = ListWordings(choice, history);
        return [.. choice.Options.Select(ComputeShare)];

        OptionShare ComputeShare(ChoiceOption option, int index)
        {
            var picked = answers.ListPicks(wordings[index], byStrength);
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
