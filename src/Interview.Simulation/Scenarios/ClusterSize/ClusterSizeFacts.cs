using System.Collections.Immutable;
using Interview.Simulation.Formulas.Availability;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.ClusterSize;

/// <summary>The facts of the scenario <c>cluster-size</c>.</summary>
internal static class ClusterSizeFacts
{
    public static readonly FactDefinition Majority = new(
        "majority", "Majority", "The smallest number of voters that is more than half.", "nodes");

    public static readonly FactDefinition Tolerance = new(
        "tolerance", "Crashes tolerated", "How many voters can be down while a majority is still up.", "nodes");

    public static readonly FactDefinition Available = new(
        "availability", "Availability", "The share of time that a majority is up.", string.Empty);

    public static readonly FactDefinition AvailableBelow = new(
        "availability-below", "With one fewer voter", "The availability with one fewer voter.", string.Empty);

    public static readonly FactDefinition LastVoterHelps = new(
        "last-voter-helps", "The last voter helps", "Whether the last voter raises the availability.", string.Empty);

    public static readonly FactDefinition MajorityUp = new(
        "majority-up", "Majority up", "Whether a majority is up in the run shown.", string.Empty);

    public static readonly FactDefinition Liars = new(
        "byzantine-tolerance",
        "Byzantine faults tolerated",
        "How many lying voters a Byzantine fault-tolerant protocol survives.",
        "nodes");

    public static readonly FactDefinition ByzantineQuorum = new(
        "byzantine-quorum", "Byzantine quorum", "How many voters must agree in such a protocol.", "nodes");

    public static readonly FactDefinition ByzantineNodes = new(
        "byzantine-nodes",
        "Voters for Byzantine tolerance",
        "How many voters it would take to tolerate the same number of faults if they were Byzantine.",
        "nodes");

    public static readonly FactDefinition Leaders = new(
        "leaders", "Leaders", "How many groups of nodes accept writes in the run shown.", "leaders");

    public static readonly FactDefinition Copies = new(
        "copies", "Copies of a write", "How many nodes a write reaches in the run shown.", "nodes");

    public static readonly ImmutableArray<FactDefinition> Definitions =
    [
        Majority, Tolerance, Available, AvailableBelow, LastVoterHelps, MajorityUp, Liars, ByzantineQuorum,
        ByzantineNodes, Leaders, Copies,
    ];

    private const int Digits = 10;
    private const int Trials = 20_000;

    public static void AddFacts(ClusterSizeModel model, ulong seed, RunBuilder run)
    {
        var group = model.Group;
        var available = group.Availability(model.NodeAvailability);
        var below = model.AvailabilityBelow;
        var byzantine = new ByzantineGroup(model.Voters);
        var faults = group.CrashesTolerated.Value;
        run
            .Fact(Majority.Name, new WholeValue(group.Majority.Value), group.Majority.Steps)
            .Fact(Tolerance.Name, new WholeValue(group.CrashesTolerated.Value), group.CrashesTolerated.Steps)
            .Fact(
                Available.Name,
                new DecimalValue(available.Value, Digits),
                available.Steps,
                group.SampleAvailability(model.NodeAvailability, Trials, new Xoshiro256(seed)))
            .Fact(AvailableBelow.Name, new DecimalValue(below.Value, Digits), below.Steps)
            .Fact(LastVoterHelps.Name, new YesNoValue(model.LastVoterHelps), Step(model.WhyHelps, "N against N - 1"))
            .Fact(Liars.Name, new WholeValue(byzantine.LiarsTolerated.Value), byzantine.LiarsTolerated.Steps)
            .Fact(ByzantineQuorum.Name, new WholeValue(byzantine.Quorum.Value), byzantine.Quorum.Steps)
            .Fact(
                ByzantineNodes.Name,
                new WholeValue(ByzantineGroup.Tolerating(faults).Nodes),
                Step("A Byzantine node can tell two groups different things. A crashed node can't.",
                    $"3f + 1 = 3 * {faults} + 1 = {(3 * faults) + 1}"));
    }

    /// <summary>Adds the facts and verdicts of a run in which single nodes are down.</summary>
    public static void AddOutcome(ClusterSizeModel model, RunBuilder run)
    {
        var comparison = $"{model.VotersUp} {(model.MajorityUp ? ">=" : "<")} {model.Group.Majority.Value}";
        run.Fact(MajorityUp.Name, new YesNoValue(model.MajorityUp), Step(model.WhyUp, comparison))
            .Fact(Leaders.Name, new WholeValue(model.MajorityUp ? 1 : 0))
            .Fact(Copies.Name, new WholeValue(model.Nodes - model.Down))
            .Verdict("majority-up", model.MajorityUp, model.WhyUp)
            .Verdict("one-leader", holds: true, "The nodes that are up can all reach each other.");
    }

    /// <summary>Adds the facts and verdicts of a run in which a site or a link fails.</summary>
    public static void AddOutcome(SiteOutage outage, RunBuilder run)
    {
        var comparison = $"{outage.MostVotes} {(outage.HasMajority ? ">=" : "<")} {outage.Majority}";
        run.Fact(MajorityUp.Name, new YesNoValue(outage.HasMajority), Step(outage.WhyMajority, comparison))
            .Fact(Leaders.Name, new WholeValue(outage.Leaders))
            .Fact(Copies.Name, new WholeValue(outage.Groups.Max(group => group.Nodes.Length)))
            .Verdict("majority-up", outage.HasMajority, outage.WhyMajority)
            .Verdict("one-leader", outage.Leaders <= 1, outage.WhyLeaders);
    }

    private static ImmutableArray<FormulaStep> Step(string text, string formula) => [new(text, formula)];
}
