using System.Collections.Immutable;
using Interview.Simulation.Formulas.Resilience;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.CircuitBreaker;

/// <summary>How few calls a circuit breaker lets fail in an outage, and how soon it notices the end.</summary>
public sealed class CircuitBreakerScenario : IScenario
{
    internal const string Breaker = "breaker";
    internal const string Rate = "rate";
    internal const string Threshold = "threshold";
    internal const string Open = "open";
    internal const string Probes = "probes";
    internal const string Outage = "outage";
    internal const string Accepts = "accepts";

    internal const string NoBreaker = "none";
    internal const string Consecutive = "consecutive";
    internal const string Ratio = "ratio";

    internal const string FailedCalls = "failed-calls";
    internal const string WithoutBreaker = "without-breaker";
    internal const string OpensAt = "opens-at";
    internal const string ClosesAt = "closes-at";
    internal const string FailedProbes = "failed-probes";
    internal const string RefusedCalls = "refused-calls";
    internal const string Throttle = "throttle";

    internal const string CallsBounded = "calls-bounded";
    internal const string RecoveryNoticed = "recovery-noticed";

    private const int Trials = 20_000;

    /// <inheritdoc/>
    public string Id => "circuit-breaker";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "A service is down. Do you keep calling it?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Breaker, "Breaker", "What opens it: failures in a row, or a ratio of one half of the last 10 s.",
            [NoBreaker, Consecutive, Ratio]),
        new WholeNumber(Rate, "Request rate", "Evenly spaced requests each second.", "requests/s", 1, 1000, 100),
        new WholeNumber(
            Threshold, "Threshold", "How many failures in a row open the breaker. For a ratio, how many calls, at "
                + "least 2, its window needs before it can open.", "calls", 1, 20, 5),
        new WholeNumber(
            Open, "Open time", "How long the breaker refuses every call before it lets a probe through.", "seconds", 1,
            120, 30),
        new WholeNumber(Probes, "Probes", "How many probes in a row must succeed before it closes.", "probes", 1, 5, 1),
        new WholeNumber(
            Outage, "Outage", "How long the dependency fails every call, at once; it begins with the first request.",
            "seconds", 0, 300, 60),
        new WholeNumber(
            Accepts, "Accepted of 100", "For the client-side throttle: of the last 100 requests the server accepted so "
            + "many.", "requests", 0, 100, 40),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(CallsBounded, "An outage costs at most the calls that open the breaker, and one probe for each open time "
            + "begun."),
        new(RecoveryNoticed, "Calls succeed again at most an open time and an interval between requests after the "
            + "outage."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Use a circuit breaker and a fallback",
            "After a few failures in a row calls are refused at once, so callers keep their threads and the dependency "
            + "gets room to recover. Requests that might have worked are refused too, so you need a fallback. A "
            + "breaker that trips too easily turns a partial failure into a full outage.",
            "breaker=consecutive"),
        new(
            "Judge a ratio instead of a row",
            "At a low rate, or when some calls still succeed, failures in a row say little. A ratio over a window "
            + "counts both, and a minimum of calls keeps a quiet period from opening it. It can't trip until the "
            + "window has that many calls.",
            "breaker=ratio"),
        new(
            "Probe half-open before closing",
            "One call at a time tests the dependency while all others are still refused, so it is not flooded the "
            + "moment it returns. It can take up to one open period to notice the recovery. Every breaker here does "
            + "so."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(FailedCalls, "Failed calls", "Calls that reach the dependency and fail, probes included.", "calls"),
        new(WithoutBreaker, "Failed calls without breaker", "Requests that arrive during the outage.", "calls"),
        new(OpensAt, "Opens at", "The time of the failure that opens the breaker for the first time.", "seconds"),
        new(ClosesAt, "Closes at", "The time of the probe that closes the breaker for good.", "seconds"),
        new(FailedProbes, "Failed probes", "Probes that find the dependency still failing.", "probes"),
        new(RefusedCalls, "Refused calls", "Requests that the breaker refuses, until it closes.", "requests"),
        new(
            Throttle, "Throttled share", "The chance with which a client that throttles itself with K = 2 refuses its "
                + "next request, given how many of its last 100 were accepted.", string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many calls fail at the dependency in the outage?", FailedCalls, []),
        new("At which second does the breaker close for good?", ClosesAt, []),
        new(
            "Of 100 requests the server accepted the given number. With which chance does a client that throttles "
            + "itself with K = 2 refuse the next one?",
            Throttle,
            []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new CircuitBreakerModel(settings);
        var accepts = settings.Whole(Accepts);
        var throttle = AdaptiveThrottle.Refusal(100, accepts, 2);
        var run = new RunBuilder(this, settings, seed);
        model.State(run);
        return run
            .Fact(
                Throttle, new FractionValue(throttle.Value), throttle.Steps,
                AdaptiveThrottle.Sample(100, accepts, 2, Trials, new Xoshiro256(seed)))
            .Verdict(CallsBounded, model.IsBounded, model.BoundReason)
            .Verdict(RecoveryNoticed, model.IsNoticed, model.NoticeReason)
            .Build(CircuitBreakerTrace.Of(model));
    }
}
