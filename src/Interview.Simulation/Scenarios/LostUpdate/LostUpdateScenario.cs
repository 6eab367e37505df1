using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Races;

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
    public int Version => 2;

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
            UnlistedValues = [PostgreSql, MySql],
        },
        new OneOf(
            View, "View",
            "Which failing order to show.",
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
        new("lowest", "Lowest final value", "The lowest value that the counter can end at.", string.Empty),
        new("highest", "Highest final value", "The highest value that the counter can end at.", string.Empty),
        new("most-lost", "Worst-case loss", "The most acknowledged increments that can be lost.", "increments"),
        new("most-aborted", "Most clients rejected", "The most clients that can end up rejected.", "clients"),
        new("schedules", "Orders", "In how many orders the clients can send their steps.", string.Empty),
        new("right", "Orders that lose no update", "How many orders keep every acknowledged increment.", string.Empty),
        new("wrong", "Orders that lose an update", "How many orders lose an acknowledged increment.", string.Empty),
        new("refused", "Orders that reject a client", "How many orders end with a client rejected.", string.Empty),
        new(
            "blocked", "Clients behind a stalled one",
            "The most clients that have to wait if client A stalls between two of its steps.", "clients"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What's the lowest value that the counter can end at?", "lowest", []),
        new("How many increments can be lost, at most?", "most-lost", []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new LostUpdateProgram(settings).ToModel();

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
    [
        ("read counter -> v", "reads the counter"),
        ("read counter -> v for update", "locks and reads the counter"),
        ("write counter = v + 1", "writes its copy plus 1"),
        ("update counter = counter + 1", "adds 1 in one statement"),
        ("compute next = v + 1", "adds 1 to its copy"),
        ("compare-and-set counter from v to v + 1 or retry", "writes its copy plus 1 if the counter is unchanged"),
        ("count Saved", ""),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var program = new LostUpdateProgram(settings);
        var builder = new RaceRunBuilder(this, settings, seed, program)
            .Lowest("lowest", program.GetCounter)
            .Highest("highest", program.GetCounter)
            .Highest("most-lost", program.CountLost)
            .Highest("most-aborted", state => Race.ListRejected(state).Count())
            .Count("schedules", _ => true)
            .Count("right", state => program.CountLost(state) == 0)
            .Count("wrong", state => program.CountLost(state) > 0)
            .Count("refused", state => Race.ListRejected(state).Any())
            .Blocked("blocked")
            .CheckInvariants();
        var run = builder.Build();
        if (settings.Text(View) == All && !run.Verdicts[0].Holds)
        {
            return builder.Build(DrawFailingOrder(program, new Xoshiro256(seed)));
        }

        return run;
    }

    /// <summary>Shuffles the clients' turns until an update is lost, which most orders do if any does.</summary>
    private static Sequence<int> DrawFailingOrder(LostUpdateProgram program, Xoshiro256 random)
    {
        int[] turns = [.. RaceRun.Start(program.System, []).Finish().Order];
        while (true)
        {
            random.Shuffle<int>(turns);
            var run = RaceRun.Start(program.System, turns).Finish();
            if (program.CountLost(run.Last) > 0)
            {
                return run.Order;
            }
        }
    }
}
