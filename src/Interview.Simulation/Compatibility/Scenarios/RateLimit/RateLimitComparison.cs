using System.Collections.Immutable;
using System.ComponentModel;

namespace Interview.Simulation.Scenarios.RateLimit;

/// <summary>
/// Chart data for <c>rate-limit</c>: the requests that each algorithm admits. Superseded by the facts and the trace of
/// <see cref="IScenario.Run"/>.
/// </summary>
/// <param name="Limit">The limit, in requests per minute.</param>
/// <param name="Algorithms">The results for each algorithm.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RateLimitComparison(int Limit, ImmutableArray<AdmittedRequests> Algorithms)
{
    /// <summary>Runs the same requests through every rate-limiting algorithm.</summary>
    /// <param name="settings">
    /// Settings of the <c>rate-limit</c> scenario. The configured algorithm is marked as chosen.
    /// </param>
    public static RateLimitComparison Of(Settings settings)
    {
        string[] algorithms = [RateLimitScenario.FixedWindow, RateLimitScenario.Sliding, RateLimitScenario.TokenBucket];
        return new(
            settings.Whole(RateLimitScenario.Limit),
            [.. algorithms.Select(algorithm => Simulate(settings, algorithm))]);
    }

    private static AdmittedRequests Simulate(Settings settings, string algorithm)
    {
        var model = new RateLimitModel(settings, algorithm);
        return new AdmittedRequests(
            algorithm,
            model.Counters * model.Before,
            model.Counters * model.After,
            IsChosen: algorithm == settings.Text(RateLimitScenario.Algorithm),
            [.. AdmittedRequests.SpanSeconds.Select(seconds => model.Bound(seconds))]);
    }
}

/// <summary>
/// The numbers of requests that a rate-limiting algorithm admits, summed over all counters. Superseded by the facts and
/// the trace of <see cref="IScenario.Run"/>.
/// </summary>
/// <param name="Algorithm">The algorithm's name in the settings.</param>
/// <param name="Before">The number admitted from a burst of the full limit at 0:59.</param>
/// <param name="After">The number admitted from a second such burst at 1:00.</param>
/// <param name="IsChosen">Whether this is the algorithm in the settings.</param>
/// <param name="Most">The maximum admitted in any interval, for each length in <see cref="SpanSeconds"/>.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AdmittedRequests(
    string Algorithm, int Before, int After, bool IsChosen, ImmutableArray<long> Most)
{
    /// <summary>The interval lengths, in seconds, for which the maximum admitted requests are computed.</summary>
    public static ImmutableArray<int> SpanSeconds { get; } = [1, 2, 5, 10, 20, 30, 45, 59, 60, 61, 75, 90, 105, 120];
}
