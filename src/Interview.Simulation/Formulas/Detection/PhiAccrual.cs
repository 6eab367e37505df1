namespace Interview.Simulation.Formulas.Detection;

/// <summary>
/// Formulas for the phi accrual failure detector. The suspicion level phi is -log10 of the probability that a heartbeat
/// arrives later than now.
/// </summary>
/// <remarks>
/// N. Hayashibara et al., "The phi Accrual Failure Detector", SRDS 2004, section 4. If intervals follow the assumed
/// distribution, the false positive rate is 1 in 10 at phi 1, and 1 in 100 million at phi 8.
/// </remarks>
internal static class PhiAccrual
{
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
