using System.Collections.Immutable;

namespace Interview.Simulation.Formulas.Detection;

/// <summary>An immutable phi accrual failure detector, which adapts to observed heartbeat intervals.</summary>
/// <remarks>
/// Follows Akka: recent intervals give the mean and standard deviation, the deviation has a floor, and an acceptable
/// pause is added to the mean. The history is seeded with two samples, 25% above and below an initial estimate. Times
/// are whole milliseconds and must not decrease.
/// </remarks>
public sealed record PhiAccrualDetector
{
    private readonly ImmutableQueue<long> _intervals;
    private readonly int _count;
    private readonly double _sum;
    private readonly double _sumOfSquares;
    private readonly long? _lastMs;

    /// <summary>Creates a detector that hasn't received any heartbeats.</summary>
    /// <param name="samples">How many intervals to remember; from 2 to 100,000.</param>
    /// <param name="leastDeviationMs">The minimum standard deviation; greater than 0.</param>
    /// <param name="acceptablePauseMs">The pause to tolerate without raising suspicion; at least 0.</param>
    /// <param name="firstEstimateMs">The interval to assume at first; from 1 to 86,400,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public PhiAccrualDetector(int samples, double leastDeviationMs, long acceptablePauseMs, int firstEstimateMs)
    {
        Samples = Required.Within(samples, 2, 100_000);
        LeastDeviationMs = Required.Positive(leastDeviationMs);
        AcceptablePauseMs = Required.Within(acceptablePauseMs, 0, long.MaxValue / 4);
        Required.Within(firstEstimateMs, 1, 86_400_000);
        var low = firstEstimateMs - (firstEstimateMs / 4);
        var high = firstEstimateMs + (firstEstimateMs / 4);
        _intervals = [low, high];
        _count = 2;
        _sum = low + high;
        _sumOfSquares = ((double)low * low) + ((double)high * high);
    }

    private PhiAccrualDetector(
        PhiAccrualDetector before, ImmutableQueue<long> intervals, long added, long removed, long atMs)
        : this(before)
    {
        _intervals = intervals;
        _count = Math.Min(before._count + 1, Samples);
        _sum += added - removed;
        _sumOfSquares += ((double)added * added) - ((double)removed * removed);
        _lastMs = atMs;
    }

    private PhiAccrualDetector(PhiAccrualDetector before, long atMs)
        : this(before)
    {
        _lastMs = atMs;
    }

    /// <summary>The number of recent heartbeat intervals to keep.</summary>
    public int Samples { get; }

    /// <summary>The minimum standard deviation, in milliseconds.</summary>
    public double LeastDeviationMs { get; }

    /// <summary>The pause to tolerate without raising suspicion, in milliseconds.</summary>
    public long AcceptablePauseMs { get; }

    /// <summary>The mean interval of the samples, in milliseconds.</summary>
    public double MeanMs => _sum / _count;

    /// <summary>The standard deviation of the samples in milliseconds, before applying the minimum.</summary>
    public double DeviationMs => Math.Sqrt(Math.Max(0, (_sumOfSquares / _count) - (MeanMs * MeanMs)));

    /// <summary>Returns the detector after recording a heartbeat.</summary>
    /// <param name="atMs">The arrival time in milliseconds; no earlier than the previous heartbeat.</param>
    /// <exception cref="ArgumentOutOfRangeException">The time is earlier than the previous heartbeat.</exception>
    public PhiAccrualDetector Heartbeat(long atMs)
    {
        if (_lastMs is not { } last)
        {
            return new(this, atMs);
        }

        var interval = Required.Within(atMs, last, long.MaxValue) - last;
        var intervals = _intervals.Enqueue(interval);
        var removed = 0L;
        if (_count == Samples)
        {
            intervals = intervals.Dequeue(out removed);
        }

        return new(this, intervals, interval, removed, atMs);
    }

    /// <summary>Returns the suspicion level at a given time, or 0 before the first heartbeat.</summary>
    /// <param name="atMs">The time, in milliseconds.</param>
    public double Phi(long atMs)
    {
        if (_lastMs is not { } lastMs)
        {
            return 0;
        }

        var deviationMs = Math.Max(DeviationMs, LeastDeviationMs);
        return PhiAccrual.Normal(atMs - lastMs, MeanMs + AcceptablePauseMs, deviationMs).Value;
    }
}
