using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.FeedFanOut;

/// <summary>A scenario that compares fan-out on write with fan-out on read for a social feed.</summary>
internal sealed class FeedFanOutScenario : IScenario
{
    internal const string Delivery = "delivery";
    internal const string Threshold = "threshold";
    internal const string Visits = "visits";
    internal const string Growth = "growth";
    internal const string Capacity = "capacity";

    internal const string Push = "push";
    internal const string Pull = "pull";
    internal const string Hybrid = "hybrid";

    internal const string Inserts = "inserts";
    internal const string Lookups = "lookups";
    internal const string Operations = "operations";
    internal const string LargestPost = "largest-post";
    internal const string CheapestThreshold = "cheapest-threshold";

    internal const string StoreKeepsUp = "store-keeps-up";

    /// <inheritdoc/>
    public string Id => "feed-fan-out";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "A star posts. Do you copy that into 10 million feeds?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Delivery, "Delivery",
            "How posts get into a feed: copied when they're posted, looked up when the feed is opened, or both.",
            [Push, Pull, Hybrid]),
        new WholeNumber(
            Threshold, "Threshold", "With hybrid delivery, accounts with at least this many followers are looked up.",
            "followers", 100, 100_000_000, 1_000_000),
        new WholeNumber(Visits, "Visits", "How often a person opens the feed.", "visits a day", 1, 50, 5),
        new DecimalNumber(
            Growth,
            "Posting rate growth",
            "How many times as often an account posts if it has ten times the followers.",
            "times", 1, 3, 2),
        new WholeNumber(
            Capacity,
            "Capacity",
            "Inserts and lookups that the feed store can handle per second.",
            "operations/s",
            10_000,
            10_000_000, 250_000),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(StoreKeepsUp, "Inserts and lookups together stay within the feed store's capacity.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Pull the largest accounts",
            "They post more often than their followers look. Each feed now has to be merged from two sources, and an "
            + "account that crosses the threshold can show up twice, or with gaps.",
            "delivery=hybrid"),
        new(
            "Get a larger store",
            "All copies fit. You pay for more machines, and a post by the largest accounts is still 10 million "
            + "inserts.",
            "capacity=300000"),
        new(
            "Don't keep feeds for inactive users",
            "Copies for people who never come back are wasted. If they do come back, you have to rebuild their feed."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Inserts, "Inserts", "Copies of posts that are added to feeds in a second.", "inserts/s"),
        new(Lookups, "Lookups", "Accounts that are looked up in a second, for feeds that are opened.", "lookups/s"),
        new(Operations, "Operations", "Inserts and lookups together.", "operations/s"),
        new(
            LargestPost, "Largest post", "The inserts for one post from the largest account that's pushed.",
            "inserts"),
        new(
            CheapestThreshold, "Cheapest threshold",
            "The follower count above which fan-out on read is less work than fan-out on write.", "followers"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many operations a second does it take?", Operations, []),
        new(
            "At what follower count does it become cheaper to look accounts up?", CheapestThreshold,
            ["1000", "10000", "100000", "1000000", "10000000", FeedFanOutModel.PushEverything]),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new FeedFanOutModel(settings);
        var run = new RunBuilder(this, settings, seed);
        model.AddFacts(run);
        return run.Build(FeedFanOutTrace.Build(model));
    }
}
