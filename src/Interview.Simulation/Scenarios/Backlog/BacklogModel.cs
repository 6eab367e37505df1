using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Queueing;

namespace Interview.Simulation.Scenarios.Backlog;

/// <summary>The fluid model of the <c>backlog</c> scenario's queue, with its facts and verdict.</summary>
internal sealed class BacklogModel
{
    public const string GrowsForever = "grows forever";
    public const string Never = "never";
    public const string NoSteadyState = "grows without end";

    public BacklogModel(Settings settings)
    {
        var capacity = settings.Whole(BacklogScenario.Capacity);
        IsShedding = settings.IsOn(BacklogScenario.Shedding);
        TargetSeconds = settings.Whole(BacklogScenario.Target);
        Fluid = new FluidBacklog(
            settings.Whole(BacklogScenario.Rate),
            capacity,
            settings.Whole(BacklogScenario.Burst),
            settings.Whole(BacklogScenario.Later),
            GetBound(settings));
    }

    public FluidBacklog Fluid { get; }

    public bool IsShedding { get; }

    public int TargetSeconds { get; }

    /// <summary>The maximum number of waiting messages, or null if the backlog grows forever.</summary>
    public long? Peak => Fluid.GrowsForEver ? Fluid.Bound : Fluid.AfterBurst.Value;

    /// <summary>The longest wait, which is the time to process the peak backlog.</summary>
    public Fraction? OldestSeconds => Peak is { } peak ? Fraction.Of(peak, Fluid.Capacity) : null;

    public bool Holds => OldestSeconds is { } oldest && oldest.ToDouble() <= TargetSeconds;

    public void AddFacts(RunBuilder run)
    {
        var peak = Peak is { } max ? Number.ToFactValue(max) : new WordValue(GrowsForever);
        run.Fact(BacklogScenario.Growth, Number.ToFactValue(Fluid.Growth.Value), Fluid.Growth.Steps);
        run.Fact(BacklogScenario.Peak, peak, [.. Fluid.AfterBurst.Steps, .. LaterSteps()]);
        run.Fact(
            BacklogScenario.Drain,
            Fluid.DrainSeconds.Value is { } drain ? Number.ToFactValue(drain, digits: 2) : new WordValue(Never),
            Fluid.DrainSeconds.Steps);
        run.Fact(
            BacklogScenario.OldestAge,
            OldestSeconds is { } oldest ? Number.ToFactValue(oldest, digits: 2) : new WordValue(GrowsForever),
            new FormulaStep(
                "At the peak, the last message waits for all earlier ones to be processed.",
                OldestSeconds is { } age ? $"{Peak} / {Fluid.Capacity} = {age} s" : GrowsForever));
        run.Fact(BacklogScenario.Refused, Number.ToFactValue(Fluid.OverBound.Value), Fluid.OverBound.Steps);
        AddSteadyStateFacts(run);
        run.Verdict(BacklogScenario.AgeBelowTarget, Holds, Reason());
    }

    private int? GetBound(Settings settings)
    {
        // Load shedding is a queue of size 0: excess load is rejected, during and after the burst.
        if (IsShedding)
        {
            return 0;
        }

        return settings.IsOn(BacklogScenario.Bounded) ? settings.Whole(BacklogScenario.Bound) : null;
    }

    private void AddSteadyStateFacts(RunBuilder run)
    {
        var utilisation = Fraction.Of(Fluid.BurstRate, Fluid.Capacity);
        var share = new FormulaStep(
            "The arrival rate divided by the capacity.", $"{Fluid.BurstRate} / {Fluid.Capacity} = {utilisation}");
        run.Fact(BacklogScenario.Utilisation, Number.ToFactValue(utilisation, digits: 4), share);
        if (Fluid.BurstRate >= Fluid.Capacity)
        {
            run.Fact(
                BacklogScenario.TimeInSystem,
                new WordValue(NoSteadyState),
                share with { Text = "At or above capacity a queue has no steady state." });
            return;
        }

        var time = new SingleServerQueue(Fluid.BurstRate, Fluid.Capacity).MeanTimeInSystem;
        run.Fact(
            BacklogScenario.TimeInSystem,
            Number.ToFactValue(Fraction.Of(1000, Fluid.Capacity - Fluid.BurstRate), digits: 2),
            [.. time.Steps, new("In milliseconds.", $"1000 / ({Fluid.Capacity} - {Fluid.BurstRate})")]);
    }

    private FormulaStep[] LaterSteps()
    {
        if (!Fluid.GrowsForEver)
        {
            return [];
        }

        return
        [
            new FormulaStep(
                "After the burst, messages still arrive faster than they're processed, so the backlog keeps growing.",
                $"{Fluid.LaterRate} - {Fluid.Capacity} = {Fluid.LaterRate - Fluid.Capacity} a second"),
        ];
    }

    private string Reason()
    {
        var seconds = Seconds(TargetSeconds);
        if (Peak is not { } peak || OldestSeconds is not { } oldest)
        {
            return $"After the burst {ProseNumber.Of(Fluid.LaterRate)} messages a second arrive "
                + $"and {ProseNumber.Of(Fluid.Capacity)} are processed: the backlog grows forever, so "
                + $"the wait eventually exceeds {seconds}.";
        }

        var verb = peak == 1 ? "waits" : "wait";
        var comparison = Holds ? "within" : "more than";
        var reason = $"At most {ProseNumber.Count(peak, "message")} {verb}, and "
            + $"{ProseNumber.Of(Fluid.Capacity)} are processed per second: the last of them waits "
            + $"{Seconds(oldest.ToDouble())}, {comparison} the {seconds} allowed.";
        if (Fluid.Bound is not null)
        {
            var refused = ProseNumber.Count(Fluid.OverBound.Value, "message");
            reason += $" The overflow is rejected: {refused} in the burst.";
        }

        return reason;
    }

    private string Seconds(double seconds) => $"{ProseNumber.Rounded(seconds, TargetSeconds)} s";
}
