using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.LwwSkew;

/// <summary>
/// A scenario that shows which write survives last write wins when the first writer's clock is skewed.
/// </summary>
internal sealed class LwwSkewScenario : IPlayableScenario, IHasDisplayNames
{
    internal const string Skew = "skew";
    internal const string Delay = "delay";
    internal const string Stamp = "stamp";
    internal const string Heard = "heard";
    internal const string Tie = "tie";
    internal const string Tries = "tries";

    internal const string WallClock = "wall-clock";
    internal const string Hybrid = "hybrid";
    internal const string OneOwner = "one-owner";
    internal const string HigherId = "higher-id";

    /// <inheritdoc/>
    public string Id => "lww-skew";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "Two servers, two clocks. Whose write wins?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new DecimalNumber(
            Skew, "A's clock skew", "How far A's clock is ahead. Negative means behind. B's clock is accurate.",
            "seconds", -600, 600, 5),
        new DecimalNumber(
            Delay, "B writes after", "How long after A's write, in real time, B writes the same key.", "seconds",
            0, 1200, 3),
        new OneOf(
            Stamp, "Write timestamp",
            "The wall clock, a hybrid logical clock, or a version number from the key's single owner.",
            [WallClock, Hybrid, OneOwner]),
        new Switch(Heard, "B has heard from A", "A message from A reaches B after A's write and before B's.", false),
        new OneOf(
            Tie,
            "Tiebreaker",
            "Whether the higher or the lower node ID wins when timestamps are equal. B's ID is higher.",
            [HigherId, "lower-id"]),
        new WholeNumber(
            Tries,
            "B's tries",
            "If B's write is lost, B repeats it after the same gap, up to this many writes. When you take control, "
            + "the run ends after the first.",
            "writes", 1, 5, 1),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("later-survives", "The later of two writes to a key survives the merge."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Use a hybrid clock, and let B hear from A first",
            "A node that has seen a timestamp always issues a higher one, so B's write is ordered after everything "
            + "B has seen. It adds no latency, but it doesn't help if B has heard nothing: then the clocks decide "
            + "again.",
            "stamp=hybrid&heard=on"),
        new(
            "Have the key's owner assign version numbers",
            "A single counter numbers the writes in order. Every write has to go through the owner, and waits while "
            + "the owner is unreachable.",
            "stamp=one-owner"),
        new(
            "Accept the loss and document it",
            "For a cache or a last-seen time, a lost write may not matter. Where it does, keep both versions as "
            + "siblings and let the application merge them."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("survivor", "Survivor", "Whose write is left after the first merge.", string.Empty),
        new("later-kept", "The later write is kept", "Whether B's write, the later one, survives.", string.Empty),
        new(
            "loss-window", "Loss window", "How long after A's write a later write by B still loses.",
            "seconds"),
        new("stamp-a", "A's timestamp", "The timestamp on A's write.", string.Empty),
        new("stamp-b", "B's timestamp", "The timestamp on B's write.", string.Empty),
        new("lost-writes", "Lost writes", "How many of B's tries are lost.", "writes"),
        new("kept-at", "B's write is kept at", "How long after A's write B makes the try that survives.", "seconds"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("A writes first and B writes later. Whose write survives the merge?", "survivor", ["A", "B"]),
        new("For how long after A's write is a write by B lost?", "loss-window", []),
    ];

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
        [("value", "writer")];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new LwwSkewModel(settings);
        var larger = new FormulaStep("The write with the higher timestamp survives", Comparison(model));
        return new RunBuilder(this, settings, seed)
            .Fact("survivor", new WordValue(model.Survivor), larger)
            .Fact("later-kept", new YesNoValue(model.LaterSurvives), larger)
            .Fact("loss-window", new DecimalValue((double)model.LossWindow, model.LossWindow.Scale), WindowStep(model))
            .Fact("stamp-a", new WordValue(model.StampA), SourceStep(model, "A", model.StampA))
            .Fact("stamp-b", new WordValue(model.StampB), SourceStep(model, "B", model.StampB))
            .Fact("lost-writes", new WholeValue(model.Tries.Count(attempt => !attempt.Survives)))
            .Fact("kept-at", GetKeptAt(model), new FormulaStep("The first try that outranks A's write", model.StampA))
            .Verdict("later-survives", model.LaterSurvives, Explain(model))
            .Build(LwwSkewTrace.Build(model));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new LwwSystem(new LwwSkewModel(settings)).ToModel();

    private static FactValue GetKeptAt(LwwSkewModel model)
    {
        var lastTry = model.Tries[^1];
        return lastTry.Survives ? new DecimalValue((double)lastTry.At, lastTry.At.Scale) : new WordValue("never");
    }

    private static string Comparison(LwwSkewModel model) => model switch
    {
        { AreEqual: true } => $"{model.StampA} = {model.StampB}; the tie goes to {model.Survivor}",
        { LaterSurvives: true } => $"{model.StampB} > {model.StampA}",
        _ => $"{model.StampA} > {model.StampB}",
    };

    private static FormulaStep SourceStep(LwwSkewModel model, string node, string stamp) => new(
        model.Kind switch
        {
            OneOwner => $"The version that the owner assigns to {node}'s write",
            Hybrid => $"The highest physical time that {node} has seen, and a counter",
            _ => $"The time on {node}'s clock when it writes",
        },
        stamp);

    private static FormulaStep WindowStep(LwwSkewModel model)
    {
        if (model.IsByClocks)
        {
            return new FormulaStep(
                "B's clock has to pass what A's clock showed",
                $"max(0, {LwwSkewModel.FormatSeconds(model.Skew)}) = {LwwSkewModel.FormatSeconds(model.LossWindow)}");
        }

        return new FormulaStep("B's timestamp is higher no matter when B writes", $"{model.StampB} > {model.StampA}");
    }

    private static string Explain(LwwSkewModel model)
    {
        var writes = $"B writes {LwwSkewModel.FormatSeconds(model.Delay)} s after A. A's write is stamped "
            + $"{model.StampA} and B's {model.StampB}";
        return model.AreEqual
            ? $"{writes}; they are equal, and by the tiebreaker {model.Survivor}'s write survives."
            : $"{writes}, so {model.Survivor}'s write survives.";
    }
}
