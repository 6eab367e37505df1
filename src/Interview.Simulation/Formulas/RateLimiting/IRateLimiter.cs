namespace Interview.Simulation.Formulas.RateLimiting;

/// <summary>An immutable rate limiter. Each request returns a decision and the updated limiter.</summary>
/// <remarks>Times are whole milliseconds and must not decrease.</remarks>
public interface IRateLimiter
{
    /// <summary>Tries to admit a batch of requests, all or nothing.</summary>
    /// <param name="atMs">The time in milliseconds; at least 0.</param>
    /// <param name="requests">The batch size; at least 0. Pass 0 to inspect the state without using capacity.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is negative.</exception>
    Admission Ask(long atMs, int requests = 1);
}

/// <summary>A rate limiter's decision and its updated state.</summary>
/// <param name="Next">The limiter to use for the next request.</param>
/// <param name="Passes">Whether the requests were admitted.</param>
/// <param name="Remaining">The number of additional requests that would be admitted at the same time.</param>
/// <param name="RetryAfterMs">
/// The milliseconds, rounded up, until a retry would succeed with no other traffic; 0 if admitted, or null if it can
/// never succeed.
/// </param>
public sealed record Admission(IRateLimiter Next, bool Passes, int Remaining, long? RetryAfterMs);
