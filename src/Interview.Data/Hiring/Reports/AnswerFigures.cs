using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Hiring.Assessing;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Data.Hiring.Reports;

/// <summary>What one answer contributes to its question's <see cref="ItemReport"/>.</summary>
internal readonly struct AnswerFigures(AttemptItem item, double restScore)
{
    public AttemptItem Item { get; } = item;

    public string ContentHash { get; } = item.ContentHash;

    public double? Score { get; } = item.Score;

    public TimeSpan Took { get; } = item.Took;

    public bool IsMisscored { get; } = item.Scoring.IsMisscored && !item.IsLeftOut;

    /// <summary>The fraction of points that the candidate earned on all other graded questions.</summary>
    public double RestScore { get; } = restScore;

    /// <summary>The options by text, because an answer that a correction couldn't migrate has other indexes.</summary>
    public ImmutableArray<RichText> ChosenOptions { get; } = GetChosenOptions(item);

    public static AnswerFigures[] List(ImmutableArray<AttemptItem> items)
    {
        var earned = items.Select(item => (item.Score ?? 0) * item.Points).ToArray();
        var possible = items.Select(item => item.Score is null ? 0 : item.Points).ToArray();
        var figures = new AnswerFigures[items.Length];
        for (var index = 0; index < items.Length; index++)
        {
            var rest = new CandidateScore(SumOthers(earned, index), SumOthers(possible, index));
            figures[index] = new AnswerFigures(items[index], rest.Share);
        }

        return figures;
    }

    /// <summary>Subtracting from the total would round differently, and so separate candidates who tie.</summary>
    private static double SumOthers(double[] values, int skipped)
    {
        var sum = 0.0;
        for (var index = 0; index < values.Length; index++)
        {
            sum += index == skipped ? 0 : values[index];
        }

        return sum;
    }

    private static ImmutableArray<RichText> GetChosenOptions(AttemptItem item)
    {
        if (item.Scoring.Result is not { Question: ChoiceQuestion choice, Response: { } response })
        {
            return [];
        }

        var chosen = ImmutableArray<RichText>.Empty;
        foreach (var range in response.AsSpan().Split(','))
        {
            var index = int.Parse(response.AsSpan(range), CultureInfo.InvariantCulture);
            if (index < choice.Options.Length)
            {
                chosen = chosen.Add(choice.Options[index].Text);
            }
        }

        return chosen;
    }
}
