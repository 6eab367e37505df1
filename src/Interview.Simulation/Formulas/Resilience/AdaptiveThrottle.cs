using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Resilience;

/// <summary>Client-side throttling: a client rejects requests locally when the server accepts too few.</summary>
/// <remarks>
/// B. Beyer et al., "Site Reliability Engineering", 2016, chapter 21, "Client-Side Throttling", where both counts cover
/// the last two minutes.
/// </remarks>
internal static class AdaptiveThrottle
{
    /// <summary>Returns the probability that the client rejects its next request locally.</summary>
    /// <param name="requests">The number of requests attempted, including rejected ones; at least 0.</param>
    /// <param name="accepts">The number that the server accepted; from 0 to <paramref name="requests"/>.</param>
    /// <param name="multiplier">The requests allowed per accepted request (K); from 1 to 1000, usually 2.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<Fraction> Refusal(int requests, int accepts, int multiplier)
    {
        Check(requests, accepts, multiplier);
        var over = Math.Max(0, requests - ((long)multiplier * accepts));
        var chance = Fraction.Of(over, requests + 1L);
        return new(chance,
        [
            new(
                "Requests beyond K times the accepted count are rejected. Adding one lets a few through even if "
                + "none are accepted.",
                $"max(0, ({requests} - {multiplier} x {accepts}) / ({requests} + 1)) = {chance}"),
        ]);
    }

    /// <summary>Estimates by simulation the fraction of requests that the client rejects.</summary>
    /// <param name="requests">The number of requests attempted, including rejected ones; at least 0.</param>
    /// <param name="accepts">The number that the server accepted; from 0 to <paramref name="requests"/>.</param>
    /// <param name="multiplier">The requests allowed per accepted request (K); from 1 to 1000, usually 2.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Estimate Sample(int requests, int accepts, int multiplier, int trials, Xoshiro256 random)
    {
        Check(requests, accepts, multiplier);

        // Of the requests + 1 equally likely outcomes, K * accepts + 1 let the request through.
        return Draw.Share(trials, () => (long)random.Below(requests + 1) < requests - ((long)multiplier * accepts));
    }

    private static void Check(int requests, int accepts, int multiplier)
    {
        Required.Within(requests, 0, int.MaxValue - 1);
        Required.Within(accepts, 0, requests);
        Required.Within(multiplier, 1, 1000);
    }
}
