using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Leases;

/// <summary>A time-limited lock that expires unless its holder renews it.</summary>
/// <param name="TtlMs">How long a grant or renewal is good for, in milliseconds; from 1 to 10^9.</param>
/// <param name="GrantedAtMs">The time of the grant or latest renewal, in milliseconds; at least 0.</param>
/// <remarks>
/// C. Gray, D. Cheriton, "Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency", SOSP
/// 1989. A lease is valid from its grant time, inclusive, to its end, exclusive.
/// </remarks>
public sealed record Lease(int TtlMs, long GrantedAtMs)
{
    /// <summary>The maximum TTL in milliseconds: about 11 days.</summary>
    public const int MostMs = 1_000_000_000;

    /// <summary>How long a grant or renewal is good for, in milliseconds; from 1 to 10^9.</summary>
    public int TtlMs { get; } = Required.Within(TtlMs, 1, MostMs, nameof(TtlMs));

    /// <summary>The time of the grant or latest renewal, in milliseconds; at least 0.</summary>
    public long GrantedAtMs { get; } = Required.Within(GrantedAtMs, 0, long.MaxValue / 2, nameof(GrantedAtMs));

    /// <summary>The expiration time: the first millisecond at which the lease is no longer valid.</summary>
    public long EndsAtMs => GrantedAtMs + TtlMs;

    /// <summary>Determines whether the lease is valid at a given time.</summary>
    /// <param name="atMs">The time in milliseconds.</param>
    public bool HoldsAt(long atMs) => atMs >= GrantedAtMs && atMs < EndsAtMs;

    /// <summary>Returns the lease after its holder renews it every third of the TTL until pausing.</summary>
    /// <param name="pausedFromMs">
    /// The start of the pause, in milliseconds. A renewal due at exactly that time is missed.
    /// </param>
    /// <remarks>Renewal times are rounded down to whole milliseconds.</remarks>
    public Lease RenewedUntil(long pausedFromMs)
    {
        var renewals = Math.Max(0, pausedFromMs - GrantedAtMs) * 3 / TtlMs;
        while (renewals > 0 && RenewalAt(renewals) >= pausedFromMs)
        {
            renewals--;
        }

        // Renewing every third of the TTL means that the lease can't expire while the holder is running.
        return new Lease(TtlMs, RenewalAt(renewals));
    }

    /// <summary>Returns the time of the kth renewal in milliseconds, at one renewal per third of the TTL.</summary>
    /// <param name="k">Which renewal; 0 is the grant.</param>
    public long RenewalAt(long k) => GrantedAtMs + (k * TtlMs / 3);

    /// <summary>
    /// Returns how many milliseconds a holder can safely use a lease after requesting it, by its own clock, given a
    /// bound on clock drift.
    /// </summary>
    /// <param name="ttlMs">The time to live on the server's clock in milliseconds; from 1 to 10^9.</param>
    /// <param name="clockError">The largest error of a clock's rate; from 0 to less than 1, such as .0001.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    /// <remarks>
    /// Gray and Cheriton, SOSP 1989, section 5: leases need bounded clock drift, not synchronized clocks.
    /// </remarks>
    public static Explained<double> SafeTerm(int ttlMs, double clockError)
    {
        Required.Within(ttlMs, 1, MostMs);
        Required.Within(clockError, 0, Math.BitDecrement(1.0));
        var real = ttlMs / (1 + clockError);
        var term = real * (1 - clockError);
        return new(term,
        [
            new(
                "If the server's clock runs fast, the lease expires after this much real time.",
                $"{ttlMs} / (1 + {Figure.Format(clockError, 6)}) = {Figure.Format(real, 3)}"),
            new(
                "If the holder's clock runs slow, it measures only part of that time.",
                $"{Figure.Format(real, 3)} * (1 - {Figure.Format(clockError, 6)}) = {Figure.Format(term, 3)}"),
        ]);
    }

    /// <summary>Returns a lease's real duration in milliseconds when it is timed by a fast or slow clock.</summary>
    /// <param name="ttlMs">The time to live on that clock in milliseconds; from 1 to 10^9.</param>
    /// <param name="rate">The clock rate: 1 is accurate, 0.5 is half speed, and 0 is stopped.</param>
    /// <returns>The real duration, or infinity for a stopped clock.</returns>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static double LastsMs(int ttlMs, double rate)
    {
        Required.Within(ttlMs, 1, MostMs);
        Required.Within(rate, 0, 1000);
        return ttlMs / rate;
    }

    /// <summary>
    /// Returns the probability that a lease expires before a write, if the holder pauses for an exponentially
    /// distributed time between checking the lease and writing.
    /// </summary>
    /// <param name="leftMs">What is left of the lease at the check, in milliseconds; from 0 to 10^9.</param>
    /// <param name="meanPauseMs">The mean pause in milliseconds; over 0, to 10^9.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    /// <remarks>Rechecking lowers the probability but never to 0: a pause can follow any check.</remarks>
    public static Explained<double> LateWrite(double leftMs, double meanPauseMs)
    {
        Required.Within(leftMs, 0, MostMs);
        Required.Within(meanPauseMs, double.Epsilon, MostMs);
        var chance = Math.Exp(-leftMs / meanPauseMs);
        return new(chance,
        [
            new(
                "The chance that an exponentially distributed pause outlasts the remaining time.",
                $"exp(-{Figure.Format(leftMs, 3)} / {Figure.Format(meanPauseMs, 3)}) "
                + $"= {Figure.Percent(chance, 4)}"),
        ]);
    }

    /// <summary>
    /// Estimates by simulation the probability that a pause delays a write past the lease's expiration.
    /// </summary>
    /// <param name="leftMs">What is left of the lease at the check, in milliseconds; from 0 to 10^9.</param>
    /// <param name="meanPauseMs">The mean pause in milliseconds; over 0, to 10^9.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Estimate SampleLateWrite(double leftMs, double meanPauseMs, int trials, Xoshiro256 random)
    {
        Required.Within(leftMs, 0, MostMs);
        Required.Within(meanPauseMs, double.Epsilon, MostMs);
        return Draw.Share(trials, () => random.Exponential(meanPauseMs) >= leftMs);
    }
}
