using System.Collections.Immutable;

namespace Interview.Practice;

/// <summary>The count and sum of a set of raw scores.</summary>
/// <param name="Count">How many answers; an unanswered question counts with the score 0.</param>
/// <param name="Sum">The sum of their scores, each from 0 to 1.</param>
public sealed record Tally(int Count, double Sum)
{
    /// <summary>The z-score for an 80% confidence interval.</summary>
    private const double ZScore = 1.2816;

    /// <summary>The average score, from 0 to 1; null if nothing was counted.</summary>
    public double? Share => Count == 0 ? null : Sum / Count;

    /// <summary>The 80% confidence interval of the mean score, from 0 to 1, or null without answers.</summary>
    /// <remarks>
    /// The 80% interval of E. B. Wilson, "Probable inference, the law of succession, and statistical inference",
    /// Journal of the American Statistical Association 22, 1927. It is wide for few answers, and stays within 0 and 1.
    /// </remarks>
    public (double Low, double High)? LikelyShare
    {
        get
        {
            if (Share is not { } share)
            {
                return null;
            }

            var zSquaredPerAnswer = ZScore * ZScore / Count;
            var middle = (share + (zSquaredPerAnswer / 2)) / (1 + zSquaredPerAnswer);
            var spread = (zSquaredPerAnswer * share * (1 - share)) + (zSquaredPerAnswer * zSquaredPerAnswer / 4);
            var halfWidth = Math.Sqrt(spread) / (1 + zSquaredPerAnswer);
            return (Math.Max(0, middle - halfWidth), Math.Min(1, middle + halfWidth));
        }
    }

    /// <summary>Adds up scores.</summary>
    /// <param name="scores">Each from 0 to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A score is outside its range.</exception>
    public static Tally Of(IEnumerable<double> scores)
    {
        var count = 0;
        var sum = 0.0;
        foreach (var score in scores)
        {
            if (score is not (>= 0 and <= 1))
            {
                throw new ArgumentOutOfRangeException(nameof(scores), score, "Must be from 0 to 1.");
            }

            count++;
            sum += score;
        }

        return new Tally(count, sum);
    }

    /// <summary>Adds up scores group by group; the group that is seen first comes first.</summary>
    /// <param name="items">What was scored, such as answers.</param>
    /// <param name="key">The group of an item, such as its section.</param>
    /// <param name="score">The plain score of an item, from 0 to 1.</param>
    /// <typeparam name="TItem">The item type.</typeparam>
    /// <typeparam name="TKey">The type of the group key.</typeparam>
    /// <exception cref="ArgumentOutOfRangeException">A score is outside its range.</exception>
    public static ImmutableArray<(TKey Key, Tally Tally)> By<TItem, TKey>(
        IEnumerable<TItem> items, Func<TItem, TKey> key, Func<TItem, double> score) =>
        [.. items.GroupBy(key).Select(group => (group.Key, Of(group.Select(score))))];
}
