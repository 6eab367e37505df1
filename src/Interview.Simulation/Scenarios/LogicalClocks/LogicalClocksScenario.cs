using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.LogicalClocks;

/// <summary>A scenario that compares what Lamport timestamps and vector clocks reveal about causality.</summary>
internal sealed class LogicalClocksScenario : IPlayableScenario, IHasDisplayNames
{
    internal const string Script = "script";
    internal const string Infer = "infer";
    internal const string Vector = "vector";

    /// <inheritdoc/>
    public string Id => "logical-clocks";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "What can't a Lamport timestamp tell you?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Script, "Event script",
            "Each script has three processes with three events each. "
            + $"{string.Join(". ", LogicalScripts.Names.Select(FormatScript))}.",
            LogicalScripts.Names)
        {
            IsValidCustomValue = EventDiagram.IsValid,
        },
        .. LogicalScripts.Messages.Select(message => new Switch(
            message, $"Message {message} arrives",
            "If this is off, the message is lost, and its receive event becomes a local event.", true)),
        new OneOf(
            Infer,
            "Infer order from",
            "Which timestamps an observer compares to decide whether one event happened before another.",
            ["lamport", Vector]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("effects-are-larger", "An effect has a higher Lamport timestamp than its cause."),
        new("vectors-are-causality", "Vector clock order matches causal order exactly."),
        new("conclusion-holds", "Whenever the observer concludes that an event happened before another, it did."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Compare vectors",
            "A vector records how many events it has seen from each process, so concurrent events have incomparable "
            + "vectors. Every message has to carry one entry per process. Lamport timestamps still give an order that "
            + "all processes agree on, but a lower timestamp doesn't imply causality.",
            "infer=vector"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("pairs", "Pairs of events", "How many pairs the events form.", "pairs"),
        new("ordered", "Ordered pairs", "How many pairs have one event that happened before the other.", "pairs"),
        new(
            "concurrent",
            "Concurrent pairs",
            "How many pairs have events that can't have influenced each other.",
            "pairs"),
        new("misleading", "Misleading pairs", "How many concurrent pairs have different Lamport timestamps.", "pairs"),
        new("concurrent-list", "The concurrent pairs", "The concurrent pairs, by name.", string.Empty),
        new("lamport", "Lamport timestamps", "Each event's Lamport timestamp.", string.Empty),
        new("vectors", "Vector clocks", "The vector of each event, one entry for each process.", string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many of the 36 pairs of events are concurrent?", "concurrent", []),
        new("How many concurrent pairs have different Lamport timestamps?", "misleading", []),
    ];

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
        [("L", "Lamport"), ("V", "vector")];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new LogicalClocksModel(settings);
        var events = model.Script.Events.Length;
        var all = model.Pairs.Length;
        var concurrent = model.Concurrent.Length;
        var misleading = model.Misleading.Length;
        var ordered = all - concurrent;
        return new RunBuilder(this, settings, seed)
            .Fact("pairs", new WholeValue(all), Step("All pairs of events", $"{events} x {events - 1} / 2 = {all}"))
            .Fact("ordered", new WholeValue(ordered), Step(
                "The pairs with a path of arrows from one event to the other", $"{all} - {concurrent} = {ordered}"))
            .Fact("concurrent", new WholeValue(concurrent), Step(
                "The pairs without such a path; their vectors cannot be compared", model.ConcurrentList))
            .Fact("misleading", new WholeValue(misleading), Step(
                "The concurrent pairs, minus those with equal Lamport timestamps",
                $"{concurrent} - {concurrent - misleading} = {misleading}"))
            .Fact("concurrent-list", new WordValue(model.ConcurrentList), Step(
                "Each vector is ahead of the other in at least one entry", $"{concurrent} of {all}"))
            .Fact("lamport", new WordValue(model.LamportList), Step(
                "The maximum of the previous and received timestamps, plus 1",
                "L = max(before, received) + 1"))
            .Fact("vectors", new WordValue(model.VectorList), Step(
                "The element-wise maximum of the previous and received vectors, plus 1 in the process's own entry",
                "V = max(before, received), V[own] + 1"))
            .Verdict("effects-are-larger", model.EffectsAreLarger, $"Checked in all {ordered} ordered pairs.")
            .Verdict("vectors-are-causality", model.VectorsAreCausality, $"Checked in all {all} pairs.")
            .Verdict("conclusion-holds", model.Wrong.IsEmpty, model.Conclusion)
            .Result(model)
            .Build(model.Trace());
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new ScriptSystem(settings).ToModel();

    private static string FormatScript(string script, int index) => $"({index + 1}) {LogicalScripts.Text(script)}";

    private static FormulaStep Step(string text, string formula) => new(text, formula);
}
