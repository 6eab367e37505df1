using System.Collections.Immutable;
using System.Globalization;
using System.Numerics;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.DuplicateDelivery;

/// <summary>A scenario in which a consumer receives the same message twice.</summary>
internal sealed class DuplicateDeliveryScenario : IPlayableScenario, IHasDisplayNames
{
    internal const string Deliveries = "deliveries";
    internal const string Consumer = "consumer";
    internal const string CrashPoint = "crash";
    internal const string Key = "downstream-key";
    internal const string Concurrent = "concurrent";
    internal const string MarkFirst = "mark-then-effect";
    internal const string InsertFirst = "insert-first";
    internal const string External = "external-effect";

    private const int Trials = 5_000;
    private static readonly ImmutableArray<string> CrashPoints =
        ["none", "after-step-1", "after-step-2", "after-step-3"];

    /// <inheritdoc/>
    public string Id => "duplicate-delivery";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "The same message arrives twice. Is a check enough?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Deliveries, "The two deliveries",
            "If they're concurrent, their steps can interleave in any order.",
            [Concurrent, "in-sequence"]),
        new OneOf(
            Consumer, "Consumer",
            "The message ID is unique, so only one worker can insert it. With a payment provider, the ID is inserted "
            + "first, too, but the refund is outside the transaction.",
            ["check-effect-mark", MarkFirst, InsertFirst, External]),
        new OneOf(
            CrashPoint, "Crash during first delivery",
            "The step after which the worker crashes. The message is then redelivered, with no concurrent delivery.",
            CrashPoints),
        new Switch(
            Key, "Downstream key",
            "The downstream service recognizes the message ID and ignores the duplicate.", false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("exactly-once", "The effect of the message is applied exactly once."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Insert the unique ID first, in the same transaction as the effect",
            "The second insert waits for the first and then finds the ID. A crash rolls back the ID and the effect "
            + "together. You need a table of IDs, in the same database as the effect.",
            $"consumer={InsertFirst}"),
        new(
            "Use one transaction to survive a crash between the two writes",
            "The ID and the effect commit atomically, so a redelivery never finds an ID without its effect. It "
            + "needs the same table of IDs.",
            $"consumer={InsertFirst}",
            $"consumer={MarkFirst}&crash=after-step-2"),
        new(
            "Send an idempotency key downstream",
            "No transaction spans both sides, so the other side has to recognize the duplicate. That only works if "
            + "the receiver supports keys, and remembers them long enough.",
            $"{Key}={Switch.On}",
            $"consumer={External}&crash=after-step-2"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(
            "schedules", "Interleavings", "How many ways two concurrent deliveries can interleave.",
            string.Empty),
        new("twice", "Twice", "How many interleavings apply the effect twice.", string.Empty),
        new("once", "Once", "How many interleavings apply the effect once.", string.Empty),
        new("never", "Never", "How many interleavings never apply the effect.", string.Empty),
        new(
            "twice-share",
            "Share of duplicates",
            "The share of interleavings that apply the effect twice.",
            string.Empty),
        new(
            "effects-in-sequence", "Effects in sequence",
            "How many times the effect is applied when the second delivery starts after the first finishes or crashes.",
            "times"),
        new(
            "after-crash", "After the crash",
            "Whether the effect ends up duplicated, lost, or applied once after the redelivery.",
            string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many interleavings of two concurrent deliveries apply the effect twice?", "twice", []),
        new(
            "The second delivery starts after the first finishes or crashes. What happens to the effect?",
            "after-crash",
            ["once", "duplicate", "lost"]),
    ];

    /// <inheritdoc/>
    /// <remarks>
    /// The two deliveries run concurrently, unless the settings specify a crash or sequential delivery. Then they run
    /// one at a time, and the crashing delivery may be first or second.
    /// </remarks>
    public IModel Model(Settings settings)
    {
        var program = ProgramOf(settings);
        var system = AreConcurrent(settings) ? program.Concurrent() : program.OneByOne(CrashOf(settings));
        return system.ToModel("exactly-once");
    }

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
    [
        ("effect", "refunds"),
        ("mark", "done"),
        ("read mark -> seen", "checks the done list"),
        ("require seen = 0", ""),
        ("update effect = effect + 1", "makes the refund"),
        ("count effect", "asks the provider for the refund"),
        ("count effect once", "asks the provider for the refund with an idempotency key"),
        ("write mark = 1", "marks the message as done"),
        ("update mark = 1 when mark = 0", "marks the message as done if it's new"),
        ("lock turn", "gets the message"),
        ("unlock turn", "acknowledges the message"),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var program = ProgramOf(settings);
        var space = ScheduleSpace.Of(program.Concurrent());
        var sequence = program.InSequence(CrashOf(settings));
        var effects = DeliveryProgram.Effects(sequence.Last);
        var builder = new RunBuilder(this, settings, seed);
        AddFacts(builder, space, program.Steps, seed);
        builder
            .Fact("effects-in-sequence", new WholeValue((int)effects))
            .Fact("after-crash", new WordValue(effects switch { 0 => "lost", 1 => "once", _ => "duplicate" }));
        if (AreConcurrent(settings))
        {
            var run = space.ShortestWrong() is { } wrong
                ? ProgramRun.Of(space.System, wrong.Turns)
                : ProgramRun.InTurn(space.System);
            return builder
                .Verdict("exactly-once", space.Wrong.IsZero, Explain(space))
                .Build(run.Trace, run.Choices);
        }

        return builder
            .Verdict(
                "exactly-once",
                effects == 1,
                $"With the second delivery after the first, the effect is {DescribeEffects((int)effects)}.")
            .Build(sequence.Trace);
    }

    private static DeliveryProgram ProgramOf(Settings settings) =>
        new(settings.Text(Consumer), settings.IsOn(Key));

    private static bool AreConcurrent(Settings settings) =>
        CrashOf(settings) is null && settings.Text(Deliveries) == Concurrent;

    /// <summary>Returns the number of steps after which the first delivery crashes, or null if it doesn't.</summary>
    private static int? CrashOf(Settings settings)
    {
        var step = CrashPoints.IndexOf(settings.Text(CrashPoint));
        return step > 0 ? step : null;
    }

    private static void AddFacts(RunBuilder builder, ScheduleSpace space, int steps, ulong seed)
    {
        var twice = CountSchedules(space, effects: 2);
        var once = CountSchedules(space, effects: 1);
        var never = CountSchedules(space, effects: 0);
        var share = Fraction.Of(twice, space.Total);
        builder
            .Fact("schedules", new WholeValue((int)space.Total), Interleavings.Count(2, steps).Steps)
            .Fact("twice", new WholeValue((int)twice), ExplainCount(2, twice))
            .Fact("once", new WholeValue((int)once), ExplainCount(1, once))
            .Fact("never", new WholeValue((int)never), ExplainCount(0, never))
            .Fact(
                "twice-share",
                new FractionValue(share),
                [new FormulaStep(
                    "Interleavings that apply it twice, divided by all interleavings.",
                    $"{twice} / {space.Total} = {share}")],
                space.Sample(Trials, new Xoshiro256(seed), state => DeliveryProgram.Effects(state) == 2));
    }

    private static BigInteger CountSchedules(ScheduleSpace space, int effects) =>
        space.CountWhere(state => DeliveryProgram.Effects(state) == effects);

    private static FormulaStep ExplainCount(int times, BigInteger count) => new(
        "Every interleaving is counted.",
        string.Create(CultureInfo.InvariantCulture, $"#(effect = {times}) = {count}"));

    private static string DescribeEffects(int times) => times switch
    {
        0 => "not applied",
        1 => "applied once",
        2 => "applied twice",
        _ => $"applied {times} times",
    };

    private static string Explain(ScheduleSpace space) => space.Wrong.IsZero
        ? $"All {space.Total} interleavings apply the effect once."
        : $"{space.Wrong} of {space.Total} interleavings apply it twice: both checks pass before either worker marks "
            + "it as done.";
}
