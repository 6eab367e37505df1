using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Practice.Statistics;

/// <summary>The score statistics of a test. Values that can't be computed are null, never 0.</summary>
/// <remarks>
/// The figures of Moodle's quiz report: "Quiz statistics calculations" in its documentation for developers. Marks are
/// those of first attempts, as people learn from a test.
/// </remarks>
public sealed record TestStatistics
{
    private TestStatistics(Sample totals, ImmutableArray<ItemStatistics> items, Reliability reliability)
    {
        Reliability = reliability;
        Count = reliability.Count;
        Items = items;
        Mean = totals.Mean;
        Median = totals.Median;
        StandardDeviation = totals.StandardDeviation;
        Skewness = totals.Skewness;
        Kurtosis = totals.Kurtosis;
        InternalConsistency = reliability.InternalConsistency;
        ErrorRatio = reliability.ErrorRatio;
    }

    /// <summary>The number of test takers.</summary>
    public int Count { get; }

    /// <summary>The statistics of each question, in test order.</summary>
    public ImmutableArray<ItemStatistics> Items { get; }

    /// <summary>The mean total, in points.</summary>
    public double? Mean { get; }

    /// <summary>The median total, in points.</summary>
    public double? Median { get; }

    /// <summary>The standard deviation of the totals, in points. Requires at least 2 people.</summary>
    public double? StandardDeviation { get; }

    /// <summary>The skewness, negative if a few scored far below the rest. Requires at least 3 people.</summary>
    public double? Skewness { get; }

    /// <summary>The excess kurtosis, positive for heavy tails. Requires at least 4 people.</summary>
    public double? Kurtosis { get; }

    /// <summary>Cronbach's alpha in percent, at most 100: how well the questions measure one ability.</summary>
    public double? InternalConsistency { get; }

    /// <summary>The standard error as a percentage of the standard deviation. Over 100 for a bad test.</summary>
    public double? ErrorRatio { get; }

    /// <summary>The standard error of measurement of a total, in points.</summary>
    public double? StandardError => Reliability.StandardError;

    internal Reliability Reliability { get; }

    /// <summary>Computes the statistics from each person's per-question scores.</summary>
    /// <param name="highest">The maximum score of each question, at least 0.</param>
    /// <param name="people">The marks of each person, one for each question; 0 if it was not answered.</param>
    /// <exception cref="ArgumentException">
    /// A maximum is negative or not finite, or a person's scores are out of range or the wrong count.
    /// </exception>
    public static TestStatistics Of(IReadOnlyList<double> highest, IReadOnlyList<IReadOnlyList<double>> people)
    {
        Check(highest, people);
        var totals = people.Select(itemScores => itemScores.Sum()).ToArray();
        var total = new Sample(totals);
        var columns = highest.Select((_, item) => GetColumn(people, item)).ToArray();
        var samples = Array.ConvertAll(columns, column => new Sample(column));
        var items = AnalyzeItems(highest, columns, totals);
        return new TestStatistics(total, [.. items], Reliability.Of(people.Count, samples, total));
    }

    /// <summary>Analyzes each question when it's enumerated. A column has everyone's scores on one question.</summary>
    public static IEnumerable<ItemStatistics> AnalyzeItems(
        IReadOnlyList<double> highest, double[][] columns, double[] totals)
    {
        var total = new Sample(totals);
        var samples = Array.ConvertAll(columns, column => new Sample(column));
        var weights = Array.ConvertAll(samples, sample => Sample.Root(sample.Covariance(total)));
        foreach (var (item, sample) in samples.Index())
        {
            var restOfTest = new Sample([.. totals.Zip(columns[item], (all, itemScore) => all - itemScore)]);
            yield return new ItemStatistics(
                totals.Length,
                Facility: 100 * Sample.Ratio(sample.Mean, highest[item]),
                sample.StandardDeviation,
                EffectiveWeight: 100 * Sample.Ratio(weights[item], weights.Sum()),
                Discriminate(sample, restOfTest));
        }
    }

    private static double[] GetColumn(IReadOnlyList<IReadOnlyList<double>> people, int item) =>
        [.. people.Select(itemScores => itemScores[item])];

    private static Discrimination Discriminate(Sample item, Sample rest) => new(
        100 * Sample.Ratio(item.Covariance(rest), item.StandardDeviation * rest.StandardDeviation),
        100 * Sample.Ratio(item.Covariance(rest), item.GreatestCovariance(rest)));

    private static void Check(IReadOnlyList<double> highest, IReadOnlyList<IReadOnlyList<double>> people)
    {
        foreach (var (item, itemScore) in highest.Index())
        {
            if (itemScore is not (>= 0 and < double.PositiveInfinity))
            {
                var message = string.Create(
                    CultureInfo.InvariantCulture,
                    $"The maximum score for question {item + 1} must be at least 0, not {itemScore}.");
                throw new ArgumentException(message, nameof(highest));
            }
        }

        foreach (var (person, itemScores) in people.Index())
        {
            if (itemScores.Count != highest.Count)
            {
                throw new ArgumentException(
                    $"Person {person + 1} has {itemScores.Count} scores for {highest.Count} questions.",
                    nameof(people));
            }

            foreach (var (item, itemScore) in itemScores.Index())
            {
                var isInRange = itemScore >= 0 && itemScore <= highest[item];
                if (!isInRange)
                {
                    var message = string.Create(
                        CultureInfo.InvariantCulture,
                        $"Score {item + 1} of person {person + 1} must be from 0 to {highest[item]}, not {itemScore}.");
                    throw new ArgumentException(message, nameof(people));
                }
            }
        }
    }
}
