using System.Numerics;

namespace Interview.Simulation.Formulas.Detection;

/// <summary>Calculates how often a detector that counts missed heartbeats wrongly suspects a healthy node.</summary>
internal static class FalseAlarms
{
    /// <summary>The maximum supported threshold of consecutive missed heartbeats.</summary>
    public const int MostMissed = 100;

    /// <summary>Returns the mean number of heartbeats until k in a row are lost, starting with no misses.</summary>
    /// <param name="loss">The chance that a heartbeat is lost, independently; more than 0, below 1.</param>
    /// <param name="missed">The consecutive losses that raise an alarm (k); from 1 to 100.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    /// <remarks>
    /// W. Feller, "An Introduction to Probability Theory and Its Applications, Volume 1", 1968, section XIII.7: the
    /// mean waiting time for a run. Real losses are bursty, so false alarms are more frequent in practice.
    /// </remarks>
    public static Explained<Fraction> MeanHeartbeats(Fraction loss, int missed)
    {
        Required.Within(missed, 1, MostMissed);
        if (loss.Numerator.Sign <= 0 || loss.Numerator >= loss.Denominator)
        {
            throw new ArgumentOutOfRangeException(nameof(loss), loss, "Must be more than 0 and less than 1.");
        }

        // (p^-k - 1) / (1 - p) with p = a / b is b (b^k - a^k) / (a^k (b - a)).
        var a = BigInteger.Pow(loss.Numerator, missed);
        var b = BigInteger.Pow(loss.Denominator, missed);
        var mean = Fraction.Of(loss.Denominator * (b - a), a * (loss.Denominator - loss.Numerator));
        var p = Figure.Format(loss);
        return new(mean,
        [
            new("The mean wait for k consecutive losses. The count resets after each false alarm.",
                $"(p^-k - 1) / (1 - p) = ({p}^-{missed} - 1) / (1 - {p}) = {Figure.Format(mean)}"),
        ]);
    }
}
