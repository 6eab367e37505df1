using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.Hlc;

/// <summary>
/// A scenario that shows how physical timestamps violate causality, and how hybrid logical clocks fix that.
/// </summary>
internal sealed class HlcScenario : IScenario
{
    internal const string Script = "script";
    internal const string Stamp = "stamp";
    internal const string AheadA = "ahead-a";
    internal const string AheadB = "ahead-b";
    internal const string AheadC = "ahead-c";
    internal const string Hybrid = "hybrid";

    private const int MaxOffset = 76; // The largest reading of a script is 24: all readings stay within 0 to 100.

    /// <inheritdoc/>
    public string Id => "hlc";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Can a message arrive before it was sent?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Script, "Event script",
            "Who sends what to whom in each script. The number after @ is the physical time. "
            + $"{string.Join(". ", HlcScripts.Names.Select(FormatScript))}.",
            HlcScripts.Names),
        new OneOf(Stamp, "Event timestamp", "The physical time, or a hybrid timestamp (l,c).",
            ["physical", Hybrid]),
        CreateOffsetParameter(AheadA, "A"),
        CreateOffsetParameter(AheadB, "B"),
        CreateOffsetParameter(AheadC, "C"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("effects-are-later", "An effect has a later timestamp than its cause."),
        new(
            "near-physical-time",
            "A timestamp is never behind the physical clock, and never ahead by more than the clock skew."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Carry (l,c) in every message",
            "l is the highest physical time seen so far, and c increments while l is unchanged, so an effect is "
            + "never placed before its cause, and l stays near physical time. Every message carries two numbers. And "
            + "a clock that runs far ahead drags all others with it, so you have to reject a timestamp from too far "
            + "in the future.",
            "stamp=hybrid"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(
            "first-receipt", "First receive event", "The hybrid timestamp of the first event that receives a message.",
            string.Empty),
        new("stamps", "Hybrid timestamps", "Each event's timestamp, grouped by process.", string.Empty),
        new("last", "B's last event", "The hybrid timestamp of B's last event.", string.Empty),
        new(
            "misplaced", "Misordered effects",
            "How many effects have a physical timestamp no later than their cause's, counted in pairs.", "pairs"),
        new("lead", "Largest lead", "The most that l runs ahead of the physical clock.", "time units"),
        new(
            "skew", "Observed skew",
            "The most that a clock in an event's causal past was ahead of the event's own.",
            "time units"),
        new("count", "Largest c", "The largest logical part of a timestamp.", string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("Which hybrid timestamp (l,c) does the first event that receives a message get?", "first-receipt", []),
        new("Which hybrid timestamp (l,c) does B's last event get?", "last", []),
        new("By how much is l ahead of the physical clock, at most?", "lead", []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new HlcModel(settings);
        var first = model.FirstReceipt;
        var last = model.LastOfB;
        return new RunBuilder(this, settings, seed)
            .Fact("first-receipt", new WordValue($"{model.Hybrid[first]}"), model.Step(first))
            .Fact("stamps", new WordValue(model.StampList), [.. model.Hybrid.Select((_, index) => model.Step(index))])
            .Fact("last", new WordValue($"{model.Hybrid[last]}"), model.Step(last))
            .Fact("misplaced", new WholeValue(model.Misplaced.Length), new FormulaStep(
                "The pairs in which the effect's physical time is no later than the cause's",
                $"{model.Misplaced.Length} of {model.Causes.Length}"))
            .Fact("lead", new WholeValue((int)model.Lead), new FormulaStep(
                "The largest gap between l and the physical time at any event", $"max(l - pt) = {model.Lead}"))
            .Fact("skew", new WholeValue((int)model.Skew), new FormulaStep(
                "The highest physical time in an event's causal past, minus its own", $"max = {model.Skew}"))
            .Fact("count", new WholeValue(model.Hybrid.Max(stamp => stamp.Logical)), new FormulaStep(
                "The largest c in any timestamp", model.StampList))
            .Verdict("effects-are-later", model.Wrong.IsEmpty, model.OrderReason)
            .Verdict("near-physical-time", model.IsNear, model.NearReason)
            .Build(model.Trace());
    }

    private static string FormatScript(string script, int index) =>
        $"({index + 1}) {HlcScripts.Text(script, a: 0, b: 0, c: 0)}";

    private static WholeNumber CreateOffsetParameter(string name, string process) => new(
        name, $"{process}'s clock moved forward",
        $"How much is added to every reading of {process}'s clock, if the script includes {process}.", "time units",
        0, MaxOffset, 0);
}
