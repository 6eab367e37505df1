using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.MonotonicReads;

/// <summary>A scenario in which a counter seems to go backward when read from replicas with different lags.</summary>
internal sealed class MonotonicReadsScenario : IPlayableScenario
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
        new WholeNumber(LagOfA, "Replica A's lag", "How far behind A's count is.", "seconds", 0, 10, 0),
        new WholeNumber(LagOfB, "Replica B's lag", "How far behind B's count is.", "seconds", 0, 10, 5),
        new WholeNumber(Every, "Time between reads", "How long until the client's next read.", "seconds", 1, 10, 1),
        new OneOf(
            Routing,
            "Routing",
            "How reads are routed: alternating between A and B; at random; always to A; to A until it fails after "
            + "the sixth read, then to B; or alternating with a position token, so a replica that's behind forwards "
            + "the read.",
            [Alternate, Random, Sticky, StickyFailover, MaxPosition]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(NeverBack, "No read shows less than an earlier read by the same client.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Send a client to the same replica",
            "A single replica never goes backward. That holds only until the replica fails or the routing changes, "
            + "and you balance load per client instead of per read.",
            $"{Routing}={Sticky}"),
        new(
            "Carry the highest position seen",
            "A replica that is behind what the client has seen waits or forwards the read, so it works across "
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
            "The count grows by 1 a second, and the client makes ten reads. How many of them show less than the "
            + "previous read? (With random routing, give the average.)",
            MonotonicReadsFacts.Drops.Name,
            []),
        new("Can the client see the count go backward?", MonotonicReadsFacts.CanGoBack.Name, ["yes", "no"]),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new MonotonicReadsModel(settings, seed);
        var run = new RunBuilder(this, settings, seed);
        MonotonicReadsFacts.AddFacts(run, model, seed);
        return run
            .Verdict(NeverBack, model.Verdict.Breaches.IsEmpty, Explain(model))
            .Build(MonotonicReadsTrace.Build(model));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new CountReadSystem(new MonotonicReadsModel(settings, seed: 1)).ToModel();

    private static string Explain(MonotonicReadsModel model)
    {
        var breaches = model.Verdict.Breaches;
        if (breaches.IsEmpty)
        {
            return $"The reads show {model.Values}: never less than before.";
        }

        var first = breaches[0];
        var verb = breaches.Length == 1 ? "is" : "are";
        return $"Read {first.Later + 1} shows {model.Shown[first.Later].Value} after read {first.Earlier + 1} "
            + $"showed {model.Shown[first.Earlier].Value}; in all, {breaches.Length} of "
            + $"{MonotonicReadsModel.Reads} reads {verb} behind an earlier one.";
    }
}
