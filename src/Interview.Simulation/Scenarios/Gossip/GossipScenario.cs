using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using GossipRound = Interview.Simulation.Formulas.Detection.GossipRound;
using Rumor = Interview.Simulation.Formulas.Detection.Gossip;

namespace Interview.Simulation.Scenarios.Gossip;

/// <summary>A scenario that shows how many rounds random gossip takes to reach every node.</summary>
internal sealed class GossipScenario : IScenario
{
    internal const string Nodes = "nodes";
    internal const string Fanout = "fanout";
    internal const string Loss = "loss";
    internal const string Exchange = "exchange";
    internal const string Deadline = "deadline";
    internal const string Down = "down";

    internal const string Push = "push";
    internal const string PushPull = "push-pull";

    internal const string ExpectedRounds = "expected-rounds";
    internal const string ChanceInTime = "chance-in-time";
    internal const string AlmostSure = "almost-sure-rounds";
    internal const string Contacts = "contacts";

    internal const string InTime = "everybody-in-time";
    internal const string LoadConstant = "load-constant";

    /// <summary>The probability at which a rumor counts as having reached every node.</summary>
    internal const double TargetProbability = 0.99;

    private const int MaxNodes = 128;
    private const int MinTrials = 50;
    private const int MaxTrials = 1000;
    private const int MaxSampledContacts = 150_000;
    private const int MaxResamples = 200;
    private const int RunsForMedian = 9;

    private static readonly LastValueCache<Rumor, Formulas.Detection.GossipRounds> Distributions = new();

    /// <inheritdoc/>
    public string Id => "gossip";

    /// <inheritdoc/>
    public int Version => 3;

