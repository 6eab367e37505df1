using System.Collections.Immutable;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Paxos;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.Paxos;

/// <summary>
/// A scenario that shows which value a second Paxos proposer must adopt, and what happens if it doesn't.
/// </summary>
internal sealed class PaxosScenario : IPlayableScenario
{
    internal const string Acceptors = "acceptors";
    internal const string AcceptedBy = "accepted";
    internal const string Answering = "majority";
    internal const string Adopts = "adopt";
    internal const string Duel = "duel";
    internal const string BackOff = "back-off";
    internal const string OneValue = "one-value";
    internal const string FirstMajority = "first";

    private const string Decides = "decides";

    /// <inheritdoc/>
    public string Id => "paxos";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Can Paxos choose two values?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Acceptors, "Acceptors", "How many acceptors there are, named A to E.", "acceptors", 3, 5, 3),
        new WholeNumber(
            AcceptedBy, "X accepted by",
            "How many acceptors, starting with A, accepted X in round 1; the other round 1 requests are in flight.",
            "acceptors", 0, 5, 1, Acceptors),
        new OneOf(
            Answering, "Promises from",
            "The acceptors that then promised round 2 to proposer 2. Letters past the last acceptor are ignored. "
            + $"The value \"{FirstMajority}\" stands for as many as make a majority, starting with A.",
            ["ab", "ac", "bc", "abc", "abd", "abe", "acd", "ace", "ade", "bcd", "bce", "bde", "cde", FirstMajority]),
        new Switch(
            Adopts, "Adopt reported values",
            "A proposer adopts the value from the highest round among its promises, instead of its own.", false),
        new Switch(Duel, "Duel", "A rejected proposer starts a higher round.", false),
        new Switch(BackOff, "Backoff", "It first waits for a random time.", false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(OneValue, "Only one value is ever chosen."),
        new(Decides, "Two proposers don't block each other forever."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Adopt the highest-round value in the promises",
            "A value that is chosen, or still can be, is reported by an acceptor in every majority, since two "
            + "majorities overlap. A proposer may end up proposing another's value instead of its own.",
            "adopt=on"),
        new(
            "Back off for a random time",
            "Eventually, a rejected proposer waits long enough for the other to finish both phases. The wait delays "
            + "the decision. A decision becomes more and more likely, but there's no deadline: without randomness or "
            + "timing assumptions, no algorithm is guaranteed to decide in an asynchronous network where a process "
            + "may crash (FLP, 1985).",
            "back-off=on",
            "accepted=1&adopt=on&duel=on"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts => PaxosFacts.Definitions;

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new(
            "Some acceptors accepted X in round 1; others have promised round 2 to proposer 2. Which value may it "
            + "propose?",
            PaxosFacts.MayPropose.Name,
            [PaxosFacts.OnlyX, PaxosFacts.Any, PaxosFacts.Nothing]),
        new("How many of the possible majorities force proposer 2 to propose X?", PaxosFacts.MustAdopt.Name, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new PaxosModel(settings);
        var run = new RunBuilder(this, settings, seed)
            .Verdict(OneValue, !model.TwoCanBeChosen, ReasonForOne(model))
            .Verdict(Decides, !model.DuelIsEndless, ReasonForDecision(model));
        PaxosFacts.AddTo(run, model);
        return run.Build(PaxosTrace.Build(model));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings)
    {
        var model = new PaxosModel(settings);
        var node = model.Node();
        var system = PaxosModel.System(node);
        return new Model<ClusterState<SynodProcess, SynodMessage>, ClusterAction>(
            system, system, PaxosModel.OneValue(node));
    }

    private static string ReasonForOne(PaxosModel model) => model switch
    {
        { IsMajority: false } =>
            $"{model.Answers} {(model.Answers == 1 ? "acceptor isn't" : "acceptors aren't")} a majority of "
            + $"{model.Acceptors}: proposer 2 proposes nothing.",
        { Adopts: true, AnswersWithX: > 0 } =>
            $"{model.PromisesWithX}, so proposer 2 proposes X too.",
        { TwoCanBeChosen: true, XCanWinRoundOne: false } =>
            "Proposer 2 gets Y chosen, proposer 1 tries again in a higher round, ignores Y and gets X chosen.",
        { TwoCanBeChosen: true } =>
            $"Proposer 2 ignores X and gets Y chosen by {model.Answers} acceptors, and X can be accepted in round 1 by "
            + $"{model.MaxWithX} of {model.Acceptors}, a majority too.",
        { AnswersWithX: > 0 } =>
            $"Proposer 2 breaks the rule when it ignores X, but gets lucky: at most {model.MaxWithX} of "
            + $"{model.Acceptors} acceptors can accept X in round 1, fewer than the {model.Majority} needed for a "
            + "majority.",
        _ => $"At most {model.MaxWithX} of {model.Acceptors} acceptors can accept X in round 1, fewer than the "
            + $"{model.Majority} needed for a majority: proposer 2 may propose any value.",
    };

    private static string ReasonForDecision(PaxosModel model) => model switch
    {
        { Duel: false } => "A proposer that's rejected gives up, so there is no duel.",
        { DuelIsEndless: true } =>
            "Each Prepare makes the acceptors reject the other's Accept, and neither proposer ever waits.",
        { BackOff: true } =>
            "After a rejection, a proposer waits for a random time, in which the other one can finish.",
        { IsChosen: true } =>
            $"{model.AcceptedBy} of {model.Acceptors} acceptors have accepted X, so it is chosen already; a duel can "
            + "only delay when the proposers learn it.",
        _ => $"Proposer 2 has {model.Answers} of the {model.Majority} promises that it needs and goes no further, so "
            + "proposer 1 is not outbid again.",
    };
}
