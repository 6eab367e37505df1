using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.MonotonicReads;

/// <summary>A client reads a growing count from two replicas, one of which lags more than the other.</summary>
public sealed class MonotonicReadsScenario : IPlayableScenario
{
    internal const string LagOfA = "lag-a";
    internal const string LagOfB = "lag-b";
    internal const string Every = "every";
    internal const string Routing = "routing";

    internal const string Alternate = "alternate";
    internal const string Random = "random";
    internal const string Sticky = "sticky";
    internal const string StickyFailover = "sticky-failover";
    internal const string MaxPosition = "max-position";

    internal const string NeverBack = "never-back";

    /// <inheritdoc/>
    public string Id => "monotonic-reads";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Why does the view count drop when you refresh?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(LagOfA, "Lag of replica A", "How old the count is that A shows.", "seconds", 0, 10, 0),
        new WholeNumber(LagOfB, "Lag of replica B", "How old the count is that B shows.", "seconds", 0, 10, 5),
        new WholeNumber(Every, "Time between reads", "How long until the client's next read.", "seconds", 1, 10, 1),
        new OneOf(
            Routing,
            "Routing",
            "Which replica a read goes to: A and B in turn; either, at random; always A; A until it fails after the "
            + "sixth read, then B; in turn with the highest position seen, so that a replica behind it passes the read "
            + "on.",
            [Alternate, Random, Sticky, StickyFailover, MaxPosition]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(NeverBack, "No read shows less than an earlier read of the same client.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Send a client to the same replica",
            "One replica never goes back. That holds only until the replica fails or the routing changes, and you "
            + "balance load per client instead of per read.",
            $"{Routing}={Sticky}"),
        new(
            "Carry the highest position seen",
            "A replica that is behind what the client has seen waits or passes the read on, so it works across "
            + "failovers too. Each request carries a token, and some reads take a second hop.",
            $"{Routing}={MaxPosition}",
            $"{Routing}={StickyFailover}"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => MonotonicReadsFacts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new(
            "The count grows by 1 a second, and the client makes ten reads. How many of them show less than the read "
            + "just before? (At random: how many on average?)",
            MonotonicReadsFacts.Drops.Name,
            []),
        new("Can the client see the count go back?", MonotonicReadsFacts.CanGoBack.Name, ["yes", "no"]),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new MonotonicReadsModel(settings, seed);
        var run = new RunBuilder(this, settings, seed);
        MonotonicReadsFacts.State(run, model, seed);
        var breaches = model.Verdict.Breaches;
        return run
            .Verdict(
                NeverBack,
                breaches.IsEmpty,
                breaches is [var first, ..]
                    ? $"Read {first.Later + 1} shows {model.Shown[first.Later].Value} after read {first.Earlier + 1} "
                        + $"showed {model.Shown[first.Earlier].Value}; in all, {breaches.Length} of "
                        + $"{MonotonicReadsModel.Reads} reads {(breaches.Length == 1 ? "is" : "are")} behind an "
                        + "earlier one."
                    : $"The reads show {model.Values}: never less than before.")
            .Build(MonotonicReadsTrace.Of(model));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new CountReadSystem(new MonotonicReadsModel(settings, seed: 1)).ToModel();
}
