using System.Collections.Immutable;

namespace Interview.Simulation.Formulas.Resilience;

/// <summary>
/// Opens a circuit breaker when the recent failure rate reaches a threshold, given a minimum number of calls.
/// </summary>
/// <remarks>
/// Follows Polly v8: the sampling window has ten buckets. A bucket starts with its first outcome and expires one window
/// later. The rate is evaluated on each failure.
/// </remarks>
internal sealed record FailureRatio : IBreakerHealth
{
    private const int SlicesInWindow = 10;

    private ImmutableQueue<Slice> _pastSlices = [];
    private Slice? _current;
    private bool _lastFailed;

    /// <summary>Creates a policy with no recorded calls.</summary>
    /// <param name="ratio">The share of failures that opens the breaker; more than 0, up to 1.</param>
    /// <param name="window">The sampling window, in the breaker's time unit; at least 10.</param>
    /// <param name="minimumThroughput">The minimum calls in the window before the breaker can open; at least 2.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public FailureRatio(double ratio, long window, int minimumThroughput)
    {
        Ratio = Required.Within(Required.Positive(ratio), 0, 1, nameof(ratio));
        Window = Required.Within(window, SlicesInWindow, long.MaxValue / 4);
        MinimumThroughput = Required.Within(minimumThroughput, 2, int.MaxValue);
    }

    /// <summary>The failure rate that opens the breaker.</summary>
    public double Ratio { get; }

    /// <summary>The sampling window.</summary>
    public long Window { get; }

    /// <summary>The minimum number of calls in the window before the breaker can open.</summary>
    public int MinimumThroughput { get; }

    /// <summary>The number of successful calls in the window.</summary>
    public int Successes { get; private init; }

    /// <summary>The number of failed calls in the window.</summary>
    public int Failures { get; private init; }

    /// <inheritdoc/>
    public bool ShouldOpen =>
        _lastFailed && Successes + Failures >= MinimumThroughput && Failures >= Ratio * (Successes + Failures);

    /// <inheritdoc/>
    public IBreakerHealth Success(long at) => Record(at, successes: 1, failures: 0);

    /// <inheritdoc/>
    public IBreakerHealth Failure(long at) => Record(at, successes: 0, failures: 1);

    /// <inheritdoc/>
    public IBreakerHealth Cleared() => new FailureRatio(Ratio, Window, MinimumThroughput);

    private FailureRatio Record(long at, int successes, int failures)
    {
        var pastSlices = _pastSlices;
        var current = _current ?? new Slice(at, 0, 0);
        if (at - current.Began >= Window / SlicesInWindow)
        {
            pastSlices = pastSlices.Enqueue(current);
            current = new Slice(at, 0, 0);
        }

        var allSuccesses = Successes + successes;
        var allFailures = Failures + failures;
        while (!pastSlices.IsEmpty && at - pastSlices.Peek().Began >= Window)
        {
            pastSlices = pastSlices.Dequeue(out var expired);
            allSuccesses -= expired.Successes;
            allFailures -= expired.Failures;
        }

        return this with
        {
            Successes = allSuccesses,
            Failures = allFailures,
            _pastSlices = pastSlices,
            _current = current with
            {
                Successes = current.Successes + successes,
                Failures = current.Failures + failures,
            },
            _lastFailed = failures > 0,
        };
    }

    private sealed record Slice(long Began, int Successes, int Failures);
}
