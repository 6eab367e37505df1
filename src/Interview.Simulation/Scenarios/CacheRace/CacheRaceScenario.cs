using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.CacheRace;

/// <summary>A scenario in which a slow reader caches a stale price after the writer invalidates it.</summary>
internal sealed class CacheRaceScenario : IPlayableScenario
{
    internal const string Readers = "readers";
    internal const string Policy = "policy";
    internal const string Stall = "stall";
    internal const string Again = "again";
    internal const string Ttl = "ttl";

    internal const string Delete = "delete";
    internal const string DeleteTwice = "delete-twice";
    internal const string Lease = "lease";
    internal const string Versioned = "versioned";

    internal const string Schedules = "schedules";
    internal const string Stale = "stale";
    internal const string Rejected = "rejected";
    internal const string StaleFor = "stale-for";

    internal const string OldPriceLeaves = "old-price-leaves";

    /// <inheritdoc/>
    public string Id => "cache-race";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "You deleted it from the cache. Why is it back?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Readers, "Readers", "How many readers ask for the price.", "readers", 1, 2, 1),
        new OneOf(
            Policy, "Policy", "What the writer and the cache do about an old price.",
            [Delete, DeleteTwice, Lease, Versioned]),
        new WholeNumber(
            Stall, "Reader stall", "How long after the delete the slow reader stores its price.", "seconds", 1,
            60, 1),
        new WholeNumber(
            Again, "Second delete", "With a double delete, the time between the two deletes.",
            "seconds", 1, 60, 5),
        new WholeNumber(Ttl, "TTL", "How long an entry lives. With 0, it never expires.", "seconds", 0, 3600, 0),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(OldPriceLeaves, "An old price stays in the cache for at most 60 seconds.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Lease tokens",
            "A reader that missed before the delete can't store anything after it. The cache may also reject a correct "
            + "value, and then the next reader misses again.",
            "policy=lease"),
        new(
            "Versioned writes",
            "The cache compares versions, so an old value can't replace a newer one. Every value has to carry a "
            + "version, and the cache forgets it when it drops the entry.",
            "policy=versioned"),
        new(
            "Delete twice (delayed double delete)",
            "The second delete removes what a slow reader has stored. You have to guess how slow a reader can be.",
            "policy=delete-twice"),
        new(
            "Short TTL",
            "The old value is still cached, but soon expires. You get more misses, even if nothing changes.",
            "ttl=30"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Schedules, "Interleavings", "How many ways the clients' steps can interleave.", "orders"),
        new(Stale, "Old price stays", "How many interleavings leave the old price in the cache.", "orders"),
        new(Rejected, "Price rejected", "How many interleavings make the cache reject a reader's price.", "orders"),
        new(StaleFor, "Old price cached for", "How long the old price stays in the cache.", "seconds"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many of the possible interleavings leave the old price in the cache?", Stale, []),
        new("In how many interleavings does the cache reject a reader's price?", Rejected, []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) =>
        new CacheRaceSystem(new StaleTimes(settings), settings.Whole(Readers)).ToModel();

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var count = CacheSchedules.Count(settings);
        var times = new StaleTimes(settings);
        var readers = settings.Whole(Readers);
        var orders = times.Policy is Lease or Versioned
            ? $"In {count.Rejected} of {count.Schedules} interleavings, the cache rejects a reader's price."
            : $"In {count.Stale} of {count.Schedules} interleavings, a reader stores the old price after the delete.";
        return new RunBuilder(this, settings, seed)
            .Fact(Schedules, new WholeValue(count.Schedules), new FormulaStep(
                "All interleavings that keep each client's steps in order.",
                $"(3 x {readers} + 2)! / (6^{readers} x 2) = {count.Schedules}"))
            .Fact(Stale, new WholeValue(count.Stale))
            .Fact(Rejected, new WholeValue(count.Rejected))
            .Fact(StaleFor, times.Value, new FormulaStep(times.Why, times.Value.Text))
            .Verdict(OldPriceLeaves, times.Holds, $"{orders} {times.Why}")
            .Build(CacheRaceTrace.Build(times));
    }
}
