using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.RateLimit;

/// <summary>A scenario that shows how many requests a per-minute rate limit actually admits.</summary>
internal sealed class RateLimitScenario : IScenario
{
    internal const string Algorithm = "algorithm";
    internal const string Limit = "limit";
    internal const string Burst = "burst";
    internal const string Nodes = "nodes";
    internal const string Counter = "counter";
    internal const string Span = "span";
    internal const string Tolerance = "tolerance";

    internal const string FixedWindow = "fixed-window";
    internal const string Sliding = "sliding";
    internal const string TokenBucket = "token-bucket";
    internal const string Local = "local";
    internal const string Shared = "shared";

    internal const string Boundary = "boundary";
    internal const string Even = "even";
    internal const string Bound = "bound";
    internal const string BoundMinute = "bound-minute";
    internal const string OneWindow = "one-window";

    internal const string AtMostLimit = "at-most-limit";

    /// <inheritdoc/>
    public string Id => "rate-limit";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Can a client beat your rate limiter?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Algorithm, "Algorithm", "A fixed one-minute window, a sliding log of the last minute, or a token bucket.",
            [FixedWindow, Sliding, TokenBucket]),
        new WholeNumber(Limit, "Limit", "Requests allowed each minute; a bucket refills at that rate.", "requests", 10,
            1000, 100),
        new WholeNumber(
            Burst, "Burst", "How many tokens a bucket holds; it starts full. The other algorithms ignore this.",
            "requests", 1, 200, 100),
        new WholeNumber(Nodes, "Nodes", "How many nodes share the requests evenly.", "nodes", 1, 20, 1),
        new OneOf(
            Counter, "Counter", "Whether each node enforces the full limit on its own, or all share one counter.",
            [Local, Shared]),
        new WholeNumber(
            Span,
            "Time span",
            "The length of the interval for which the upper bound is computed.",
            "seconds",
            1,
            120,
            2),
        new WholeNumber(
            Tolerance, "Tolerance", "How far the requests in one minute may exceed the limit.", "%", 0, 100, 10),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(AtMostLimit, "No 60-second period admits more than the limit plus the tolerance.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Use a sliding log",
            "It remembers when each request passed, so no minute holds more than the limit. That takes one entry for "
            + "each request in the last minute. Two weighted counters are cheaper and nearly as good.",
            "algorithm=sliding"),
        new(
            "Use a token bucket with a small burst",
            "In any minute it admits at most its burst plus the refill, so it can only exceed the limit by the "
            + "burst size. Legitimate clients that send in bursts are rejected more often.",
            "algorithm=token-bucket&burst=10"),
        new(
            "Share one counter",
            "With local counters, every node admits the full limit. A shared atomic counter enforces it globally. "
            + "It adds a round trip to each request, and you have to decide whether to fail open or closed when the "
            + "counter is down.",
            "counter=shared",
            "algorithm=sliding&nodes=5"),
        new(
            "Lease tokens to the nodes in batches",
            "A node takes some tokens at a time from the shared counter and spends them locally. Tokens can sit "
            + "unused on quiet nodes while busy ones reject requests."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(
            Boundary,
            "Admitted around a boundary",
            "How many requests pass if each counter gets its full limit at 0:59 and again at 1:00.",
            "requests"),
        new(
            Even,
            "Admitted from a steady stream",
            "How many requests pass if each counter gets twice its limit, spread evenly from 0:59 to 1:01.",
            "requests"),
        new(
            Bound,
            "Maximum in the time span",
            "The most that can pass in any interval of the given length.",
            "requests"),
        new(BoundMinute, "Maximum in a minute", "The most that can pass in any 60-second period.", "requests"),
        new(OneWindow, "Admitted in one window", "The combined limit of all counters for one clock minute.",
            "requests"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("Clients send the full limit just before a minute boundary, and again just after. How many requests pass?",
            Boundary, []),
        new("How many requests can pass in any interval of the given length, at most?", Bound, []),
        new("How many requests do all counters together allow in one minute?", OneWindow, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new RateLimitModel(settings);
        var run = new RunBuilder(this, settings, seed);
        model.AddFacts(run);
        return run.Build(RateLimitTrace.Build(model));
    }
}
