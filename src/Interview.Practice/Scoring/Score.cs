using System.Runtime.InteropServices;

namespace Interview.Practice.Scoring;

/// <summary>A number of correct first tries, out of a total.</summary>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Score(int Correct, int Total)
{
    /// <summary>Luck opens a gap of this many standard deviations in under 1% of comparisons.</summary>
    private const double MinDeviations = 2.4;

    /// <summary>The share that's correct, from 0 to 100. An empty score has 0.</summary>
    public int Percent => Total == 0 ? 0 : (int)Math.Round(100.0 * Correct / Total, MidpointRounding.AwayFromZero);

    public static Score Of(IEnumerable<bool> results) =>
        results.Aggregate(default(Score), (score, isCorrect) => score.Add(isCorrect));

    public static Score Sum(IEnumerable<Score> scores) => scores.Aggregate(
        default(Score), (sum, score) => new Score(sum.Correct + score.Correct, sum.Total + score.Total));

    public Score Add(bool isCorrect) => new(isCorrect ? Correct + 1 : Correct, Total + 1);

    /// <summary>Determines whether this beats another score with the same total by more than luck would.</summary>
    public bool IsClearlyAbove(Score other)
    {
        // The difference varies most for a learner who gets half of the questions right.
        var deviation = Math.Sqrt(Total / 2.0);
        return Correct - other.Correct >= MinDeviations * deviation;
    }
}
