namespace Interview.Simulation.Formulas.Queueing;

/// <summary>A fluid model of a queue's backlog during a traffic burst and the steady load that follows.</summary>
/// <remarks>
/// Rates are whole messages per second, the burst lasts whole seconds, and the queue starts empty. The model has no
/// randomness, so load below capacity causes no backlog. Use M/M/1 near saturation.
/// </remarks>
public sealed record FluidBacklog
{
    private const int MaxRate = 1_000_000;

    /// <summary>Creates a backlog model for a burst.</summary>
    /// <param name="burstRate">Arrivals per second during the burst; from 0 to 1,000,000.</param>
    /// <param name="capacity">Messages that the workers process per second; from 1 to 1,000,000.</param>
    /// <param name="burstSeconds">How long the burst lasts; from 0 to 1,000,000.</param>
    /// <param name="laterRate">Arrivals per second after the burst; from 0 to 1,000,000.</param>
    /// <param name="bound">The maximum queue length (at least 0), or null if unbounded.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public FluidBacklog(int burstRate, int capacity, int burstSeconds, int laterRate, int? bound)
    {
        BurstRate = Required.Within(burstRate, 0, MaxRate);
        Capacity = Required.Within(capacity, 1, MaxRate);
        BurstSeconds = Required.Within(burstSeconds, 0, MaxRate);
        LaterRate = Required.Within(laterRate, 0, MaxRate);
        if (bound is { } max)
        {
            Bound = Required.Within(max, 0, int.MaxValue, nameof(bound));
        }
    }

    /// <summary>The arrival rate during the burst, in messages per second.</summary>
    public int BurstRate { get; }

    /// <summary>The workers' processing rate, in messages per second.</summary>
    public int Capacity { get; }

    /// <summary>The length of the burst in seconds.</summary>
    public int BurstSeconds { get; }

    /// <summary>The arrival rate after the burst, in messages per second.</summary>
    public int LaterRate { get; }

    /// <summary>The maximum queue length (at least 0), or null if unbounded.</summary>
    public int? Bound { get; }

    /// <summary>The backlog's growth during the burst, in messages per second; at least 0.</summary>
    public Explained<long> Growth
    {
        get
        {
            var growth = Math.Max(0, BurstRate - Capacity);
            return new(growth,
            [
                new(
                    "The backlog grows by the arrival rate minus the processing rate.",
                    $"max(0, {BurstRate} - {Capacity}) = {growth} a second"),
            ]);
        }
    }

    /// <summary>The number of messages that the burst delivers beyond processing capacity; at least 0.</summary>
    public Explained<long> Excess
    {
        get
        {
            var growth = Growth;
            var excess = growth.Value * BurstSeconds;
            return new(excess,
            [
                .. growth.Steps,
                new("It grows for as long as the burst lasts.", $"{growth.Value} x {BurstSeconds} s = {excess}"),
            ]);
        }
    }

    /// <summary>The queue length at the end of the burst, capped by the queue's bound.</summary>
    public Explained<long> AfterBurst
    {
        get
        {
            var excess = Excess;
            if (Bound is not { } bound)
            {
                return excess;
            }

            return new(Math.Min(excess.Value, bound),
            [
                .. excess.Steps,
                new("The queue holds no more than its bound.",
                    $"min({excess.Value}, {bound}) = {Math.Min(excess.Value, bound)}"),
            ]);
        }
    }

    /// <summary>
    /// The number of messages that overflow the queue during the burst. They are rejected or, with backpressure, held
    /// by producers.
    /// </summary>
    public Explained<long> OverBound
    {
        get
        {
            var excess = Excess;
            var queued = AfterBurst;
            var over = excess.Value - queued.Value;
            return new(over,
            [
                .. queued.Steps,
                new("The messages that don't fit in the queue.", $"{excess.Value} - {queued.Value} = {over}"),
            ]);
        }
    }

    /// <summary>Whether the backlog keeps growing after the burst.</summary>
    public bool GrowsForEver => LaterRate > Capacity;

    /// <summary>Seconds from the end of the burst until the queue is empty; null if it never is.</summary>
    public Explained<Fraction?> DrainSeconds => TimeToDrain(AfterBurst);

    /// <summary>
    /// Seconds from the end of the burst until producers under backpressure have sent everything, or null if they never
    /// do.
    /// </summary>
    /// <remarks>The queue stays full meanwhile, so the spare capacity goes to what the producers hold.</remarks>
    public Explained<Fraction?> HeldBackSeconds => TimeToDrain(OverBound);

    /// <summary>Returns the queue length at a given time.</summary>
    /// <param name="seconds">The seconds since the burst began; from 0, and finite.</param>
    /// <exception cref="ArgumentOutOfRangeException">The time is outside its range.</exception>
    internal double WaitingAt(double seconds)
    {
        Required.NotNegative(seconds);
        var burstExcess = Math.Min(seconds, BurstSeconds) * Growth.Value;
        var max = Bound ?? double.PositiveInfinity;
        var secondsAfterBurst = Math.Max(0, seconds - BurstSeconds);
        return Math.Clamp(Math.Min(burstExcess, max) + (secondsAfterBurst * (LaterRate - Capacity)), 0, max);
    }

    private Explained<Fraction?> TimeToDrain(Explained<long> backlog)
    {
        var spare = Capacity - LaterRate;
        if (backlog.Value == 0 && (spare >= 0 || Bound == 0))
        {
            return new(Fraction.Of(0, 1), [.. backlog.Steps, new("There is nothing to drain.", "0 s")]);
        }

        if (spare <= 0)
        {
            return new(null,
            [
                .. backlog.Steps,
                new("No capacity is left to drain it.", $"{Capacity} - {LaterRate} = {spare}"),
            ]);
        }

        var time = Fraction.Of(backlog.Value, spare);
        return new(time,
        [
            .. backlog.Steps,
            new("It drains at the spare capacity left after the burst.",
                $"{backlog.Value} / ({Capacity} - {LaterRate}) = {time} s"),
        ]);
    }
}
