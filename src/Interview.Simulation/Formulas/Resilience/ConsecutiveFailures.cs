namespace Interview.Simulation.Formulas.Resilience;

/// <summary>Opens a circuit breaker after a number of consecutive failures.</summary>
/// <param name="Threshold">The number of consecutive failures; from 1 to 1,000,000.</param>
internal sealed record ConsecutiveFailures(int Threshold) : IBreakerHealth
{
    /// <summary>The number of consecutive failures that opens the breaker.</summary>
    public int Threshold { get; } = Required.Within(Threshold, 1, 1_000_000);

    /// <summary>The number of failures since the last success.</summary>
    public int InARow { get; private init; }

    /// <inheritdoc/>
    public bool ShouldOpen => InARow >= Threshold;

    /// <inheritdoc/>
    public IBreakerHealth Success(long at) => InARow == 0 ? this : Cleared();

    /// <inheritdoc/>
    public IBreakerHealth Failure(long at) => this with { InARow = InARow + 1 };

    /// <inheritdoc/>
    public IBreakerHealth Cleared() => this with { InARow = 0 };
}
