using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.UniqueIds;

/// <summary>A scenario that compares distributed ID generation schemes, and shows when they collide.</summary>
internal sealed class UniqueIdsScenario : IScenario
{
    internal const string Scheme = "scheme";
    internal const string Rate = "rate";
    internal const string SetBack = "set-back";
    internal const string Ids = "ids";
    internal const string Bits = "bits";
    internal const string Servers = "servers";
    internal const string Block = "block";

    internal const string Clock = "clock";
    internal const string ClockChecked = "clock-checked";
    internal const string SameNumber = "same-number";
    internal const string Random = "random";
    internal const string Blocks = "blocks";
    internal const string RegionCounter = "region-counter";

    internal const string Created = "created";
    internal const string Twice = "twice";
    internal const string Odds = "odds";
    internal const string Pause = "pause";
    internal const string OutOfOrder = "out-of-order";

    internal const string NoIdTwice = "no-id-twice";

    /// <inheritdoc/>
    public string Id => "unique-ids";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Can two orders get the same ID?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Scheme, "Scheme",
            "How IDs are created: from the clock, from a clock that's checked, on two servers with the same number, at "
            + "random, from blocks of numbers, or by a counter in each region.",
            [Clock, ClockChecked, SameNumber, Random, Blocks, RegionCounter]),
        new WholeNumber(
            Rate, "IDs per millisecond", "How many clock-based IDs a server creates per millisecond.", "IDs", 1, 4096,
            5),
        new WholeNumber(
            SetBack, "Clock set back by", "How far the clock is set back, for clock-based IDs on one server.",
            "milliseconds", 0, 1000, 200),
        new WholeNumber(
            Ids, "IDs", "How many IDs are created, for schemes that don't use a clock.", "IDs", 1, 1_000_000, 100_000),
        new WholeNumber(Bits, "Random bits", "How many bits a random ID has.", "bits", 16, 122, 32),
        new WholeNumber(
            Servers,
            "Servers",
            "How many servers or regions create IDs, if you use blocks or regional counters.",
            "servers",
            2,
            10, 3),
        new WholeNumber(
            Block,
            "Block size",
            "How many numbers a server reserves at a time, if you use blocks.",
            "numbers",
            1,
            10_000,
            1000),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(
            NoIdTwice,
            "No two orders share an ID. With random IDs, the odds of a collision are below one in a billion."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Remember the last timestamp",
            "No millisecond is used twice. The server issues no IDs until its clock has caught up, and the last "
            + "timestamp has to survive a restart.",
            "scheme=clock-checked"),
        new(
            "A number for each server",
            "The number keeps the servers' IDs apart. Something has to assign the numbers, and never give one to two "
            + "servers at a time.",
            "scheme=clock",
            "scheme=same-number&set-back=0"),
        new(
            "More random bits",
            "Each bit halves the expected collisions. An ID takes 16 bytes, and IDs are unordered.",
            "bits=122",
            "scheme=random"),
        new(
            "Blocks",
            "One place hands out each number once, but is asked only once per block. IDs no longer sort by time, and a "
            + "crash wastes the rest of a block.",
            "scheme=blocks",
            "scheme=region-counter"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Created, "IDs created", "How many IDs are created.", "IDs"),
        new(
            Twice, "Duplicate IDs",
            "How many IDs are duplicates. With random IDs, this is the expected number of colliding pairs.", "IDs"),
        new(Odds, "Odds of a collision", "The odds that any two IDs are the same.", string.Empty),
        new(Pause, "Pause", "How long ID generation is paused.", "milliseconds"),
        new(OutOfOrder, "Out of order", "How many IDs aren't larger than all before them.", "IDs"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many IDs are created a second time?", Twice, []),
        new("What are the odds that two IDs are the same?", Odds, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new UniqueIdsModel(settings);
        var run = new RunBuilder(this, settings, seed);
        model.AddFacts(run);
        return run.Build(UniqueIdsTrace.Build(model));
    }
}
