using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.LockOrder;

/// <summary>A scenario in which two transactions can deadlock by taking two locks in different orders.</summary>
/// <remarks>
/// When counting executions, a blocked lock request isn't a step, and an execution ends when no step is possible.
/// Counting blocked requests as steps would give 8 executions and 4 deadlocks for AB vs. BA, and 6 and 0 for AB vs. AB.
/// </remarks>
internal sealed class LockOrderScenario : IPlayableScenario, IHasDisplayNames
{
    private const string First = "t1";
    private const string Second = "t2";
    private const string Detector = "detector";
    private const string Forwards = "ab";
    private const string Backwards = "ba";

    /// <inheritdoc/>
    public string Id => "lock-order";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "Two transfers run in opposite directions";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(First, "T1's lock order", "The order in which T1 locks A and B.", [Forwards, Backwards]),
        new OneOf(Second, "T2's lock order", "The order in which T2 locks A and B.", [Backwards, Forwards]),
        new Switch(
            Detector, "Deadlock detector",
            "When the waits form a cycle, T2 is rolled back; it starts again after T1 has committed.", false),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } = [new("all-end", "Every transaction finishes.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Take locks in the same order everywhere",
            "A transaction that holds the first lock never waits for one that wants it, so no cycle can form. You have "
            + "to know the order before you take the first lock.",
            $"t1={Forwards}&t2={Forwards}"),
        new(
            "Detect the cycle, abort one, and retry",
            "Releasing the victim's locks lets the other transaction finish, and then the victim retries. The "
            + "victim's work is done twice, and the application has to be able to retry.",
            "detector=on"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(
            "executions", "Executions", "How many ways the two transactions can run until they finish or get stuck.",
            string.Empty),
        new("deadlocks", "Deadlocks", "How many of them end with both transactions waiting.", string.Empty),
        new("completed", "Completed executions", "How many of them end with both committed.", string.Empty),
        new(
            "aborts",
            "Executions with an abort",
            "How many executions end with the detector rolling T2 back.",
            string.Empty),
        new("deadlock-share", "Share of deadlocks", "The share of executions that deadlock.", string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many of the possible executions get stuck?", "deadlocks", []),
        new("How many executions are there, if a blocked lock request doesn't count as a step?", "executions", []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => BuildSystem(settings).ToModel("all-end");

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
    [
        ("a", "account A"),
        ("b", "account B"),
        ("committed", "transfers"),
        ("lock a", "locks account A"),
        ("lock b", "locks account B"),
        ("unlock a", "commits"),
        ("unlock b", "releases both locks"),
        ("count committed", ""),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var system = BuildSystem(settings);
        var space = ScheduleSpace.Of(system);
        var deadlocks = space.CountWhere(state => !system.AllEnded(state));
        var aborts = space.CountWhere(state => state.Threads.Any(thread => thread.Restarts > 0));
        var share = Fraction.Of(deadlocks, space.Total);

        // In the example run, a lock request is its own step, to show who waits for whom.
        var run = ProgramRun.InTurn(BuildSystem(settings, Counting.Requests));
        return new RunBuilder(this, settings, seed)
            .Fact("executions", new WholeValue((int)space.Total), ExplainCount("executions", $"{space.Total}"))
            .Fact("deadlocks", new WholeValue((int)deadlocks), ExplainCount("executions with a cycle", $"{deadlocks}"))
            .Fact(
                "completed",
                new WholeValue((int)space.Right),
                ExplainCount("executions with 2 commits", $"{space.Right}"))
            .Fact("aborts", new WholeValue((int)aborts), ExplainCount("executions with a rollback", $"{aborts}"))
            .Fact(
                "deadlock-share",
                new FractionValue(share),
                new FormulaStep("Deadlocks divided by all executions.", $"{deadlocks} / {space.Total} = {share}"))
            .Verdict(
                "all-end",
                deadlocks.IsZero,
                deadlocks.IsZero
                    ? $"Both transactions finish in all {space.Total} executions, in {aborts} of them after an abort."
                    : $"In {deadlocks} of {space.Total} executions each transaction waits for a lock that the other "
                        + "holds.")
            .Build(run.Trace);
    }

    private static ProgramSystem BuildSystem(Settings settings, Counting counting = Counting.Executions)
    {
        string[] orders = [settings.Text(First), settings.Text(Second)];
        var threads = orders.Select((order, i) =>
            $"thread T{i + 1}\nlock {order[0]}\nlock {order[1]}\nunlock a; unlock b; count committed\n");
        return new ProgramSystem(
            ProgramText.Parse(
                $"mutex a\nmutex b\ncounter committed\npromise committed = 2\n{string.Concat(threads)}"),
            counting,
            settings.IsOn(Detector),
            _ => "Deadlock: T1 waits for the lock that T2 holds, and T2 for the one that T1 holds.")
        {
            DescribeStatement = executed => executed.Statement is Count ? "completes the transfer" : null,
        };
    }

    private static FormulaStep ExplainCount(string what, string count) =>
        new("Counted over all executions; a blocked lock request doesn't count as a step.", $"#({what}) = {count}");
}
