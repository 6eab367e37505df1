using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.Pbs;

/// <summary>
/// A scenario on probabilistically bounded staleness: how often a read is fresh when quorums don't have to overlap.
/// </summary>
internal sealed class PbsScenario : IScenario
{
    internal const string Replicas = "n";
    internal const string WriteQuorum = "w";
    internal const string ReadQuorum = "r";
    internal const string Versions = "k";
    internal const string Spreads = "spreads";
    internal const string Delay = "delay";
    internal const string ReadDelay = "read-delay";
    internal const string Trials = "trials";
    internal const string Target = "target";

    /// <inheritdoc/>
    public string Id => "pbs";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "How stale is an eventually consistent read?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Replicas, "N, replicas", "How many replicas hold the value.", "replicas", 1, 7, 3),
        new WholeNumber(
            WriteQuorum,
            "W, write quorum",
            "How many replicas have stored a write when it is acknowledged.",
            "replicas",
            1, 7, 1, Replicas),
        new WholeNumber(
            ReadQuorum,
            "R, read quorum",
            "How many replicas respond to a read. The latest version wins.",
            "replicas",
            1,
            7,
            1,
            Replicas),
        new WholeNumber(
            Versions, "k, versions", "How many of the latest versions count as fresh enough.", "versions", 1, 10, 1),
        new Switch(
            Spreads, "Writes propagate", "After it's acknowledged, a write propagates to the other replicas.", false),
        new WholeNumber(
            Delay,
            "Mean delay",
            "If writes propagate, the mean time for one to reach each of the other replicas.",
            "ms",
            0,
            1000,
            100),
        new WholeNumber(
            ReadDelay, "Read delay", "If writes propagate, the time between the acknowledgment and the read.",
            "ms", 0, 10_000, 0),
        new WholeNumber(
            Trials, "Trials", "How many reads are sampled for the estimate.", "reads", 1000, 100_000, 10_000),
        new DecimalNumber(
            Target,
            "Target",
            "The share of reads that should return one of the k newest versions.",
            "%",
            50,
            100,
            99.9m),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("reads-newest", "The target share of reads returns one of the k newest versions."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Raise W or R until W + R > N",
            "Every read then overlaps the latest write, so it can't be stale. Each operation waits for more "
            + "replicas, and tolerates fewer crashes.",
            "w=2&r=2"),
        new(
            "Wait before the read",
            "Writes keep propagating, so a later read misses less often; the chance never reaches 0 if delays are "
            + "unbounded. You wait, and all you get is better odds.",
            "read-delay=1000",
            "spreads=on"),
        new(
            "Accept staleness and monitor it",
            "Where an old value does little harm, measure how often reads are stale and how stale they are, and alert "
            + "when it grows. You accept that any read may be stale."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("fresh", "Chance of the newest version", "The chance that a read returns the newest version.", ""),
        new(
            "within-k", "Chance of the k newest",
            "The chance that a read returns one of the k newest versions. If writes propagate, this is a lower bound: "
            + "the model gives older versions no more time than the newest.",
            ""),
        new(
            "reached",
            "Propagated by then",
            "The chance that one of the other replicas has the version by the time of the read.",
            ""),
        new(
            "overlap",
            "Overlap",
            "The minimum number of replicas that a read quorum shares with a write quorum.",
            "replicas"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What is the chance that a read returns the newest version?", "fresh", []),
        new("What is the chance that a read returns one of the k newest versions?", "within-k", []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = PbsModel.Of(settings);
        var random = new Xoshiro256(seed);
        var fresh = model.GetFreshChance(versions: 1);
        var within = model.GetFreshChance(model.Versions);
        var trials = settings.Whole(Trials);
        return new RunBuilder(this, settings, seed)
            .Fact("fresh", fresh.Value, fresh.Steps, model.Sample(versions: 1, trials, random.Split()))
            .Fact("within-k", within.Value, within.Steps, model.Sample(model.Versions, trials, random.Split()))
            .Fact("reached", new DecimalValue(model.Reached, 6), ReachedStep(model, settings))
            .Fact("overlap", new WholeValue(model.System.Overlap.Value), model.System.Overlap.Steps)
            .Verdict("reads-newest", model.MeetsTarget, Explain(model))
            .Build(PbsTrace.Build(model, random.Split()));
    }

    private static FormulaStep ReachedStep(PbsModel model, Settings settings)
    {
        if (model.Spreading is null)
        {
            return new("Writes don't propagate.", "0");
        }

        var formula = settings.Whole(Delay) == 0
            ? "1, immediately"
            : $"1 - exp(-{model.ReadMs} / {settings.Text(Delay)}) = {Figure.Format(model.Reached, 6)}";
        return new("The delay is exponential.", formula);
    }

    private static string Explain(PbsModel model)
    {
        var n = model.System.Replicas;
        var w = model.System.WriteQuorum;
        var r = model.System.ReadQuorum;
        if (model.System.Overlap.Value > 0)
        {
            return $"W + R = {w + r}, more than N = {n}: every read sees the latest write.";
        }

        if (!model.CanMiss)
        {
            return "By the time of the read every replica has the newest write.";
        }

        var share = model.FormatChance(model.ChanceAt(model.ReadMs, model.Versions));
        var wanted = model.Versions == 1 ? "the newest version" : $"one of the {model.Versions} newest versions";
        var conjunction = model.MeetsTarget ? "and" : "but";
        var target = ProseNumber.Percent(model.Target, 6);
        return $"{share} of the reads return {wanted}, {conjunction} the target is {target}.";
    }
}
