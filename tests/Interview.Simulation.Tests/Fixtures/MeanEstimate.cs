namespace Interview.Simulation.Tests.Fixtures;

/// <summary>A Monte Carlo estimate of a mean, with its standard error.</summary>
/// <param name="Mean">The mean of the trials.</param>
/// <param name="StandardError">The estimated standard deviation of <paramref name="Mean"/>; at least 0.</param>
/// <param name="Trials">The number of trials; at least 2.</param>
public sealed record MeanEstimate(double Mean, double StandardError, long Trials)
{
    /// <summary>Runs a trial repeatedly and returns the mean and standard error of its outcomes.</summary>
    /// <param name="trials">The number of trials; at least 2.</param>
    /// <param name="trial">Returns one outcome, using the caller's seeded generator.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="trials"/> is less than 2.</exception>
    /// <remarks>B. P. Welford, "Note on a Method for Calculating Corrected Sums", Technometrics 4(3), 1962.</remarks>
    public static MeanEstimate Of(long trials, Func<double> trial)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(trials, 2);
        var mean = 0.0;
        var squaredDeviations = 0.0;
        for (var i = 1L; i <= trials; i++)
        {
            var outcome = trial();
            var deviation = outcome - mean;
            mean += deviation / i;
            squaredDeviations += deviation * (outcome - mean);
        }

        return new MeanEstimate(mean, Math.Sqrt(squaredDeviations / (trials - 1) / trials), trials);
    }
}
