namespace Interview.Practice.Statistics;

/// <summary>Computes the expected score from guessing. A facility near it means that no one knew.</summary>
public static class RandomGuess
{
    /// <summary>Returns the expected score from guessing on a single-choice or true/false question.</summary>
    /// <param name="scores">The score of each option; at least one.</param>
    /// <exception cref="ArgumentException">There is no option.</exception>
    public static double OfOne(ReadOnlySpan<double> scores)
    {
        if (scores.IsEmpty)
        {
            throw new ArgumentException("There must be an option.", nameof(scores));
        }

        var sum = 0.0;
        foreach (var score in scores)
        {
            sum += score;
        }

        return sum / scores.Length;
    }

    /// <summary>The average score of picking any of the options, or none: the mean over all subsets.</summary>
    /// <param name="right">How many options are right, from 0 to 50.</param>
    /// <param name="wrong">How many options are wrong, from 0 to 50.</param>
    /// <param name="score">The score for a number of right picks and a number of wrong ones.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static double OfMany(int right, int wrong, Func<int, int, double> score)
    {
        var rightChances = Chances(right, nameof(right));
        var wrongChances = Chances(wrong, nameof(wrong));
        var expected = 0.0;
        for (var rightPicks = 0; rightPicks <= right; rightPicks++)
        {
            var expectedForRightPicks = 0.0;
            for (var wrongPicks = 0; wrongPicks <= wrong; wrongPicks++)
            {
                expectedForRightPicks += wrongChances[wrongPicks] * score(rightPicks, wrongPicks);
            }

            expected += rightChances[rightPicks] * expectedForRightPicks;
        }

        return expected;
    }

    /// <summary>Returns the probability of each number of picks, given a coin flip per option.</summary>
    private static double[] Chances(int options, string name)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(options, name);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options, 50, name);
        var chances = new double[options + 1];
        chances[0] = Math.Pow(0.5, options);
        for (var picks = 1; picks <= options; picks++)
        {
            chances[picks] = chances[picks - 1] * (options - picks + 1) / picks;
        }

        return chances;
    }
}
