namespace Interview.Practice.Hiring;

/// <summary>Evens out the difficulty of random draws before a candidate gets one.</summary>
public static class DrawBalancing
{
    /// <summary>How many random draws are made for one candidate.</summary>
    public const int Draws = 5;

    /// <summary>The weight of a question's prior, in answers.</summary>
    private const double PriorAnswers = 10;

    /// <summary>The draw whose expected points are closest to the pool's average; of equal ones, the first.</summary>
    public static T Balanced<T>(IEnumerable<T> draws, Func<T, double> expected, double average) =>
        draws.MinBy(draw => Math.Round(Math.Abs(expected(draw) - average), digits: 9))!;

    /// <summary>The share of its points that a question is expected to give.</summary>
    /// <param name="level">The level, from 1 to 5, which sets a prior of 80% down to 40%.</param>
    /// <param name="answers">How many have answered it.</param>
    /// <param name="share">Their mean share of its points.</param>
    public static double Expected(int level, int answers, double share)
    {
        var priorShare = 0.9 - (0.1 * level);
        return ((answers * share) + (PriorAnswers * priorShare)) / (answers + PriorAnswers);
    }
}
