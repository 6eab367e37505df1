using System.ComponentModel;

namespace Interview.Practice.Ratings;

/// <summary>The rating system Glicko-2. Superseded by the app's <c>TopicEstimates</c>, which isn't public.</summary>
/// <remarks>M. E. Glickman, "Example of the Glicko-2 system", 2013, where the steps are numbered.</remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Glicko2
{
    /// <summary>The rating points per unit of the internal Glicko-2 scale.</summary>
    internal const double Scale = 173.7178;

    /// <summary>Returns the rating after a set of games. With no games, only the deviation grows.</summary>
    /// <param name="player">The rating before them.</param>
    /// <param name="games">The games, which count as played at the same time.</param>
    /// <param name="days">Days since the last games, from 0. A day is the rating period of the paper.</param>
    /// <param name="tau">How fast the volatility changes, from 0.3 to 1.2.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is outside its range.</exception>
    public static Rating After(Rating player, ReadOnlySpan<Game> games, double days = 0, double tau = 0.75)
    {
        Check(player, nameof(player));
        ArgumentOutOfRangeException.ThrowIfLessThan(days, 0);
        ArgumentOutOfRangeException.ThrowIfLessThan(tau, 0.3);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(tau, 1.2);
        if (games.IsEmpty)
        {
            return player with { Deviation = Scale * GrowDeviation(player.Deviation / Scale, player.Volatility, days) };
        }

        // Step 2. The days before the last one went by without a game.
        var deviation = GrowDeviation(player.Deviation / Scale, player.Volatility, Math.Max(0, days - 1));
        var (precision, surprise) = Compare(player, games); // Steps 3 and 4
        var volatility = VolatilityStep.After(player.Volatility, deviation, 1 / precision, surprise / precision, tau);
        var priorDeviation = GrowDeviation(deviation, volatility, Math.Min(days, 1)); // Step 6
        var variance = 1 / ((1 / (priorDeviation * priorDeviation)) + precision); // Step 7
        return new Rating(player.Value + (Scale * variance * surprise), Scale * Math.Sqrt(variance), volatility);
    }

    /// <summary>Returns the probability of a correct answer. Uncertain ratings pull it toward 0.5.</summary>
    /// <param name="learner">The learner's rating.</param>
    /// <param name="question">The question's rating.</param>
    /// <remarks>M. E. Glickman, "The Glicko system", 1999, formula for the expected outcome.</remarks>
    /// <exception cref="ArgumentOutOfRangeException">A rating is invalid.</exception>
    public static double ChanceToBeRight(Rating learner, Rating question)
    {
        Check(learner, nameof(learner));
        Check(question, nameof(question));
        var combinedDeviation = double.Hypot(learner.Deviation, question.Deviation) / Scale;
        return Chance(Weight(combinedDeviation) * (learner.Value - question.Value) / Scale);
    }

    private static (double Precision, double Surprise) Compare(Rating player, ReadOnlySpan<Game> games)
    {
        var precision = 0.0;
        var surprise = 0.0;
        foreach (var (opponent, score) in games)
        {
            Check(opponent, nameof(games));
            if (score is not (>= 0 and <= 1))
            {
                throw new ArgumentOutOfRangeException(nameof(games), score, "A score must be from 0 to 1.");
            }

            var weight = Weight(opponent.Deviation / Scale);
            var lead = weight * (player.Value - opponent.Value) / Scale;
            var win = Chance(lead);
            var loss = Chance(-lead); // 1 - win would be 0 for a great lead
            precision += weight * weight * win * loss;
            surprise += weight * ((score * loss) - ((1 - score) * win)); // score - win
        }

        return (precision, surprise);
    }

    /// <summary>Returns g in the paper: a weight from 0 to 1 that discounts uncertain opponents.</summary>
    private static double Weight(double deviation) =>
        1 / Math.Sqrt(1 + (3 * deviation * deviation / (Math.PI * Math.PI)));

    private static double Chance(double lead) => 1 / (1 + Math.Exp(-lead));

    private static double GrowDeviation(double deviation, double volatility, double days) => Math.Min(
        Rating.MaxDeviation / Scale, Math.Sqrt((deviation * deviation) + (days * volatility * volatility)));

    private static bool IsPositiveAndFinite(double value) => value > 0 && double.IsFinite(value);

    private static void Check(Rating rating, string name)
    {
        var isValid = double.IsFinite(rating.Value)
            && IsPositiveAndFinite(rating.Deviation)
            && IsPositiveAndFinite(rating.Volatility);
        if (!isValid)
        {
            throw new ArgumentOutOfRangeException(
                name, rating, "All must be finite, deviation and volatility above 0.");
        }
    }
}
