using System.Collections.Immutable;
using Interview.Simulation.Formulas.Resilience;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.CircuitBreaker;

/// <summary>
/// A scenario that shows how a circuit breaker limits failed calls in an outage, and how soon it detects recovery.
/// </summary>
public sealed class CircuitBreakerScenario : IScenario
{
    internal const string Breaker = "breaker";
    internal const string Rate = "rate";
    internal const string Threshold = "threshold";
    internal const string Open = "open";
    internal const string Probes = "probes";
    internal const string Outage = "outage";
    internal const string Accepts = "accepts";
    internal const string Timeout = "timeout";
    internal const string Threads = "threads";

    internal const string NoBreaker = "none";
    internal const string Consecutive = "consecutive";
    public const string Ratio = "ratio";

    internal const string FailedCalls = "failed-calls";
    internal const string WithoutBreaker = "without-breaker";
    internal const string OpensAt = "opens-at";
    internal const string ClosesAt = "closes-at";
    internal const string FailedProbes = "failed-probes";
    internal const string ProbesSent = "probes-sent";
    internal const string RefusedCalls = "refused-calls";
    public const string Throttle = "throttle";
    public const string Stalled = "stalled";
    internal const string WorstClose = "worst-close";

    internal const string CallsBounded = "calls-bounded";
    internal const string RecoveryNoticed = "recovery-noticed";
    public const string ThreadsLast = "threads-last";

    private const int Trials = 20_000;

    /// <summary>The number of recent requests that adaptive throttling considers.</summary>
    private const int ThrottleWindow = 100;

    /// <summary>The multiplier K of adaptive throttling.</summary>
    private const int ThrottleMultiplier = 2;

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
            Breaker,
            "Breaker",
            "What trips the breaker: consecutive failures, or a 50% failure rate over the last 10 s.",
            [NoBreaker, Consecutive, Ratio]),
        new WholeNumber(Rate, "Request rate", "Evenly spaced requests each second.", "requests/s", 1, 1000, 100),
        new WholeNumber(
            Threshold,
            "Threshold",
            "How many consecutive failures trip the breaker. With a failure rate, the minimum number of calls in the "
            + "window (at least 2).",
            "calls",
            1,
            20,
            5),
        new WholeNumber(
            Open, "Open time", "How long the breaker rejects every call before it lets a probe through.", "seconds", 1,
            120, 30),
        new WholeNumber(Probes, "Probes", "How many probes in a row must succeed before it closes.", "probes", 1, 5, 1),
        new WholeNumber(
            Outage,
            "Outage",
            "How long the dependency is down, starting with the first request.",
            "seconds", 0, 300, 60),
        new WholeNumber(
            Accepts,
            "Accepted out of 100",
            "For client-side throttling, how many of the last 100 requests the server accepted.",
            "requests",
            0,
            100,
            40),
        new WholeNumber(
            Timeout, "Timeout", "How long a call hangs during the outage before it fails. With 0, it fails at once.",
            "seconds", 0, 20, 0),
        new WholeNumber(
            Threads,
            "Threads",
            "The size of the caller's pool, or 0 for no limit. Just as many other requests share it, but never call "
            + "the dependency. A healthy request takes 200 ms.",
            "threads",
            0,
            200,
            0),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(
            CallsBounded,
            "An outage fails at most the calls that start before the breaker trips, plus one probe per open period."),
        new(RecoveryNoticed,
            "After the outage, calls succeed again within a timeout, an open period, and one request."),
        new(ThreadsLast, "No request has to wait for a thread."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Use a circuit breaker and a fallback",
            "After a few consecutive failures, calls fail fast, so callers keep their threads and the dependency "
            + "gets room to recover. Requests that might have worked are rejected too, so you need a fallback. A "
            + "breaker that trips too easily turns a partial failure into a full outage.",
            "breaker=consecutive"),
        new(
            "Trip on the failure rate instead of consecutive failures",
            "At a low rate, or when some calls still succeed, consecutive failures are a weak signal. A ratio over "
            + "a window counts successes and failures, and a minimum number of calls keeps a quiet period from "
            + "opening it. It can't trip until the window has that many calls.",
            "breaker=ratio"),
        new(
            "Probe half-open before closing",
            "One call at a time tests the dependency while all others are still rejected, so it is not flooded the "
            + "moment it recovers. It can take up to one open period to notice the recovery. Every breaker here does "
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
        new(RefusedCalls, "Rejected calls", "Requests that the breaker rejects before it closes.", "requests"),
        new(
            Throttle,
            "Throttled share",
            "The chance that adaptive throttling with K = 2 rejects the client's next request, given how many of the "
            + "last 100 were accepted.",
            string.Empty),
        new(ProbesSent, "Probes sent", "Calls that reach the dependency while the breaker isn't closed.", "probes"),
        new(Stalled, "Time stalled", "How long requests are waiting for a thread.", "seconds"),
        new(
            WorstClose,
            "Worst time to close",
            "How long after a recovery the breaker can take to close, while no request waits for a thread.",
            "seconds"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many calls fail at the dependency in the outage?", FailedCalls, []),
        new("After how many seconds does the breaker close for good?", ClosesAt, []),
        new(
            "The server accepted the given number of the last 100 requests. What's the chance that adaptive "
            + "throttling with K = 2 rejects the next one?",
            Throttle,
            []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new CircuitBreakerModel(settings);
        var accepts = settings.Whole(Accepts);
        var throttle = AdaptiveThrottle.Refusal(ThrottleWindow, accepts, ThrottleMultiplier);
        var run = new RunBuilder(this, settings, seed);
        model.AddFacts(run);
        return run
            .Fact(
                Throttle, new FractionValue(throttle.Value), throttle.Steps,
                AdaptiveThrottle.Sample(ThrottleWindow, accepts, ThrottleMultiplier, Trials, new Xoshiro256(seed)))
            .Verdict(CallsBounded, model.IsBounded, model.BoundReason)
            .Verdict(RecoveryNoticed, model.IsNoticed, model.NoticeReason)
            .Verdict(ThreadsLast, model.StalledTime == 0, model.StallReason)
            .Result(model)
            .Build(CircuitBreakerTrace.Build(model));
    }
}
