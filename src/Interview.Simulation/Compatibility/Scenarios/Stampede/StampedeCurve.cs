using System.Collections.Immutable;
using System.ComponentModel;
using Interview.Simulation.Formulas.Caching;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.Stampede;

/// <summary>
/// Chart data for <c>stampede</c>: one key's recomputations around its expiry, under each policy. Superseded by the
/// facts and the trace of <see cref="IScenario.Run"/>.
/// </summary>
/// <param name="Rule">The rule that decides when a request refreshes early.</param>
/// <param name="RemainingSeconds">The remaining TTL configured for the early-refresh probability.</param>
/// <param name="Seconds">The times in seconds, ascending; the key expires at 0.</param>
/// <param name="Unprotected">The number of recomputations started by each time, with no protection.</param>
/// <param name="OneAtATime">
/// The same count when one request recomputes and the others wait or get the stale value.
/// </param>
/// <param name="Early">The same count for one sampled lifetime with probabilistic early refresh.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record StampedeCurve(
    EarlyRefresh Rule, double RemainingSeconds, ImmutableArray<double> Seconds, ImmutableArray<int> Unprotected,
    ImmutableArray<int> OneAtATime, ImmutableArray<int> Early)
{
    private const int ComputeIntervals = 24;
    private const double RoundingTolerance = 1e-9;

    /// <summary>A key can be refreshed 10,000 times per lifetime, but more chart points add nothing.</summary>
    private const int MaxRefreshesShown = 200;

    /// <summary>Computes the number of recomputations over time under each caching policy.</summary>
    /// <param name="settings">Settings of the scenario <c>stampede</c>.</param>
    /// <param name="seed">
    /// The seed for the early-refresh sample, which matches the scenario's run for the same seed.
    /// </param>
    public static StampedeCurve Of(Settings settings, ulong seed)
    {
        var model = new StampedeModel(settings);
        var secondsBeforeExpiry = model.DrawRefreshes(new Xoshiro256(seed));
        var refreshes = secondsBeforeExpiry.Select(seconds => -seconds).Order().ToArray();
        var times = ListChartTimes(model, refreshes);
        return new(
            model.Refreshes.Rule,
            RemainingSeconds: settings.Whole(StampedeScenario.Remaining) / 1000.0,
            Seconds: times,
            Unprotected: [.. times.Select(time => CountUnprotectedRecomputes(model, time))],
            OneAtATime: [.. times.Select(time => time < 0 ? 0 : 1)],
            Early: [.. times.Select(time => CountUpTo(refreshes, time))]);
    }

    private static ImmutableArray<double> ListChartTimes(StampedeModel model, double[] refreshes)
    {
        var computeSeconds = model.Refreshes.Rule.ComputeSeconds;
        var start = Math.Min(-computeSeconds, refreshes[0] - (computeSeconds / 4));
        var end = 1.5 * computeSeconds;
        var duringRecompute = Enumerable.Range(0, ComputeIntervals + 1)
            .Select(i => model.RecomputeMs * i / (1000.0 * ComputeIntervals));
        double[] times = [.. Downsample(refreshes), start, end, .. duringRecompute];
        return [.. times.Distinct().Order()];
    }

    private static int CountUnprotectedRecomputes(StampedeModel model, double seconds)
    {
        if (seconds < 0)
        {
            return 0;
        }

        return Math.Min(CountArrivals(model.Rate, seconds), (int)model.Misses.Value);
    }

    /// <summary>Downsamples the refreshes evenly, keeping the first and the last.</summary>
    private static IEnumerable<double> Downsample(double[] refreshes)
    {
        if (refreshes.Length <= MaxRefreshesShown)
        {
            return refreshes;
        }

        return Enumerable.Range(0, MaxRefreshesShown)
            .Select(i => refreshes[(int)((long)i * (refreshes.Length - 1) / (MaxRefreshesShown - 1))]);
    }

    /// <summary>Counts the values in a sorted array that are at or below a limit.</summary>
    private static int CountUpTo(double[] ascending, double limit)
    {
        var low = 0;
        var high = ascending.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (ascending[middle] <= limit)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return low;
    }

    /// <summary>Counts the requests that arrive by a given time after the expiry, including one at time 0.</summary>
    private static int CountArrivals(int rate, double seconds) =>
        (int)Math.Floor((rate * seconds) + RoundingTolerance) + 1;
}
