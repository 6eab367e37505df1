using System.Collections.Immutable;
using Interview.Simulation.Formulas.Queueing;

namespace Interview.Simulation.Scenarios.Backlog;

/// <summary>Chart data for the <c>backlog</c> scenario: the queue length over time.</summary>
/// <param name="Fluid">The fluid model of the queue.</param>
/// <param name="TargetSeconds">The maximum time that a message may wait, in seconds.</param>
/// <param name="Seconds">
/// The sample times since the start of the burst, ascending. The backlog is linear between them.
/// </param>
public sealed record BacklogCurve(FluidBacklog Fluid, int TargetSeconds, ImmutableArray<double> Seconds)
{
    private const double SecondsShownAfter = 60;
    private const double MinSecondsShown = 10;

    /// <summary>Extends the chart by a tenth past the time at which the queue is empty.</summary>
    private const double EndMarginFactor = 1.1;

    /// <summary>The number of waiting messages at each sample time.</summary>
    public ImmutableArray<double> Waiting => [.. Seconds.Select(Fluid.WaitingAt)];

    /// <summary>The queueing delay, in seconds, of a message that arrives at each sample time.</summary>
    public ImmutableArray<double> WaitSeconds => [.. Waiting.Select(waiting => waiting / Fluid.Capacity)];

    /// <summary>
    /// Computes the curve until shortly after the queue drains, or until some time after the burst if it never drains.
    /// </summary>
    /// <param name="settings">Settings of the scenario <c>backlog</c>.</param>
    public static BacklogCurve Of(Settings settings)
    {
        var model = new BacklogModel(settings);
        var fluid = model.Fluid;
        var drained = fluid.BurstSeconds + (fluid.DrainSeconds.Value?.ToDouble() ?? 0);
        var end = fluid.DrainSeconds.Value is null
            ? fluid.BurstSeconds + Math.Max(SecondsShownAfter, fluid.BurstSeconds)
            : Math.Max(MinSecondsShown, Math.Ceiling(drained * EndMarginFactor));
        double[] times = [0, FullAt(fluid), fluid.BurstSeconds, LaterFullAt(fluid), drained, end];
        return new(fluid, model.TargetSeconds, [.. times.Where(time => time <= end).Distinct().Order()]);
    }

    /// <summary>Returns the second at which a bounded queue fills up during the burst, or 0 if it doesn't.</summary>
    private static double FullAt(FluidBacklog fluid)
    {
        if (fluid.Bound is not { } bound || fluid.Excess.Value <= bound)
        {
            return 0;
        }

        return (double)bound / fluid.Growth.Value;
    }

    /// <summary>Returns the second at which a bounded queue fills up after the burst, or 0 if it doesn't.</summary>
    private static double LaterFullAt(FluidBacklog fluid)
    {
        if (fluid.Bound is not { } bound || !fluid.GrowsForEver)
        {
            return 0;
        }

        var room = bound - fluid.AfterBurst.Value;
        var growth = fluid.LaterRate - fluid.Capacity;
        return fluid.BurstSeconds + (room / (double)growth);
    }
}
