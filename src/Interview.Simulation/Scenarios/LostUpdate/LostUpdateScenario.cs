using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.LostUpdate;

/// <summary>
/// A scenario in which concurrent clients read, increment, and write a counter, and can lose updates.
/// </summary>
internal sealed class LostUpdateScenario : IPlayableScenario, IHasDisplayNames
{
    internal const string Clients = "clients";
    internal const string Steps = "steps";
    internal const string Style = "style";
    internal const string View = "view";
    internal const string Atomic = "atomic-increment";
    internal const string CompareAndSet = "compare-and-set";
    internal const string RowLock = "row-lock";
    internal const string PostgreSql = "postgresql-repeatable-read";
    internal const string MySql = "mysql-repeatable-read";
    private const string All = "all-schedules";

    /// <inheritdoc/>
    public string Id => "lost-update";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "The lost update";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(Clients, "Clients", "How many clients add 1 to the counter.", "clients", 2, 4, 2),
        new WholeNumber(
            Steps, "Steps per client", "2: read, write; 3: read, compute, write. Each step is atomic.", "steps",
            2, 3, 2),
        new OneOf(
            Style, "Write style", "How a client adds 1.",
            ["read-then-write", Atomic, CompareAndSet, RowLock, PostgreSql, MySql])
        {
            LegacyValues = [PostgreSql, MySql],
        },
        new OneOf(
            View, "View",
            "Which failing interleaving to show.",
            ["one-schedule", All]),
        IsolationSetting.Parameter,
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("value-is-acknowledged", "The final value equals the number of acknowledged increments."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Increment in one atomic statement",
            "Reading and writing are one step, so nothing can come between them. It only works for changes that fit in "
            + "one statement.",
            $"style={Atomic}"),
        new(
            "Compare and set, and retry",
            "A write based on a stale value fails the comparison, and its client reads again. Under contention, "
            + "that wastes a lot of work.",
            $"style={CompareAndSet}"),
        new(
            "Lock the row when reading it",
            "The second read waits until the first client has written. All clients wait, even behind a slow one, and "
            + "taking locks in different orders can deadlock.",
            $"style={RowLock}"),
        new(
            "PostgreSQL's Repeatable Read",
            "The second writer is rejected with error 40001 instead of overwriting, so no acknowledged write is "
            + "lost. That client has to retry its whole transaction. MySQL's level of the same name does not help.",
            "isolation=repeatable-read"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("schedules", "Interleavings", "How many ways the clients' steps can interleave.", string.Empty),
        new("right", "Correct interleavings", "How many interleavings end with the correct value.", string.Empty),
        new(
            "wrong",
            "Interleavings that lose an update",
            "How many interleavings lose an acknowledged increment.",
            string.Empty),
        new(
            "right-share",
            "Share of correct interleavings",
            "The share of interleavings that end with the correct value.",
            string.Empty),
        new("mean", "Mean final value", "The mean of the final value over all interleavings.", string.Empty),
        new("final-1", "Interleavings that end at 1", "How many interleavings end with the value 1.", string.Empty),
        new("final-2", "Interleavings that end at 2", "How many interleavings end with the value 2.", string.Empty),
        new("final-3", "Interleavings that end at 3", "How many interleavings end with the value 3.", string.Empty),
        new("final-4", "Interleavings that end at 4", "How many interleavings end with the value 4.", string.Empty),
        new(
            "refused",
            "Interleavings with an abort",
            "How many interleavings make a client start its transaction over.",
            string.Empty),
        new(
            "most-lost",
            "Worst-case loss",
            "The most acknowledged increments that an interleaving loses.",
            "increments"),
        new("decided-after", "Decided after", "The fewest steps after which an update is sure to be lost.", "steps"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many interleavings end with the correct value?", "right", []),
        new("How many interleavings of the steps are there?", "schedules", []),
        new("How many increments can be lost in one interleaving, at most?", "most-lost", []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => LostUpdateProgram.Build(settings).ToModel("value-is-acknowledged");

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
    [
        ("x", "counter"),
        ("v", "copy"),
        ("acknowledged", "saved"),
        ("read x -> v", "reads the counter"),
        ("read x -> v for update", "locks and reads the counter"),
        ("write x = v + 1", "writes its copy plus 1"),
        ("update x = x + 1", "adds 1 in one statement"),
        ("compute w = v + 1", "adds 1 to its copy"),
        ("compare-and-set x from v to v + 1 or retry", "writes its copy plus 1 if the counter is unchanged"),
        ("count acknowledged", ""),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var system = LostUpdateProgram.Build(settings);
        var space = ScheduleSpace.Of(system);
        var random = new Xoshiro256(seed);
        var builder = new RunBuilder(this, settings, seed);
        LostUpdateFacts.AddFacts(builder, space, settings, random);
        var first = space.ShortestWrong();
        builder.Verdict("value-is-acknowledged", first is null, Explain(space, first));
        var run = CreateExampleRun(space, first, settings, random);
        return builder.Build(run.Trace, run.Choices);
    }

    private static ProgramRun CreateExampleRun(
        ScheduleSpace space, WrongSchedule? first, Settings settings, Xoshiro256 random)
    {
        if (first is null)
        {
            return ProgramRun.InTurn(space.System);
        }

        var turns = settings.Text(View) == All ? space.Draw(random) : first.Turns;
        return ProgramRun.Of(space.System, turns);
    }

    private static string Explain(ScheduleSpace space, WrongSchedule? first)
    {
        if (first is null)
        {
            return $"All {ProseNumber.Of((long)space.Total)} interleavings end with the value that was acknowledged.";
        }

        return $"{ProseNumber.Of((long)space.Wrong)} of {ProseNumber.Of((long)space.Total)} interleavings lose an "
            + $"acknowledged increment; the first of them is {ScheduleText.Print(space.System.Program, first.Turns)}.";
    }
}
