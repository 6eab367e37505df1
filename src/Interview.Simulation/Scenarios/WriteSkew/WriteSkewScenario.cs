using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.WriteSkew;

/// <summary>
/// A scenario in which transactions read the same rows, write different ones, and together violate a constraint.
/// </summary>
internal sealed class WriteSkewScenario : IPlayableScenario, IHasDisplayNames
{
    internal const string Level = "level";
    internal const string Repair = "repair";
    internal const string Doctors = "doctors";
    internal const string LockRows = "lock-rows";
    internal const string CounterRow = "counter-row";

    private const int Trials = 5_000;
    private const int StepsPerDoctor = 2;

    /// <inheritdoc/>
    public string Id => "write-skew";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Two doctors want the night off. Who stays?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Level, "Isolation level", "The isolation level of every transaction.",
            ["read-committed", "snapshot", "serializable"]),
        new OneOf(
            Repair, "Repair",
            "A transaction reads every row FOR UPDATE, or every transaction updates one row that holds the on-call "
            + "count.",
            ["none", LockRows, CounterRow]),
        new WholeNumber(Doctors, "Doctors", "How many doctors are on call and want to leave.", "doctors", 2, 3, 2),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("one-on-call", "At least one doctor is on call in the end."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Serializable",
            "The database sees that each transaction read what the other wrote, and aborts one of them with error "
            + "40001. The database has to track reads, and you have to retry the aborted transaction.",
            "level=serializable"),
        new(
            "Lock the rows that the invariant depends on",
            "The second reader waits and then sees who has left. Readers now block each other. And you can only lock "
            + "rows that exist, so this doesn't cover a rule about absent rows.",
            $"repair={LockRows}"),
        new(
            "Keep the count in one row",
            "Both transactions now write the same row, so every isolation level detects the conflict. That row "
            + "becomes a bottleneck: every change to the set goes through it.",
            $"repair={CounterRow}"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("schedules", "Interleavings", "How many ways the doctors' steps can interleave.", string.Empty),
        new(
            "violations",
            "Interleavings with a violation",
            "How many interleavings leave no doctor on call.",
            string.Empty),
        new(
            "violation-share", "Share with a violation", "The share of interleavings that leave no doctor on call.",
            string.Empty),
        new(
            "aborted",
            "Interleavings with an abort",
            "How many interleavings abort a transaction with error 40001.",
            string.Empty),
        new(
            "waits",
            "Interleavings with a wait",
            "How many interleavings make a transaction wait for a row lock.",
            string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many of the interleavings end with no doctor on call?", "violations", []),
        new("How many interleavings abort a transaction with error 40001?", "aborted", []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => WriteSkewProgram.Build(settings).ToModel("one-on-call");

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
    [
        ("a", "row A"),
        ("b", "row B"),
        ("a_seen", "seen in A"),
        ("b_seen", "seen in B"),
        ("on_call", "on call"),
        ("read a -> a_seen", "reads row A"),
        ("read b -> b_seen", "reads row B"),
        ("read a -> a_seen for update", "locks row A"),
        ("read b -> b_seen for update", "locks row B"),
        ("require a_seen + b_seen >= 2", "checks that it saw two doctors on call"),
        ("write a = 0", "goes off call"),
        ("write b = 0", "goes off call"),
        ("update on_call = on_call - 1 when on_call >= 2", "lowers the shared count if two are on call"),
        ("c", "row C"),
        ("c_seen", "seen in C"),
        ("read c -> c_seen", "reads row C"),
        ("read c -> c_seen for update", "locks row C"),
        ("require a_seen + b_seen + c_seen >= 2", "checks that it saw at least two doctors on call"),
        ("write c = 0", "goes off call"),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var system = WriteSkewProgram.Build(settings);
        var space = ScheduleSpace.Of(system);
        var share = Fraction.Of(space.Wrong, space.Total);
        var aborted = space.CountWhere(state => state.Threads.Any(thread => thread.End == ThreadEnd.Refused));
        var run = space.ShortestWrong() is { } wrong
            ? ProgramRun.Of(system, wrong.Turns)
            : ProgramRun.InTurn(system);
        return new RunBuilder(this, settings, seed)
            .Fact(
                "schedules",
                new WholeValue((int)space.Total),
                Interleavings.Count(settings.Whole(Doctors), StepsPerDoctor).Steps)
            .Fact("violations", new WholeValue((int)space.Wrong), ExplainCount("on call = 0", $"{space.Wrong}"))
            .Fact(
                "violation-share",
                new FractionValue(share),
                [
                    new FormulaStep(
                        "The share of interleavings that leave no doctor on call.",
                        $"{space.Wrong} / {space.Total} = {share}"),
                ],
                space.Sample(Trials, new Xoshiro256(seed), state => !system.KeepsPromise(state)))
            .Fact("aborted", new WholeValue((int)aborted), ExplainCount("a refusal", $"{aborted}"))
            .Fact("waits", new WholeValue((int)space.CountRunsWith(HappeningKind.Waits)))
            .Verdict("one-on-call", space.Wrong.IsZero, ExplainVerdict(space, (long)aborted))
            .Build(run.Trace, run.Choices);
    }

    private static string ExplainVerdict(ScheduleSpace space, long aborted)
    {
        var total = ProseNumber.Of((long)space.Total);
        if (space.Wrong.IsZero)
        {
            return $"In all {total} interleavings, a doctor stays; in {ProseNumber.Of(aborted)} of them, a "
                + "transaction is aborted.";
        }

        return $"In {ProseNumber.Of((long)space.Wrong)} of {total} interleavings, every doctor leaves: each counted "
            + "before the "
            + "others left.";
    }

    private static FormulaStep ExplainCount(string what, string count) =>
        new("Every interleaving is counted.", $"#({what}) = {count}");
}
