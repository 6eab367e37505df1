using System.Runtime.InteropServices;
using Interview.Practice.Statistics;

namespace Interview.Practice.Hiring;

/// <summary>A question has suddenly become easier and quicker: its answer may have leaked.</summary>
/// <param name="From">The index of the first of the later answers.</param>
/// <param name="Z">How many standard errors the later answers are ahead of the earlier ones.</param>
/// <param name="Earlier">The answers before.</param>
/// <param name="Later">The answers from then on that were compared with them.</param>
public sealed record Drift(int From, double Z, Drift.Period Earlier, Drift.Period Later)
{
    /// <summary>The minimum number of answers for drift detection.</summary>
    public const int MinAnswers = 40;

    /// <summary>The number of candidates at which a question should be replaced, even without drift.</summary>
    public const int MaxExposure = 100;

    private const int LatestCount = 20;
    private const int CheckInterval = 5;
    private const double MinZ = 1;
    private const int MinCorrect = 5;

    /// <summary>Every question is checked many times, so one check must almost never pass by chance.</summary>
    private const double MinSpeedZ = 3;

    /// <summary>The first drift that a check after every fifth answer would have found, or null.</summary>
    /// <param name="answers">The answers, the oldest first.</param>
    public static Drift? Find(Answer[] answers)
    {
        for (var count = MinAnswers; count <= answers.Length; count += CheckInterval)
        {
            var earlier = answers[..(count - LatestCount)];
            var later = answers[(count - LatestCount)..count];
            if (Compare(earlier, later) is { } drift)
            {
                return drift;
            }
        }

        return null;
    }

    /// <summary>Returns a drift if the later answers are both better and more than twice as fast.</summary>
    private static Drift? Compare(Answer[] earlier, Answer[] later)
    {
        var z = GetZScore(earlier, later);
        if (double.IsNaN(z) || z < MinZ)
        {
            return null;
        }

        var before = Period.Of(earlier);
        var after = Period.Of(later);
        var hasEnoughCorrect = before.Correct >= MinCorrect && after.Correct >= MinCorrect;
        var isMuchFaster = after.MedianSeconds < before.MedianSeconds / 2;
        var isDrift = hasEnoughCorrect && isMuchFaster && GetSpeedZScore(earlier, later) >= MinSpeedZ;
        return isDrift ? new Drift(earlier.Length, z, before, after) : null;
    }

    /// <summary>The Mann–Whitney statistic of the correct answers' times, in standard errors.</summary>
    private static double GetSpeedZScore(Answer[] earlier, Answer[] later)
    {
        var before = ListCorrectSeconds(earlier);
        var after = ListCorrectSeconds(later);
        var fasterMinusSlower = before.Sum(first => after.Sum(second => Math.Sign(first - second)));
        return fasterMinusSlower / Math.Sqrt(before.Length * after.Length * (before.Length + after.Length + 1) / 3.0);
    }

    private static double[] ListCorrectSeconds(Answer[] answers) =>
        [.. answers.Where(answer => answer.Share >= 1).Select(answer => answer.Seconds)];

    /// <summary>The two-sample statistic of the leads, with their pooled variance.</summary>
    private static double GetZScore(Answer[] earlier, Answer[] later)
    {
        var before = Moments(earlier);
        var after = Moments(later);
        var pooledVariance = (before.Squares + after.Squares) / (earlier.Length + later.Length - 2);
        var standardError = Math.Sqrt(pooledVariance * ((1.0 / earlier.Length) + (1.0 / later.Length)));
        return (after.Mean - before.Mean) / standardError;
    }

    private static (double Mean, double Squares) Moments(Answer[] answers)
    {
        var mean = answers.Average(answer => answer.Lead);
        return (mean, answers.Sum(answer => (answer.Lead - mean) * (answer.Lead - mean)));
    }

    /// <summary>An answer to the question.</summary>
    /// <param name="Share">Its share of the points.</param>
    /// <param name="Rest">That person's share on the rest of the test.</param>
    /// <param name="Seconds">How long it took.</param>
    [StructLayout(LayoutKind.Auto)]
    public readonly record struct Answer(double Share, double Rest, double Seconds)
    {
        public double Lead => Share - Rest;
    }

    /// <summary>The statistics of a run of consecutive answers.</summary>
    /// <param name="Answers">The number of answers.</param>
    /// <param name="Correct">How many are correct.</param>
    /// <param name="MedianSeconds">The median time of the correct ones.</param>
    public sealed record Period(int Answers, int Correct, double MedianSeconds)
    {
        internal static Period Of(Answer[] answers)
        {
            var seconds = ListCorrectSeconds(answers);
            return new Period(answers.Length, seconds.Length, new Sample(seconds).Median ?? 0);
        }
    }
}
