using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.ClusterSize;

/// <summary>A scenario that shows how the number of nodes affects a majority-based cluster's availability.</summary>
internal sealed class ClusterSizeScenario : IPlayableScenario
{
    internal const string Nodes = "n";
    internal const string Availability = "p";
    internal const string Down = "down";
    internal const string LastNode = "last";
    internal const string Voter = "voter";
    internal const string NonVoter = "non-voter";
    internal const string Outage = "outage";
    internal const string SiteA = "a";
    internal const string SiteB = "b";
    internal const string RuleOfB = "b-rule";

    /// <inheritdoc/>
    public string Id => "cluster-size";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "Is a fourth node worth it?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Nodes, "N, nodes", "How many nodes the cluster has.", "nodes", 1, 9, 4),
        new DecimalNumber(
            Availability, "Node availability", "How often one node is up; nodes fail independently.", "%",
            90m, 99.9m, 99m),
        new WholeNumber(
            Down, "Nodes down", "How many nodes are down in the run shown; voters go down first.", "nodes", 0, 9, 2,
            Nodes),
        new OneOf(
            LastNode, "The last node", "Whether the last node votes or only holds a copy.", [Voter, NonVoter]),
        new OneOf(
            Outage,
            "What fails",
            "Single nodes, all of site A or B, or the link between those two. With sites, every node votes.",
            ["nodes", SiteOutage.LosesA, SiteOutage.LosesB, SiteOutage.LosesLink]),
        new WholeNumber(SiteA, "Site A", "How many nodes are in site A.", "nodes", 1, 9, 2, Nodes),
        new WholeNumber(
            SiteB, "Site B", "How many of the others are in site B. The rest are in site C.", "nodes", 0, 9, 2, Nodes),
        new OneOf(
            RuleOfB,
            "Rule for site B",
            "Whether B's nodes have one vote each, have two, or elect a leader whenever A is silent.",
            ["one-vote", SiteOutage.TwoVotes, SiteOutage.TakesOver]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("majority-up", "More than half of the voters are up, so the cluster works."),
        new("last-voter-helps", "The last voter increases the cluster's availability."),
        new("one-leader", "At most one group of nodes accepts writes."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Use an odd number of voters",
            "Adding a voter to an even-sized cluster keeps the majority the same size and tolerates one more crash. "
            + "That's one more node to run, and one more copy for the leader to send.",
            "n=5"),
        new(
            "Make the extra node a non-voting replica",
            "An even-sized cluster needs a larger majority and survives no more crashes than the odd size below it. "
            + "Without a vote, the extra node still serves as a spare and for reads, and can be promoted when a voter "
            + "is lost. Until then, it doesn't count toward a majority.",
            "last=non-voter",
            "n=4&down=1"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => ClusterSizeFacts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new(
            "Does the last voter make it more likely that a majority is up, compared with one fewer voter?",
            ClusterSizeFacts.LastVoterHelps.Name,
            ["yes", "no"]),
        new("How many crashes does the cluster survive?", ClusterSizeFacts.Tolerance.Name, []),
        new(
            "Is a majority of the voters up while the given number of nodes is down?",
            ClusterSizeFacts.MajorityUp.Name,
            ["yes", "no"]),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => SiteOutage.Of(settings) is { } outage
        ? new SiteOutageSystem(outage).ToModel()
        : new MajoritySystem(ClusterSizeModel.Of(settings)).ToModel();

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = ClusterSizeModel.Of(settings);
        var run = new RunBuilder(this, settings, seed);
        ClusterSizeFacts.AddFacts(model, seed, run);
        run.Verdict("last-voter-helps", model.LastVoterHelps, model.WhyHelps);
        if (SiteOutage.Of(settings) is { } outage)
        {
            ClusterSizeFacts.AddOutcome(outage, run);
            return run.Build(new SiteOutageSystem(outage).BuildTrace(model));
        }

        ClusterSizeFacts.AddOutcome(model, run);
        return run.Build(ClusterSizeTrace.Build(model));
    }
}
