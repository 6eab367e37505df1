using System.Collections.Immutable;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Saga;
using Interview.Simulation.Kernel.Runs;

namespace Interview.Simulation.Scenarios.Saga;

/// <summary>A scenario in which a saga's step fails and the earlier steps are compensated.</summary>
public sealed class SagaScenario : IPlayableScenario, IHasDisplayNames
{
    internal const string Steps = "n";
    public const string Failing = "k";
    public const string FailureRate = "q";
    internal const string Retry = "retry";
    public const string Pending = "pending";
    public const string Reader = "reader";
    public const string Pivot = "pivot";
    internal const string AllDone = "all done";
    internal const string AllCompensated = "all compensated";
    public const string HalfCompensated = "half compensated";

    /// <inheritdoc/>
    public string Id => "saga";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "One booking fails. What happens to the trip?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Steps, "Steps", "How many local transactions the saga has, one after the other.", "steps", 2, 8, 6),
        new WholeNumber(
            Failing, "Failing step", "The step that fails permanently, or 0 for none.", "steps", 0, 8, 3, Steps),
        new DecimalNumber(
            FailureRate, "Compensation failure rate", "The chance that one compensation attempt fails.",
            string.Empty, 0m, 0.9m, 0.5m),
        new Switch(
            Retry, "Retry compensations", "A failed compensation is retried until it succeeds.", true),
        new Switch(
            Pending, "Pending states", "Each step's result is marked as pending until all steps are done.", false),
        new Switch(
            Reader, "Concurrent reader",
            "Another transaction reads what step 1 did, such as a reservation of stock, and acts on it unless it is "
            + "pending.",
            true),
        new WholeNumber(
            Pivot, "Irreversible step", "The step that has no compensation, or 0 for none.", "steps", 0, 8, 0, Steps),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new("all-or-nothing", "Eventually, either every step completes or every completed step is compensated."),
        new("no-dirty-read", "No reader acts on a state that is undone later."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Mark intermediate results as pending",
            "A reader can tell a reservation from a sale and waits, or asks again. Every reader has to understand "
            + "the pending state, and clearing it takes one more local transaction per step.",
            $"{Pending}={Switch.On}"),
        new(
            "Retry compensations, and make them idempotent",
            "An attempt that fails is repeated until it succeeds, and repeating one that succeeded changes nothing. "
            + "You have to store the saga's progress durably, and an operator has to handle any saga that never "
            + "succeeds.",
            $"{Retry}={Switch.On}",
            $"{Retry}={Switch.Off}&{Reader}={Switch.Off}"),
        new(
            "Put the step that cannot be undone last",
            "An email or a payout has no compensation. If it runs after every step that can fail, it needs none, "
            + "and is retried until it succeeds. That rule now dictates the order of the steps, whatever the "
            + "business would prefer."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(
            "committed", "Local transactions",
            "How many steps and compensations commit, if every compensation succeeds.",
            "transactions"),
        new("forward", "Steps done", "How many steps commit before the saga starts to compensate.", "steps"),
        new("compensations", "Compensations", "How many steps have to be compensated.", "compensations"),
        new(
            "mean-attempts", "Attempts per compensation", "The mean number of attempts for one compensation.",
            "attempts"),
        new(
            "total-attempts", "Total attempts", "The mean number of attempts for all compensations together.",
            "attempts"),
        new(
            "clean-chance", "Chance of a clean outcome", "The chance that all steps are done or all are compensated.",
            string.Empty),
        new(
            "outcome", "Worst outcome", "How the saga ends if the first compensation fails on its first attempt.",
            string.Empty),
        new("dirty-read", "Misled reader", "Whether the reader acts on a state that is undone later.", string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many local transactions commit in total, if each compensation eventually succeeds?", "committed", []),
        new("How many attempts does one compensation take on average?", "mean-attempts", []),
        new("Does the reader act on a state that is undone later?", "dirty-read", ["yes", "no"]),
        new(
            "How does the saga end if the first compensation fails on its first attempt?",
            "outcome",
            [AllDone, AllCompensated, HalfCompensated]),
    ];

    /// <inheritdoc/>
    public IModel Model(Settings settings)
    {
        var options = SagaRuns.ReadOptions(settings) with { MaxFailures = 1 };
        var system = new ClusterSystem<SagaProcess, SagaMessage>(
            new SagaNode(options), new ClusterOptions(options.Processes, Network.Unordered));
        return new Model<ClusterState<SagaProcess, SagaMessage>, ClusterAction>(
            system,
            system,
            SagaPromises.Ends with { Name = "all-or-nothing" },
            SagaPromises.IsIsolated with { Name = "no-dirty-read" });
    }

    IEnumerable<(string Code, string Text)> IHasDisplayNames.DisplayNames =>
        [("saga", "")];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var runs = new SagaRuns(settings, seed);
        var builder = new RunBuilder(this, settings, seed);
        new SagaFacts(settings, runs).AddFacts(builder, seed);
        var outcomeReason = runs.IsClean
            ? $"Even in the worst run the outcome is: {runs.Outcome}."
            : runs.DescribeLeftovers();
        var readerReason = runs.IsMisled
            ? "The reader acts on what step 1 did while later steps are unfinished, and step 1 is undone."
            : "No reader acts on a state that is undone.";
        return builder
            .Verdict("all-or-nothing", runs.IsClean, outcomeReason)
            .Verdict("no-dirty-read", !runs.IsMisled, readerReason)
            .Build(runs.Trace());
    }
}
