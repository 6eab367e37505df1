using System.Collections.Immutable;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Races;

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

    /// <inheritdoc/>
    public string Id => "write-skew";

    /// <inheritdoc/>
    public int Version => 2;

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
        new("fewest-on-call", "Fewest on call", "The fewest doctors that can be left on call.", "doctors"),
        new("most-aborted", "Most aborts", "The most transactions that can fail with error 40001.", "transactions"),
        new("schedules", "Orders", "In how many orders the doctors can send their steps.", string.Empty),
        new("violations", "Orders with write skew", "How many orders leave no doctor on call.", string.Empty),
        new("aborted", "Orders with an abort", "How many orders abort a transaction with error 40001.", string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("At worst, how many doctors are left on call?", "fewest-on-call", []),
        new("How many transactions can fail with error 40001, at most?", "most-aborted", []),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new WriteSkewProgram(settings).ToModel();

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
    [
        ("sum doctors -> seen", "counts the doctors on call"),
        ("sum doctors -> seen for update", "locks and counts the doctors on call"),
        ("require seen >= 2", "checks that it saw at least two"),
        ("update total = total - 1 when total >= 2", "lowers the shared count if two are on call"),
        ("write A = 0", "goes off call"),
        ("write B = 0", "goes off call"),
        ("write C = 0", "goes off call"),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var program = new WriteSkewProgram(settings);
        return new RaceRunBuilder(this, settings, seed, program)
            .Lowest("fewest-on-call", program.CountOnCall)
            .Highest("most-aborted", state => Race.ListRejected(state).Count())
            .Count("schedules", _ => true)
            .Count("violations", state => program.CountOnCall(state) == 0)
            .Count("aborted", state => Race.ListRejected(state).Any())
            .CheckInvariants()
            .Build();
    }
}
