namespace Interview.Simulation.Formulas.Resilience;

/// <summary>A cap on retries as a share of the requests.</summary>
/// <remarks>
/// B. Beyer et al., "Site Reliability Engineering", 2016, chapter 21: 10% and at most three attempts.
/// </remarks>
/// <param name="Ratio">The retries allowed per request; at least 0.</param>
internal sealed record RetryBudget(decimal Ratio)
{
    /// <summary>Retries allowed for each request.</summary>
    public decimal Ratio { get; } = RequireNotNegative(Ratio, nameof(Ratio));

    /// <summary>Returns the factor by which retries multiply the load when every call fails.</summary>
    /// <param name="attempts">The maximum attempts per request, including the first; from 1 to 1000.</param>
    /// <exception cref="ArgumentOutOfRangeException">The number is outside its range.</exception>
    public Explained<decimal> LoadFactor(int attempts)
    {
        Required.Within(attempts, 1, Retries.Most);
        var factor = Math.Min(attempts, 1 + Ratio);
        return new(factor,
        [
            new("Every request is sent once, and retried up to the attempt limit and the retry budget.",
                $"min({attempts}, 1 + {Figure.Format((double)Ratio)}) = {Figure.Format((double)factor)}"),
        ]);
    }

    private static decimal RequireNotNegative(decimal value, string name)
    {
        if (value < 0)
        {
            throw new ArgumentOutOfRangeException(name, value, "Must be at least 0.");
        }

        return value;
    }
}
