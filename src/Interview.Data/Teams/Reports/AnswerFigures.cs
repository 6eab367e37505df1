using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Teams.Assessing;
using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Data.Teams.Reports;

/// <summary>What one answer contributes to its question's <see cref="ItemReport"/>.</summary>
internal sealed class AnswerFigures(GradedAttempt attempt, AttemptItem item)
{
    public AttemptItem Item { get; } = item;

    public string ContentHash { get; } = item.ContentHash;

    public double? Score { get; } = item.Score;

    public TimeSpan Took { get; } = item.Took;

    public bool IsMisscored { get; } = item.Scoring.IsMisscored && !item.IsLeftOut;

    /// <summary>The fraction of points that the candidate earned on all other graded questions.</summary>
    public double RestScore { get; } =
        GradedAttempt.SumScores(attempt.Items.Where(other => other.Index != item.Index)).Share;

    /// <summary>The options by text, because an answer that a correction couldn't migrate has other indexes.</summary>
    public ImmutableArray<RichText> ChosenOptions { get; } = [.. GetChosenOptions(item)];

    private static IEnumerable<RichText> GetChosenOptions(AttemptItem item)
    {
        if (item.Scoring.Result is not { Question: ChoiceQuestion choice, Response: { } response })
        {
            return [];
        }

        return response.Split(',').Select(text => int.Parse(text, CultureInfo.InvariantCulture))
            .Where(index => index < choice.Options.Length).Select(index => choice.Options[index].Text);
    }
}
