using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.LsmTree;

/// <summary>A scenario that shows an LSM tree's write amplification, and when compaction stalls writers.</summary>
internal sealed class LsmTreeScenario : IScenario
{
    internal const string Compaction = "compaction";
    internal const string Levels = "levels";
    internal const string Ratio = "ratio";
    internal const string Rate = "rate";
    internal const string Disk = "disk";
    internal const string Debt = "debt";

    internal const string Leveled = "leveled";
    internal const string Tiered = "tiered";

    internal const string WriteAmplification = "write-amplification";
    internal const string Runs = "runs";
    internal const string SpaceAmplification = "space-amplification";
    internal const string Needed = "needed";
    internal const string Stall = "stall";
    internal const string Sustained = "sustained";

    internal const string DiskKeepsUp = "disk-keeps-up";

    /// <inheritdoc/>
    public string Id => "lsm-tree";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "How fast can you write to an LSM tree?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Compaction, "Compaction",
            "How files are merged: into one sorted run per level, or only once a level has several runs.",
            [Leveled, Tiered]),
        new WholeNumber(Levels, "Levels", "How many levels there are below the new files.", "levels", 1, 6, 5),
        new WholeNumber(
            Ratio, "Size ratio", "How many times as much a level can hold as the one above.", "times", 2, 10, 4),
        new WholeNumber(Rate, "Writes", "How much the service writes.", "MB/s", 1, 1000, 100),
        new WholeNumber(Disk, "Disk bandwidth", "How much the disk can write.", "MB/s", 10, 10_000, 1000),
        new WholeNumber(
            Debt, "Compaction debt", "How much merging can wait before the store slows the writers down.", "GB", 1, 256,
            64),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(
            DiskKeepsUp,
            "The disk can do all flushes and merges in time, so the store never has to slow its writers down."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Tiered compaction",
            "A merge doesn't rewrite what's already on the next level. In exchange, reads check more runs, and more "
            + "old versions stay on disk.",
            "compaction=tiered"),
        new(
            "Write less to this store",
            "The disk can sustain 71 MB a second. The rest needs another shard. A queue only helps with a short burst.",
            "rate=70"),
        new(
            "A faster disk",
            "It can write each byte 14 times. You pay for 14 times the bandwidth that your data needs.",
            "disk=1400"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(
            WriteAmplification, "Write amplification",
            "How many bytes are written to disk for each byte that the service writes.", "times"),
        new(Runs, "Sorted runs", "The most sorted runs that a range scan has to merge.", "runs"),
        new(
            SpaceAmplification, "Space amplification", "The most space that's used, as a multiple of the data.",
            "times"),
        new(Needed, "Disk writes needed", "What the disk has to write for all flushes and merges.", "MB/s"),
        new(Stall, "Time until the stall", "How long it takes until the writers are slowed down.", "seconds"),
        new(Sustained, "Sustained writes", "The most that the service can write without being slowed down.", "MB/s"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many MB does the disk have to write each second?", Needed, []),
        new("How many sorted runs may a scan have to merge?", Runs, []),
        new(
            "After how many seconds are the writers slowed down? Answer \"never\" if they aren't.",
            Stall,
            []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new LsmTreeModel(settings);
        var run = new RunBuilder(this, settings, seed);
        model.AddFacts(run);
        return run.Build(LsmTreeTrace.Build(model));
    }
}
