namespace Interview.Simulation.Formulas.Detection;

/// <summary>
/// Formulas for the phi accrual failure detector. The suspicion level phi is -log10 of the probability that a heartbeat
/// arrives later than now.
/// </summary>
/// <remarks>
/// N. Hayashibara et al., "The phi Accrual Failure Detector", SRDS 2004, section 4. If intervals follow the assumed
/// distribution, the false positive rate is 1 in 10 at phi 1, and 1 in 100 million at phi 8.
/// </remarks>
public static class PhiAccrual
{
    /// <summary>
    /// Computes phi for normally distributed heartbeat intervals, using Akka's logistic approximation.
    /// </summary>
    /// <param name="elapsed">The time since the last heartbeat, in any unit; finite.</param>
    /// <param name="mean">The mean interval, in the same unit; finite.</param>
    /// <param name="deviation">Its standard deviation; more than 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    /// <remarks>
    /// With y = (t - m) / s and e = exp(-y (1.5976 + 0.070566 y^2)), phi = -log10(e / (1 + e)). The computation avoids
    /// large exponentials, so phi keeps growing even when e underflows to 0.
    /// </remarks>
    public static Explained<double> Normal(double elapsed, double mean, double deviation)
    {
        Required.Within(elapsed, double.MinValue, double.MaxValue);
        Required.Within(mean, double.MinValue, double.MaxValue);
        Required.Positive(deviation);
        var y = (elapsed - mean) / deviation;
        var x = y * (1.5976 + (0.070566 * y * y));

        // -ln(e / (1 + e)) = ln(1 + exp(x)), split so that the exponential never overflows.
        var phi = (Math.Max(x, 0) + Math.Log(1 + Math.Exp(-Math.Abs(x)))) / Math.Log(10);
        return new(phi,
        [
            new("How many standard deviations the silence exceeds the mean interval by.",
                $"y = ({Figure.Format(elapsed)} - {Figure.Format(mean)}) / {Figure.Format(deviation)} = "
                + $"{Figure.Format(y)}"),
            new("A logistic curve approximates the normal distribution.",
                $"e = exp(-y (1.5976 + 0.070566 y^2)) = exp({Figure.Format(-x)})"),
            new("Phi is the negative logarithm of the probability that a heartbeat arrives even later.",
                $"phi = -log10(e / (1 + e)) = {Figure.Format(phi)}"),
        ]);
    }

    /// <summary>Computes phi for exponentially distributed heartbeat intervals, as Cassandra does.</summary>
    /// <param name="elapsed">The time since the last heartbeat, in any unit; at least 0.</param>
    /// <param name="mean">The mean interval, in the same unit; more than 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<double> Exponential(double elapsed, double mean)
    {
        Required.NotNegative(elapsed);
        Required.Positive(mean);
        var phi = elapsed / (mean * Math.Log(10));
        return new(phi,
        [
            new("The chance that a heartbeat arrives even later is exp(-t / m).",
                $"phi = t / (m ln 10) = {Figure.Format(elapsed)} / ({Figure.Format(mean)} x 2.302585) = "
                + $"{Figure.Format(phi)}"),
        ]);
    }

    /// <summary>
    /// Returns the time without a heartbeat at which phi reaches a threshold, assuming exponentially distributed
    /// intervals.
    /// </summary>
    /// <param name="threshold">The phi at which a node is suspected; at least 0.</param>
    /// <param name="mean">The mean interval; more than 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<double> SilenceUntil(double threshold, double mean)
    {
        Required.NotNegative(threshold);
        Required.Positive(mean);
        var silence = threshold * mean * Math.Log(10);
        return new(silence,
        [
            new("Phi grows linearly with the silence.",
                $"t = phi m ln 10 = {Figure.Format(threshold)} x {Figure.Format(mean)} x 2.302585 = "
                + $"{Figure.Format(silence)}"),
        ]);
    }
}
