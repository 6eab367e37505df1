using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.SchemaChange;

/// <summary>A scenario in which requests queue up behind a migration that's waiting for a table lock.</summary>
internal sealed class SchemaChangeScenario : IScenario
{
    internal const string Report = "report";
    internal const string Rate = "rate";
    internal const string Change = "change";
    internal const string Rewrite = "rewrite";
    internal const string LockTimeout = "lock-timeout";
    internal const string RetryAfter = "retry-after";
    internal const string Connections = "connections";

    internal const string AddColumn = "add-column";
    internal const string ChangeType = "change-type";
    internal const string ExpandContract = "expand-contract";

    internal const string Waiting = "waiting";
    internal const string LongestWait = "longest-wait";
    internal const string Delayed = "delayed";
    internal const string Tries = "tries";
    internal const string LockAfter = "lock-after";
    internal const string NoConnectionAfter = "no-connection-after";

    internal const string NoLongWait = "no-long-wait";

    /// <inheritdoc/>
    public string Id => "schema-change";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "A migration needs a lock. Who has to wait?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Report, "Report", "How long the report keeps running after the migration starts.", "seconds", 0, 600, 60),
        new WholeNumber(Rate, "Requests", "Requests that use the table.", "requests/s", 1, 1000, 100),
        new OneOf(
            Change, "Change",
            "What the migration does: add a column, change a column's type, or do that by expand and contract.",
            [AddColumn, ChangeType, ExpandContract]),
        new WholeNumber(
            Rewrite, "Rewrite", "When a type changes, how long PostgreSQL rewrites the table.", "seconds", 1, 600, 30),
        new WholeNumber(
            LockTimeout, "Lock timeout", "How long ALTER TABLE waits for its lock; 0 means as long as it takes.",
            "milliseconds", 0, 10_000, 0),
        new WholeNumber(
            RetryAfter,
            "Pause between attempts",
            "The time between giving up and the next attempt.",
            "seconds",
            1,
            60,
            10),
        new WholeNumber(
            Connections,
            "Connections",
            "The size of the app's database connection pool.",
            "connections",
            10,
            1000,
            100),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(NoLongWait, "No request waits longer than 1 second.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Set a lock timeout, and retry",
            "The migration gives up before anyone notices the queue. It may take many attempts, and on a table "
            + "that's never free, none succeeds.",
            "lock-timeout=500"),
        new(
            "Expand and contract",
            "No step rewrites the table under its lock. You need several deploys, and you write both columns for a "
            + "while.",
            "change=expand-contract",
            "change=change-type&lock-timeout=500"),
        new(
            "Run long reports on a replica",
            "The primary has no long locks to wait for. But when the change reaches the replica, it waits for the "
            + "report there, or cancels it."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Waiting, "Longest queue", "The most requests that wait at the same time.", "requests"),
        new(LongestWait, "Longest wait", "The longest time that a request waits.", "seconds"),
        new(Delayed, "Delayed requests", "All requests that have to wait.", "requests"),
        new(Tries, "Tries", "How many times the migration requests its lock, across all its changes.", "tries"),
        new(LockAfter, "Time to get the lock", "When a change gets its lock.", "seconds"),
        new(
            NoConnectionAfter, "Out of connections",
            "The time from the start of an attempt until a request finds no free connection.", "seconds"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many requests are waiting when the queue is longest?", Waiting, []),
        new("How many attempts does the migration need?", Tries, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new SchemaChangeModel(settings);
        var run = new RunBuilder(this, settings, seed);
        SchemaChangeFacts.AddFacts(run, model);
        return run.Build(SchemaChangeTrace.Build(model));
    }
}
