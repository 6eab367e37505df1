using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.CounterMerge;

/// <summary>A scenario that shows what happens to concurrent increments when two replicas merge.</summary>
internal sealed class CounterMergeScenario : IPlayableScenario
{
    internal const string Start = "start";
    internal const string AddedByA = "a";
    internal const string AddedByB = "b";
    internal const string Merge = "merge";
    internal const string Newer = "newer";
    internal const string Repeats = "repeats";

    internal const string Lww = "lww";
    internal const string AddStates = "add-states";
    internal const string PNCounter = "pn-counter";

    /// <inheritdoc/>
    public string Id => "counter-merge";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Two replicas count likes while apart. How do you merge the counts?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Start, "Start", "What both replicas show at first.", "", 0, 1000, 10),
        new WholeNumber(AddedByA, "Added on A", "What replica A adds before it hears from B.", "", 0, 100, 3),
        new WholeNumber(AddedByB, "Added on B", "What replica B adds before it hears from A.", "", 0, 100, 2),
        new OneOf(
            Merge, "Merge",
            "Last write wins, the sum of both states, or a PN-counter: one count per replica, merged by taking the "
            + "maximum.",
            [Lww, AddStates, PNCounter]),
        new OneOf(
            Newer,
            "Newer write",
            "Whose write has the later timestamp. This only affects last write wins.",
            ["a", "b"]),
        new WholeNumber(
            Repeats, "Merges", "How many times each replica's state is delivered to the other.", "merges",
            1, 3, 1),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("all-counted", "Both replicas show the initial value plus every increment, counted once."),
        new("any-merges-agree", "Reordering or repeating merges doesn't change the result."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Keep a count per replica, and merge by taking the maximum",
            "Only A changes A's count, so the larger value is always the newer one, and merging it twice changes "
            + "nothing. You keep an entry per replica forever, and you can't enforce a limit such as \"never below "
            + "0\".",
            "merge=pn-counter"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("expected", "Expected", "The initial value plus all increments.", string.Empty),
        new("value", "A shows", "What replica A shows after its merges.", string.Empty),
        new("value-b", "B shows", "What replica B shows after its merges.", string.Empty),
        new("lost", "Lost on A", "How much of the total is missing on A.", string.Empty),
        new("too-much", "Counted twice on A", "How much more A shows than was ever added.", string.Empty),
        new(
            "outcomes", "Possible values on A",
            "How many different values A can show after 1 to 3 merges, before or after B has merged in A's state.",
            "values"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("Which value does replica A show after its merges?", "value", []),
        new("How many different values can A show, depending on the order and number of merges?", "outcomes", []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new CounterSystem(new CounterMergeModel(settings)).ToModel();

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new CounterMergeModel(settings);
        var lost = Math.Max(0, model.Expected - model.A);
        var tooMuch = Math.Max(0, model.A - model.Expected);
        return new RunBuilder(this, settings, seed)
            .Fact("expected", Whole(model.Expected), new FormulaStep(
                "The initial value plus both increments",
                $"{model.Start} + {model.AddedByA} + {model.AddedByB} = {model.Expected}"))
            .Fact("value", Whole(model.A), model.StepOfA)
            .Fact("value-b", Whole(model.B), model.StepOfB)
            .Fact("lost", Whole(lost), new FormulaStep(
                "How far A is below the expected total", $"max(0, {model.Expected} - {model.A}) = {lost}"))
            .Fact("too-much", Whole(tooMuch), new FormulaStep(
                "How far A is above the expected total", $"max(0, {model.A} - {model.Expected}) = {tooMuch}"))
            .Fact("outcomes", new WholeValue(model.Outcomes.Length), new FormulaStep(
                "1 to 3 merges of B's state, sent before or after B has merged in A's",
                $"{{{string.Join(", ", model.Outcomes)}}}"))
            .Verdict("all-counted", model.A == model.Expected && model.B == model.Expected,
                $"A shows {ProseNumber.Of(model.A)} and B shows {ProseNumber.Of(model.B)}; "
                + $"{ProseNumber.Of(model.Expected)} is the true count.")
            .Verdict("any-merges-agree", model.Outcomes.Length == 1,
                "After 1 to 3 merges in either order A shows "
                + $"{string.Join(" or ", model.Outcomes.Select(value => ProseNumber.Of(value)))}.")
            .Build(CounterMergeTrace.Build(model));
    }

    private static WholeValue Whole(long number) => new((int)number);
}
