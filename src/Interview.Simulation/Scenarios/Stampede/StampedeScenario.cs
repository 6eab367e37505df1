using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.Stampede;

/// <summary>How often a value is computed again when a hot key expires.</summary>
public sealed class StampedeScenario : IPlayableScenario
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
            Rate, "Requests for one key", "Evenly spaced, one of them at the moment of the expiry.", "requests/s", 1,
            10_000, 1000),
        new WholeNumber(
            Recompute, "Time to recompute", "How long the store takes to compute the value of one key.", "milliseconds",
            10, 5000, 200),
        new WholeNumber(Ttl, "Time to live", "How long a value stays in the cache.", "seconds", 1, 3600, 600),
        new OneOf(
            Policy, "Policy", "What stops requests from computing the value again.",
            [None, SingleFlight, StaleWhileRefresh, XFetch]),
        new DecimalNumber(
            Beta, "Beta of XFetch", "How eager early refresh is; more than 1 refreshes earlier.", "", 0.25m, 4, 1),
        new WholeNumber(Keys, "Keys", "Hot keys that were stored at the same moment.", "keys", 1, 10_000, 1),
        new WholeNumber(
            Jitter, "Jitter", "The random part of the time to live, to either side.", "%", 0, 50, 0),
        new WholeNumber(
            Store, "Capacity of the store", "How many values it can compute at the same time.", "values", 1, 10_000,
            50),
        new WholeNumber(
            Remaining, "Time left", "For the chance of an early refresh: how long the value would still live.",
            "milliseconds", 0, 10_000, 500),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(OneRecompute, "The value of a key is computed at most once for each expiry."),
        new(StoreSurvives, "The store never computes more values at the same time than it can."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Single flight: one request computes, the others wait",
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
            "Each request may refresh before the expiry, more likely the closer it is, so that usually a single one "
            + "does in time. No lock is needed and no request waits. You may get a handful of recomputations instead "
            + "of one, so it doesn't keep the first promise to the letter."),
        new(
            "Add jitter to the time to live",
            "Keys that were stored together then expire one after the other. Some expire early, so the hit rate drops "
            + "a little. It does nothing for a single key.",
            "jitter=10",
            "policy=single-flight&keys=1000"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(
            Recomputes, "Recomputations", "How often one key is computed for one expiry; with XFetch on average.",
            "recomputations"),
        new(Waiting, "Requests that wait", "Requests of one key that are answered only when a value is computed.",
            "requests"),
        new(
            RefreshChance, "Chance of an early refresh", "The chance that one request refreshes under XFetch while "
                + "the value still lives for the given time.", string.Empty),
        new(
            EarlyShare, "Refreshed in time", "The chance that XFetch refreshes a key before it expires.",
            string.Empty),
        new(Spread, "Spread of the expiries", "The time in which the keys expire.", "seconds"),
        new(Expiries, "Expiries each second", "How many keys expire in each second of that time.", "keys/s"),
        new(
            StoreLoad, "Load of the store",
            "Values computed at the same time at the worst moment; with jitter, no more in 99 of 100 cases.", "values"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("A key expires. How often is its value computed?", Recomputes, []),
        new("With which chance does one request refresh early under XFetch at the given time left?", RefreshChance, []),
        new("How many keys expire each second?", Expiries, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new StampedeModel(settings);
        var run = new RunBuilder(this, settings, seed);
        model.State(run, seed);
        return run.Build(StampedeTrace.Of(model, seed));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new ExpirySystem(new StampedeModel(settings)).ToModel();
}
