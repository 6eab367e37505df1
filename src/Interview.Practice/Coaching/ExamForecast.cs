using Interview.Practice.Estimates;

namespace Interview.Practice.Coaching;

/// <summary>Predicts a learner's score on an exam of new questions, and sets the goal for it.</summary>
public static class ExamForecast
{
    public const int ExamLength = 30;

    /// <summary>The half-width of an 80% interval, in standard deviations.</summary>
    private const double HalfWidth = 1.28;

    /// <summary>The variance is the exam's luck, and half as much again for the estimate's own error.</summary>
    private const double VarianceFactor = 1.5;

    private const double OddsAtOwnLevel = 4;
    private const double OddsRatioPerLevel = 3;

    /// <summary>One correct option against three wrong ones.</summary>
    private const double OddsOfGuess = 1.0 / 3;

    /// <summary>Gets the likely scores on an exam that's spread evenly over some topics.</summary>
    /// <returns>Null until half of the topics have an answer.</returns>
    internal static (int From, int To)? Predict(TopicEstimates estimates, IReadOnlyCollection<string> topics)
    {
        var newTopics = topics.Count(topic => estimates.GetStanding(topic) == TopicStanding.New);
        if (topics.Count == 0 || 2 * newTopics > topics.Count)
        {
            return null;
        }

        // A topic that hasn't been taught may go only half as well.
        var high = topics.Average(estimates.GetChance);
        var low = high - (estimates.Level / 2 * newTopics / topics.Count);
        return (GetBound(low, -HalfWidth), GetBound(high, HalfWidth));
    }

    /// <summary>Gets the score of a learner who gets four out of five correct at their own level.</summary>
    /// <param name="level">That level. Each level below it triples the odds, and harder questions are guessed.</param>
    /// <param name="levels">The levels of the questions.</param>
    public static double Goal(int level, IEnumerable<int> levels) => levels
        .Select(asked => asked > level ? OddsOfGuess : OddsAtOwnLevel * Math.Pow(OddsRatioPerLevel, level - asked))
        .Sum(odds => odds / (1 + odds));

    private static int GetBound(double chance, double deviations)
    {
        var variance = VarianceFactor * ExamLength * chance * (1 - chance);
        var score = (ExamLength * chance) + (deviations * Math.Sqrt(variance));
        return Math.Clamp((int)Math.Round(score, MidpointRounding.AwayFromZero), 0, ExamLength);
    }
}
