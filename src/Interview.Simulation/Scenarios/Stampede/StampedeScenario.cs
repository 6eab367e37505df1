using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.Stampede;

/// <summary>A scenario that shows how many times a value is recomputed when a hot cache key expires.</summary>
internal sealed class StampedeScenario : IPlayableScenario
{
    internal const string Rate = "rate";
    internal const string Recompute = "recompute";
    internal const string Ttl = "ttl";
    internal const string Policy = "policy";
    internal const string Beta = "beta";
    internal const string Keys = "keys";
    internal const string Jitter = "jitter";
    internal const string Store = "store";
    internal const string Remaining = "remaining";

    internal const string None = "none";
    internal const string SingleFlight = "single-flight";
    internal const string StaleWhileRefresh = "stale-while-refresh";
    internal const string XFetch = "xfetch";

    internal const string Recomputes = "recomputes";
    internal const string Waiting = "waiting";
    internal const string RefreshChance = "refresh-chance";
    internal const string EarlyShare = "early-share";
    internal const string Spread = "spread";
    internal const string Expiries = "expiries";
    internal const string StoreLoad = "store-load";

    internal const string OneRecompute = "one-recompute";
    internal const string StoreSurvives = "store-survives";

    /// <inheritdoc/>
    public string Id => "stampede";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "What hits the database when a hot key expires?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Rate, "Requests for one key", "Evenly spaced, with one arriving just as the key expires.", "requests/s", 1,
            10_000, 1000),
        new WholeNumber(
            Recompute, "Time to recompute", "How long the store takes to compute the value of one key.", "milliseconds",
            10, 5000, 200),
        new WholeNumber(Ttl, "Time to live", "How long a value stays in the cache.", "seconds", 1, 3600, 600),
        new OneOf(
            Policy, "Policy", "What stops requests from computing the value again.",
            [None, SingleFlight, StaleWhileRefresh, XFetch]),
        new DecimalNumber(
            Beta, "XFetch beta", "How eager early refresh is; more than 1 refreshes earlier.", "", 0.25m, 4, 1),
        new WholeNumber(Keys, "Keys", "Hot keys that were stored at the same moment.", "keys", 1, 10_000, 1),
        new WholeNumber(
            Jitter, "Jitter", "How much the TTL varies at random, in either direction.", "%", 0, 50, 0),
        new WholeNumber(
            Store, "Store capacity", "How many values it can compute at the same time.", "values", 1, 10_000,
            50),
        new WholeNumber(
            Remaining, "Time left", "The remaining TTL used to compute the chance of an early refresh.",
            "milliseconds", 0, 10_000, 500),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(OneRecompute, "The value of a key is computed at most once for each expiry."),
        new(StoreSurvives, "Concurrent computations never exceed the store's capacity."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Single flight",
            "A lease or lock for each key lets the first miss compute and the rest wait for its result. Those requests "
            + "are slower, and if the one that computes dies, its lease has to expire before another can take over.",
            "policy=single-flight"),
        new(
            "Serve the old value while one request refreshes it",
            "No request waits: the first one after the expiry starts a refresh, and all are answered with the stale "
            + "value meanwhile. In exchange, answers can be older than the TTL.",
            "policy=stale-while-refresh"),
        new(
            "Refresh early at random (XFetch)",
            "Each request may refresh before the expiry, with a probability that rises as it nears, so usually "
            + "just one does. No lock is needed and no request waits. You may get a handful of recomputations "
            + "instead of one, so it doesn't strictly satisfy the first invariant."),
        new(
            "Add jitter to the TTL",
            "Keys that were stored together then expire one after the other. Some expire early, so the hit rate drops "
            + "a little. It does nothing for a single key.",
            "jitter=10",
            "policy=single-flight&keys=1000"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(
            Recomputes,
            "Recomputations",
            "How many times a key is computed per expiry. With XFetch, this is the average.",
            "recomputations"),
        new(Waiting, "Requests that wait", "Requests for one key that have to wait for the value to be computed.",
            "requests"),
        new(
            RefreshChance,
            "Chance of an early refresh",
            "The chance that one request refreshes under XFetch with the given TTL remaining.",
            string.Empty),
        new(
            EarlyShare, "Refreshed in time", "The chance that XFetch refreshes a key before it expires.",
            string.Empty),
        new(Spread, "Expiry spread", "The period over which the keys expire.", "seconds"),
        new(Expiries, "Expiries per second", "How many keys expire in each second of that time.", "keys/s"),
        new(
            StoreLoad, "Store load",
            "The peak number of concurrent computations. With jitter, this is the p99.", "values"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("A key expires. How many times is its value computed?", Recomputes, []),
        new(
            "With XFetch and the given time left, what's the chance that a request refreshes early?",
            RefreshChance,
            []),
        new("How many keys expire each second?", Expiries, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new StampedeModel(settings);
        var run = new RunBuilder(this, settings, seed);
        model.AddFacts(run, seed);
        return run.Build(StampedeTrace.Build(model, seed));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new ExpirySystem(new StampedeModel(settings)).ToModel();
}