    /// <inheritdoc/>
    public string Title => "One node has news. How long until all of them know?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Nodes, "Nodes", "How many nodes there are; one of them knows the rumor.", "nodes", 2, MaxNodes, 16),
        new WholeNumber(
            Fanout, "Fan-out", "How many peers a node contacts per round, up to the number of other nodes.",
            "nodes", 1, 5, 1),
        new WholeNumber(Loss, "Loss", "The chance that a contact is lost.", "%", 0, 50, 0),
        new OneOf(
            Exchange, "Exchange", "Whether only informed nodes push the news, or uninformed nodes also pull it.",
            [Push, PushPull]),
        new WholeNumber(Deadline, "Rounds allowed", "How soon all nodes should know.", "rounds", 1, 60, 8),
        new OneOf(
            Down, "Crashed nodes",
            "The nodes that crash before the first round, such as 4.7. Node 1 has the news, and stays up. The others "
            + "still pick crashed nodes, and the results count only the live ones.",
            [CrashedNodes.None, "4.7.10.14"])
        {
            IsValidCustomValue = text => CrashedNodes.IsValid(text, MaxNodes),
        },
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(InTime, "The news reaches every node within the round limit in at least 99% of runs."),
        new(LoadConstant, "A node's contacts per round never exceed the fan-out, regardless of cluster size."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Push and pull",
            "Push is fast early on, but only reaches the last few nodes by chance. By then, a pull almost always "
            + "finds an informed node. Nodes keep asking even when there's no news.",
            "exchange=push-pull"),
        new(
            "Contact more peers per round",
            "The number of informed nodes grows by a larger factor. Messages multiply with the fan-out, and most go "
            + "to nodes that already know.",
            "fanout=3"),
        new(
            "Allow logarithmic time",
            "It takes neither one round nor n. The informed nodes double at first, and reaching the last few takes "
            + "about as long again, so doubling the cluster adds about two rounds. You have to allow for that delay.",
            "deadline=12"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(ExpectedRounds, "Expected rounds", "The mean number of rounds until all nodes know.", "rounds"),
        new(ChanceInTime, "Chance of finishing in time", "The chance that all nodes know after the rounds allowed.",
            string.Empty),
        new(AlmostSure, "Rounds for 99%", "How many rounds it takes to reach all nodes 99% of the time.",
            "rounds"),
        new(Contacts, "Contacts per round", "How many peers a node contacts per round, at most.", "contacts"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many rounds does it take, on average, until all nodes know?", ExpectedRounds, []),
        new("After how many rounds do all nodes know in at least 99% of runs?", AlmostSure, []),
        new("How many peers does one node contact per round, at most?", Contacts, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var deadline = settings.Whole(Deadline);
        var rumor = CreateRumor(settings);
        var nodes = rumor.Nodes;
        var contacts = rumor.Targets;

        // The odds depend only on how many nodes are down.
        var equivalent = rumor with { Down = [.. Enumerable.Range(1, rumor.Down.Count)] };
        var rounds = Distributions.GetOrCreate(equivalent, () => equivalent.Rounds);
        var mean = rounds.Mean;
        var chance = rounds.ChanceWithin(deadline);
        var roundsNeeded = rounds.RoundsFor(TargetProbability);
        var isInTime = roundsNeeded <= deadline;
        var (estimateRandom, runRandom) = Streams(seed);
        var steps = mean.Steps[..1];
        var chanceStep = new FormulaStep(
            $"P applied {ProseNumber.Count(deadline, "time")}, starting from one informed node.",
            Figure.Format(chance));
        var roundsStep = new FormulaStep("P applied until the chance is 99%.", ProseNumber.Count(roundsNeeded, "time"));
        var spread = Spread(rumor, deadline, isInTime, runRandom);
        return new RunBuilder(this, settings, seed)
            .Result(spread)
            .Fact(ExpectedRounds, new DecimalValue(mean.Value, 3), mean.Steps)
            .Fact(
                ChanceInTime, new DecimalValue(chance, 4), [.. steps, chanceStep],
                Sample(rumor, deadline, estimateRandom))
            .Fact(AlmostSure, Number.ToFactValue(roundsNeeded), [.. steps, roundsStep])
            .Fact(Contacts, Number.ToFactValue(contacts), new FormulaStep(
                "The fan-out, up to the number of other nodes.",
                $"min({settings.Whole(Fanout)}, {nodes} - 1) = {contacts}"))
            .Verdict(
                InTime, isInTime,
                $"After {ProseNumber.Count(deadline, "round")}, all nodes know with probability "
                + $"{FormatChance(chance)}; 99% takes {ProseNumber.Count(roundsNeeded, "round")}, and the mean is "
                + $"{Figure.Format(mean.Value, 2)}.")
            .Verdict(
                LoadConstant, holds: true,
                $"Each of the {nodes} nodes contacts at most {contacts} per round; that number does not grow with the "
                + "group.")
            .Build(GossipTrace.Build(rumor, [.. spread.Select(round => round.Learned)], deadline, isInTime));
    }

    /// <summary>Formats a probability as a percentage, never rounding up to 100%.</summary>
    private static string FormatChance(double chance) =>
        chance is > 0.9999 and < 1 ? "over 99.99%" : ProseNumber.Percent(chance, 2);

    internal static Rumor CreateRumor(Settings settings)
    {
        var nodes = settings.Whole(Nodes);
        return new Rumor(
            nodes, Math.Min(settings.Whole(Fanout), nodes - 1), settings.Whole(Loss) / 100.0,
            settings.Text(Exchange) == PushPull)
        {
            Down = CrashedNodes.Parse(settings.Text(Down), nodes),
        };
    }

    /// <summary>Creates separate random streams for the estimate and the example run.</summary>
    internal static (Xoshiro256 Estimate, Xoshiro256 Run) Streams(ulong seed)
    {
        var run = new Xoshiro256(seed);
        var estimate = run.Split();
        return (estimate, run);
    }

    private static Estimate Sample(Rumor rumor, int deadline, Xoshiro256 random)
    {
        // Larger groups need more random draws per trial, so cap the total at a few milliseconds' work.
        const int MaxRoundsCounted = 20;
        var contactsPerTrial = rumor.Nodes * rumor.Targets * Math.Min(deadline, MaxRoundsCounted);
        var trials = Math.Clamp(MaxSampledContacts / contactsPerTrial, MinTrials, MaxTrials);
        return new(() => Draw.Share(trials, () => rumor.SpreadsWithin(deadline, random)));
    }

    /// <summary>Samples a run, preferring one that misses the deadline if the invariant is violated.</summary>
    /// <remarks>With crashed nodes, it's the median of a few runs, so that bad luck isn't blamed on them.</remarks>
    internal static ImmutableArray<GossipRound> Spread(Rumor rumor, int deadline, bool holds, Xoshiro256 random)
    {
        if (rumor.Down.Count > 0)
        {
            return Enumerable.Range(0, RunsForMedian).Select(_ => DrawRun())
                .OrderBy(run => run.Length).ThenByDescending(CountInformed).ElementAt(RunsForMedian / 2);
        }

        var spread = DrawRun();
        for (var tries = 0; tries < MaxResamples && !holds && CountInformed(spread) == rumor.Nodes; tries++)
        {
            spread = DrawRun();
        }

        return spread;

        ImmutableArray<GossipRound> DrawRun() => rumor.Simulate(random, deadline, listsWasted: true);
    }

    private static int CountInformed(ImmutableArray<GossipRound> spread) =>
        1 + spread.Sum(round => round.Learned.Length);
}
