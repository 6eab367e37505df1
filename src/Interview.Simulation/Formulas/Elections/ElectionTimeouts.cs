using Interview.Simulation.Kernel;
using static Interview.Simulation.InvariantText;

namespace Interview.Simulation.Formulas.Elections;

/// <summary>Formulas for randomized leader election timeouts, including the split vote probability.</summary>
/// <remarks>
/// Every timeout is drawn uniformly and independently from a window that begins at a shortest timeout, as in D. Ongaro,
/// J. Ousterhout, USENIX ATC 2014, section 5.2. The gap between the two earliest of n uniform draws exceeds d with the
/// chance (1 - d/w)^n: H. A. David, H. N. Nagaraja, "Order Statistics", 3rd edition, 2003, section 6.4.
/// </remarks>
internal sealed record ElectionTimeouts
{
    /// <summary>The maximum supported number of servers.</summary>
    public const int MaxServers = 1000;

    /// <summary>Creates an election timeout model.</summary>
    /// <param name="servers">The number of servers with running election timers (n); from 1 to 1000.</param>
    /// <param name="shortestMs">The shortest timeout in milliseconds; at least 0.</param>
    /// <param name="windowMs">The width of the timeout range (w), in milliseconds; greater than 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public ElectionTimeouts(int servers, double shortestMs, double windowMs)
    {
        Servers = Required.Within(servers, 1, MaxServers);
        ShortestMs = Required.NotNegative(shortestMs);
        WindowMs = Required.Positive(windowMs);
    }

    /// <summary>The number of servers with running election timers (n); from 1 to 1000.</summary>
    public int Servers { get; }

    /// <summary>The shortest timeout in milliseconds.</summary>
    public double ShortestMs { get; }

    /// <summary>The longest timeout minus the shortest (w), in milliseconds.</summary>
    public double WindowMs { get; }

    /// <summary>The mean of the earliest timeout, in milliseconds.</summary>
    public Explained<double> MeanEarliestMs
    {
        get
        {
            var mean = ShortestMs + (WindowMs / (Servers + 1));
            return new(mean,
            [
                new(
                    $"{Servers} random timeouts split the window into {Servers + 1} parts of equal mean length; the "
                    + "earliest ends the first part.",
                    Text($"{ShortestMs} + w / (n + 1) = {ShortestMs} + {WindowMs} / {Servers + 1} = {mean:0.##}")),
            ]);
        }
    }

    /// <summary>Returns the probability that the two earliest timeouts are less than a given delay apart.</summary>
    /// <param name="delayMs">The message delay (d), in milliseconds; at least 0.</param>
    /// <returns>
    /// An upper bound on the split vote probability. It is 0 with one server, and 1 if the delay is at least the
    /// window.
    /// </returns>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="delayMs"/> is negative.</exception>
    public Explained<double> ChanceWithin(double delayMs)
    {
        Required.NotNegative(delayMs);
        if (Servers == 1)
        {
            return new(0, [new("One server has no rival.", "n = 1")]);
        }

        if (delayMs >= WindowMs)
        {
            return new(1,
                [new("All timeouts are within one delay.", Text($"d = {delayMs} >= {WindowMs} = w"))]);
        }

        var apart = Math.Pow(1 - (delayMs / WindowMs), Servers);
        return new(1 - apart,
        [
            new(
                "The chance that the earliest timeout is at least one message delay ahead of all the others.",
                Text($"(1 - d/w)^n = (1 - {delayMs}/{WindowMs})^{Servers} = {apart:0.000000}")),
            new(
                "Otherwise, the second server times out before the first one's request arrives.",
                Text($"1 - {apart:0.000000} = {1 - apart:0.000000}")),
        ]);
    }

    /// <summary>
    /// Estimates by simulation the probability that the two earliest timeouts are less than a given delay apart.
    /// </summary>
    /// <param name="delayMs">The message delay (d), in milliseconds; at least 0.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public Estimate SampleChanceWithin(double delayMs, int trials, Xoshiro256 random)
    {
        Required.NotNegative(delayMs);
        return Draw.Share(trials, () =>
        {
            var (first, second) = Earliest(random);
            return second - first < delayMs;
        });
    }

    /// <summary>Samples all timeouts and returns the two earliest. With one server, the second is infinite.</summary>
    private (double First, double Second) Earliest(Xoshiro256 random)
    {
        var first = double.PositiveInfinity;
        var second = double.PositiveInfinity;
        for (var i = 0; i < Servers; i++)
        {
            var timeout = ShortestMs + random.Between(0, WindowMs);
            if (timeout < first)
            {
                second = first;
                first = timeout;
            }
            else
            {
                second = Math.Min(second, timeout);
            }
        }

        return (first, second);
    }
}
