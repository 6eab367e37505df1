namespace Interview.Practice.Scoring;

/// <summary>The one score that learners see: how many questions they got right on the first try.</summary>
/// <remarks>
/// Hints are free in this score. The stored points, which downloads show, also give credit for later tries, and lose a
/// third for the second hint. The question's kind decides which scores are correct.
/// </remarks>
public static class FirstTry
{
    private const int FreeHints = 1;

    /// <summary>The decimal places to round to, because subtracting a third and adding it back isn't exact.</summary>
    private const int Digits = 9;

    /// <summary>Determines whether a try is the one that counts toward the score.</summary>
    /// <param name="tryNumber">The one-based number of the try.</param>
    /// <param name="isLatest">Whether no other try follows it.</param>
    /// <param name="isExam">An exam gives no feedback until it ends, so its final answer is the first try.</param>
    public static bool Counts(int tryNumber, bool isLatest, bool isExam) => isExam ? isLatest : tryNumber == 1;

    /// <summary>Converts a try's score to its stored points. Both are from 0 to 1.</summary>
    /// <param name="hints">The number of hints before it, up to two.</param>
    public static double ToPoints(double score, int tryNumber, int hints, bool isExam)
    {
        if (isExam)
        {
            return score;
        }

        var earlierTries = tryNumber - 1;
        var extraHints = Math.Max(0, hints - FreeHints);
        return SeveralTries.Score(score, earlierTries + extraHints);
    }

    /// <summary>Converts a try's stored points to what it would have earned without hints.</summary>
    public static double ToScore(double points, int hints)
    {
        if (hints <= FreeHints || points <= 0)
        {
            return points;
        }

        return Math.Min(1, Math.Round(points + SeveralTries.Penalty, Digits));
    }
}
