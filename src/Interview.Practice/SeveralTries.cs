namespace Interview.Practice;

/// <summary>Scores an answer after earlier wrong attempts, each of which revealed a hint.</summary>
internal static class SeveralTries
{
    /// <summary>The default penalty per wrong attempt.</summary>
    public const double Penalty = 1.0 / 3;

    /// <summary>Returns the score after retry penalties, from 0 to 1.</summary>
    /// <param name="fraction">The plain score of the answer, from 0 to 1.</param>
    /// <param name="triesBefore">How many tries were used before it, from 0.</param>
    /// <param name="penalty">What each of them costs, from 0 to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is outside its range.</exception>
    public static double Score(double fraction, int triesBefore, double penalty = Penalty)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(fraction, 0);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(fraction, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(triesBefore);
        ArgumentOutOfRangeException.ThrowIfLessThan(penalty, 0);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(penalty, 1);
        return Math.Max(0, fraction - (triesBefore * penalty));
    }
}
