using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.RowLockReaders;

/// <summary>A scenario in which one transaction locks a row while another reads or updates it.</summary>
public sealed class RowLockReadersScenario : IPlayableScenario
{
    internal const string Writer = "writer";
    internal const string Reader = "reader";
    internal const string Statement = "statement";
    internal const string Isolation = "isolation";
    internal const string Update = "update";
    internal const string ForUpdate = "select-for-update";
    internal const string RepeatableRead = "repeatable-read";

    /// <inheritdoc/>
    public string Id => "row-lock-readers";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "A row is locked. Can you still read it?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Writer, "T1 starts at", "When T1 locks the row; it updates 2 s later and commits 5 s after the lock.",
            "seconds", 0, 6, 0),
        new WholeNumber(Reader, "T2 starts at", "When T2 starts its one statement.", "seconds", 0, 6, 3),
        new OneOf(Statement, "T2's statement", "What T2 does with the row.", ["select", Update, ForUpdate]),
        new OneOf(
            Isolation,
            "T2's isolation level",
            "The PostgreSQL isolation level that T2 uses.",
            ["read-committed", RepeatableRead]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("no-dirty-read", "T2 never sees a value that is not committed."),
        new("no-lost-update", "The row holds every change that was acknowledged."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "No fix needed, but lock the row if a decision depends on it",
            "A plain SELECT reads the last committed version and never waits, and both invariants hold. SELECT FOR "
            + "UPDATE waits and then reads the newest value. It costs you that wait, or error 40001 at Repeatable "
            + "Read."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("waits", "T2's wait", "How long T2's statement waits for the row.", "seconds"),
        new("ends-at", "T2 finishes at", "When T2's statement returns.", "seconds"),
        new(
            "outcome", "T2's outcome",
            "Whether T2 reads or changes the value from before T1 or after it, or fails with error 40001.",
            string.Empty),
        new(
            "value", "Value that T2 sees", "The value that T2 reads or works on: 100 before T1, 110 after it.",
            string.Empty),
        new("final", "Final value", "The value in the end; T1 adds 10 and an update by T2 adds 1.", string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many seconds does T2's statement wait?", "waits", []),
        new(
            "Which value does T2 read or work on, if any?",
            "outcome",
            ["old value", "new value", "error 40001"]),
    ];

    /// <inheritdoc/>
    /// <remarks>Steps interleave in any order, so the model covers every start time for T2.</remarks>
    public IModel Model(Settings settings) => new RowLockProgram(settings).ToModel();

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var program = new RowLockProgram(settings);
        var times = new RowLockTimes(program);
        var end = times.Start + times.WaitSeconds;
        var readReason = times.Seen is { } value
            ? Invariant($"T2 sees {value} at {end} s, and T1 commits at {times.Commit} s.")
            : "T2 is rejected and sees nothing.";
        return new RaceRunBuilder(this, settings, seed, program)
            .Fact("waits", new WholeValue(times.WaitSeconds), times.Run, WaitStep(times))
            .Fact("ends-at", new WholeValue(end), times.Run, new FormulaStep(
                "T2's start time plus its wait.", Invariant($"{times.Start} s + {times.WaitSeconds} s = {end} s")))
            .Fact("outcome", new WordValue(DescribeOutcome(times)), times.Run, OutcomeStep(times))
            .Fact("value", times.Seen is { } seen ? new WholeValue((int)seen) : new WordValue("none"), times.Run)
            .Fact("final", new WholeValue((int)times.Run.Last.Values[0]), times.Run)
            .Verdict("no-dirty-read", !times.IsDirty, readReason)
            .Verdict(
                "no-lost-update",
                !times.LosesUpdate,
                Invariant($"In the end the row holds {times.Run.Last.Values[0]}, with every acknowledged change."))
            .Build(times.Run.Order);
    }

    private static string DescribeOutcome(RowLockTimes times) => times switch
    {
        { IsRefused: true } => "error 40001",
        { SawNew: true } => "new value",
        _ => "old value",
    };

    private static FormulaStep WaitStep(RowLockTimes times) => times switch
    {
        { WaitSeconds: > 0 } => new(
            "T2 waits until T1 commits.",
            Invariant($"{times.Commit} s - {times.Start} s = {times.WaitSeconds} s")),
        { Statement: Update or ForUpdate } => new(
            "No transaction holds the row lock when T2 starts.",
            Invariant($"T2 at {times.Start} s, T1 holds the row from {times.Commit - 5} s to {times.Commit} s")),
        _ => new("A plain SELECT reads a committed version and needs no lock.", "wait = 0 s"),
    };

    private static FormulaStep OutcomeStep(RowLockTimes times) => times switch
    {
        { IsRefused: true } => new(
            "The row was changed after the snapshot that T2 took when its statement started.",
            Invariant($"snapshot at {times.Start} s < commit at {times.Commit} s")),
        { WaitSeconds: > 0 } => new(
            "At Read Committed, the statement continues with the newest committed version.",
            Invariant($"{times.Start} s + {times.WaitSeconds} s = commit at {times.Commit} s")),
        _ => new(
            "T2 sees what is committed when its statement starts; a commit at the same time comes first.",
            Invariant($"T2 at {times.Start} s, T1 commits at {times.Commit} s")),
    };

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
