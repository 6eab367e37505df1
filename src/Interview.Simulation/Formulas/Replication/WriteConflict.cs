using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Replication;

/// <summary>
/// Calculates conflict rates for one key written in two active-active regions with a replication delay.
/// </summary>
/// <remarks>
/// Writes arrive as a Poisson process with the same rate in each region. Two writes conflict if they are less than the
/// delay apart, so that neither region has seen the other's.
/// </remarks>
internal static class WriteConflict
{
    private const double MaxRate = 1e6;
    private const double MaxDelayMs = 1e6;

    /// <summary>
    /// Returns the fraction of writes that conflict with a write in the other region: 1 - exp(-2 L d).
    /// </summary>
    /// <param name="writesPerSecond">The key's write rate in each region (L); from 0 to 10^6.</param>
    /// <param name="delayMs">The replication delay (d), in milliseconds; from 0 to 10^6.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<double> Share(double writesPerSecond, double delayMs) =>
        Chance(
            writesPerSecond,
            delayMs,
            windows: 2,
            "A write conflicts if the other region writes within d before or after it.");

    /// <summary>
    /// Returns the fraction of writes that last-write-wins discards, assuming accurate clocks: 1 - exp(-L d).
    /// </summary>
    /// <param name="writesPerSecond">The key's write rate in each region (L); from 0 to 10^6.</param>
    /// <param name="delayMs">The replication delay (d), in milliseconds; from 0 to 10^6.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<double> LostShare(double writesPerSecond, double delayMs) =>
        Chance(
            writesPerSecond,
            delayMs,
            windows: 1,
            "A write survives if the other region doesn't write within d after it.");

    /// <summary>Estimates by simulation the fraction of writes that conflict.</summary>
    /// <param name="writesPerSecond">The key's write rate in each region (L); from 0 to 10^6.</param>
    /// <param name="delayMs">The replication delay (d), in milliseconds; from 0 to 10^6.</param>
    /// <param name="trials">The number of writes to sample in the first region; at least 1.</param>
    /// <remarks>Each write is simulated in its own interval, so the trials are independent.</remarks>
    public static Estimate Sample(double writesPerSecond, double delayMs, int trials, Xoshiro256 random) =>
        Count(writesPerSecond, delayMs, trials, random, onlyLaterWrites: false);

    /// <summary>Estimates by simulation the fraction of writes that last-write-wins discards.</summary>
    /// <param name="writesPerSecond">The key's write rate in each region (L); from 0 to 10^6.</param>
    /// <param name="delayMs">The replication delay (d), in milliseconds; from 0 to 10^6.</param>
    /// <param name="trials">The number of writes to sample in the first region; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Estimate SampleLost(double writesPerSecond, double delayMs, int trials, Xoshiro256 random) =>
        Count(writesPerSecond, delayMs, trials, random, onlyLaterWrites: true);

    private static Explained<double> Chance(double writesPerSecond, double delayMs, int windows, string text)
    {
        Required.Within(writesPerSecond, 0, MaxRate);
        Required.Within(delayMs, 0, MaxDelayMs);
        var expected = windows * writesPerSecond * delayMs / 1000;
        var share = 1 - Math.Exp(-expected);
        return new(share,
        [
            new(
                "The expected number of writes in the other region during that time.",
                $"{windows} * {Figure.Format(writesPerSecond, 6)}/s * {Figure.Format(delayMs / 1000, 6)} s "
                + $"= {Figure.Format(expected, 6)}"),
            new(text, $"1 - exp(-{Figure.Format(expected, 6)}) = {Figure.Percent(share, 2)}"),
        ]);
    }

    /// <summary>Simulates the other region's writes around a local write at time 2d.</summary>
    private static Estimate Count(
        double writesPerSecond, double delayMs, int trials, Xoshiro256 random, bool onlyLaterWrites)
    {
        Required.Within(writesPerSecond, 0, MaxRate);
        Required.Within(delayMs, 0, MaxDelayMs);
        var delay = delayMs / 1000;
        var from = onlyLaterWrites ? 2 * delay : delay;
        var to = 3 * delay;
        return Draw.Share(trials, () =>
        {
            var at = 0.0;
            while (at <= from)
            {
                at += random.Exponential(1 / writesPerSecond);
            }

            return at < to;
        });
    }
}
