using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;
using Interview.Practice.Statistics;
using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Data.Teams.Reports;

/// <summary>What the answers to a question say about it.</summary>
/// <param name="Question">The question.</param>
/// <param name="ContentHash">The text that candidates were asked.</param>
/// <param name="Statistics">The figures, of the answers that are marked.</param>
/// <param name="Options">How many picked each option; empty where there are none, or where they vary.</param>
/// <param name="CommonMistake">
/// The wrong option that most of the strongest candidates picked: the key may be wrong. Null where there is none.
/// </param>
/// <param name="MedianTime">How long half of the candidates took at most.</param>
public sealed record ItemReport(
    Question Question,
    string ContentHash,
    ItemStatistics Statistics,
    ImmutableArray<OptionShare> Options,
    ChoiceOption? CommonMistake,
    TimeSpan MedianTime)
{
    /// <summary>Who counts as strong: the share that tells groups apart best.</summary>
    /// <remarks>
    /// T. L. Kelley, "The selection of upper and lower groups for the validation of test items", Journal of Educational
    /// Psychology 30, 1939.
    /// </remarks>
    private const double StrongShare = 0.27;

    /// <summary>The highest marks of the question, and of all others together.</summary>
    private static readonly ImmutableArray<double> Highest = [1, 1];

    /// <summary>The correction that counts, or null.</summary>
    public Correction? Correction { get; init; }

    /// <summary>How many answers an earlier version scored wrongly; they wait for the team to re-score them.</summary>
    public int Misscored { get; init; }

    internal static ItemReport Of(List<(Paper Paper, PaperItem Item)> answers)
    {
        var item = answers[0].Item;
        var correction = item.Scoring.Corrections.LastOrDefault();
        var question = answers.Select(answer => answer.Item.Question)
            .FirstOrDefault(one => one.ContentHash == correction?.Text.ContentHash, correction?.Text ?? item.Question);
        var choice = question.Family is null ? question as ChoiceQuestion : null;
        var strong = answers
            .OrderByDescending(answer => Rest(answer.Paper, answer.Item))
            .Take((int)Math.Ceiling(answers.Count * StrongShare))
            .ToList();
        return new ItemReport(
            question,
            item.ContentHash,
            Figures(answers),
            choice is null ? [] : [.. choice.Options.Select(option => Share(answers, option))],
            answers.Count < ItemStatistics.LeastForDiscrimination
                ? null
                : choice?.Options.FirstOrDefault(option => !option.IsRight && Share(strong, option).Share > 0.5),
            answers.Select(answer => answer.Item.Took).Order().ElementAt((answers.Count - 1) / 2))
        {
            Correction = correction,
            Misscored = answers.Count(answer => answer.Item.Scoring.IsMisscored),
        };
    }

    /// <summary>The question beside all others together: so it also works where everybody has other ones.</summary>
    private static ItemStatistics Figures(List<(Paper Paper, PaperItem Item)> answers) =>
        TestStatistics.Of(
            Highest,
            [
                .. answers.Where(answer => answer.Item.Score is not null)
                    .Select(answer => new[] { answer.Item.Score!.Value, Rest(answer.Paper, answer.Item) }),
            ]).Items[0];

    /// <summary>The share of the points that somebody has in all other questions that are marked.</summary>
    private static double Rest(Paper paper, PaperItem item)
    {
        var others = paper.Items.Where(other => other.Place != item.Place && other.Score is not null).ToList();
        var highest = others.Sum(other => other.Points);
        return highest > 0 ? Math.Min(1, others.Sum(other => other.Score!.Value * other.Points) / highest) : 0;
    }

    private static OptionShare Share(List<(Paper Paper, PaperItem Item)> answers, ChoiceOption option) =>
        new(option, (double)answers.Count(answer => Picks(answer.Item).Contains(option.Text)) / answers.Count);

    /// <summary>By text: an answer that a correction couldn't carry over has its options in other places.</summary>
    private static IEnumerable<RichText> Picks(PaperItem item) =>
        item is { Question: ChoiceQuestion choice, Response: { } response }
            ? choice.Options.Select(option => option.Text)
                .Where((_, place) => response.Split(',').Contains($"{place}", StringComparer.Ordinal))
            : [];
}

/// <summary>How many candidates picked an option.</summary>
/// <param name="Option">The option, with the misconception that it stands for.</param>
/// <param name="Share">From 0 to 1.</param>
public sealed record OptionShare(ChoiceOption Option, double Share);
