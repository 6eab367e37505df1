namespace Interview.Simulation.Formulas.Detection;

/// <summary>
/// Calculates how long a load balancer keeps routing to a dead server before health checks remove it.
/// </summary>
/// <remarks>Assumes that a check fails immediately. Add the check's timeout, if it has one.</remarks>
public sealed record HealthChecks
{
    /// <summary>Creates a health check model.</summary>
    /// <param name="intervalSeconds">The time between checks; from 1 to 86,400.</param>
    /// <param name="threshold">The consecutive failures needed to remove a server; from 1 to 1000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public HealthChecks(int intervalSeconds, int threshold)
    {
        IntervalSeconds = Required.Within(intervalSeconds, 1, 86_400);
        Threshold = Required.Within(threshold, 1, 1000);
    }

    /// <summary>The time between checks in seconds.</summary>
    public int IntervalSeconds { get; }

    /// <summary>The number of consecutive failed checks needed to remove a server.</summary>
    public int Threshold { get; }

    /// <summary>The worst-case seconds until removal, when the server crashes right after a check.</summary>
    public Explained<int> LongestSeconds => new(IntervalSeconds * Threshold,
    [
        new("The crash comes right after a check, so the first failure is a whole interval away.",
            $"{IntervalSeconds} s x {Threshold} = {IntervalSeconds * Threshold} s"),
    ]);

    /// <summary>The mean seconds until removal, when the server crashes at a random time.</summary>
    public Explained<Fraction> MeanSeconds
    {
        get
        {
            var mean = Fraction.Of(IntervalSeconds * ((2 * Threshold) - 1), 2);
            return new(mean,
            [
                new("On average, the first failed check takes half an interval, and each later one a full interval.",
                    $"{IntervalSeconds} s x ({Threshold} - 1/2) = {mean} s"),
            ]);
        }
    }
}
