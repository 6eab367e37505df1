using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel.Runs;
using Losses = Interview.Simulation.Formulas.Replication.FailoverLoss;

namespace Interview.Simulation.Scenarios.FailoverLoss;

/// <summary>A scenario that shows how many acknowledged writes a failover loses.</summary>
public sealed class FailoverLossScenario : IPlayableScenario
{
    internal const string Rate = "rate";
    internal const string Lag = "lag";
    internal const string Mode = "mode";
    internal const string Promoted = "promoted";

    /// <inheritdoc/>
    public string Id => "failover-loss";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "The leader crashes. Are any saved writes lost?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new WholeNumber(
            Rate, "Write rate", "How many writes a second the leader acknowledges.", "writes/s", 10, 5000, 1000),
        new DecimalNumber(
            Lag, "Lag", "The lag of a replica that the leader doesn't wait for.", "s", 0, 3600, 0.8m),
        new OneOf(
            Mode, "Replication",
            "When the leader acknowledges: immediately; when one of its two replicas has the write; or when a "
            + "majority of the three has it, and only those nodes can be elected.",
            ["async", "semi-sync", "any-1", "majority-log"]),
        new OneOf(
            Promoted, "Promoted replica",
            "Which replica becomes the leader: the one that acknowledged, if there is one, or the other.",
            ["acknowledging", "other"]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new("acknowledged-survive", "Every acknowledged write survives the crash.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Acknowledge after a replica has the write, and promote that replica",
            "The new leader then has every acknowledged write. Each write waits for a round trip, and blocks if no "
            + "replica answers. A leader that then continues alone, as MySQL's semi-sync does after its timeout, is "
            + "asynchronous again.",
            "mode=semi-sync&promoted=acknowledging"),
        new(
            "Promote the most up-to-date replica",
            "Waiting for one replica is no use if the other one is promoted. So the failover has to ask every replica "
            + "for its log position.",
            "promoted=acknowledging",
            "mode=semi-sync&promoted=other"),
        new(
            "Replicate the log to a majority",
            "Writes and elections both need a majority, and majorities overlap, so a node that's missing an "
            + "acknowledged write can't win. You need three nodes, and nothing commits unless two are up.",
            "mode=majority-log"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("lost", "Acknowledged writes lost", "Acknowledged writes that the new leader doesn't have.", "writes"),
        new("behind", "New leader's lag", "How far the new leader lags behind the acknowledged writes.", "s"),
        new("copies", "Copies when acknowledged", "How many nodes have a write when it is acknowledged.", "nodes"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many acknowledged writes are lost when the leader dies?", "lost", []),
        new("How many nodes have a write when it's acknowledged?", "copies", []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var rate = settings.Whole(Rate);
        var mode = settings.Text(Mode);
        var behind = IsBehind(mode, settings.Text(Promoted)) ? settings.Number(Lag) : 0;
        var lost = Losses.Lost(rate, behind);
        return new RunBuilder(this, settings, seed)
            .Fact("lost", Number(lost.Value), lost.Steps)
            .Fact("behind", Number(behind), new FormulaStep(Why(mode, behind), $"{Figure.Format(behind, 6)} s"))
            .Fact("copies", new WholeValue(mode == "async" ? 1 : 2), new FormulaStep(
                "The leader, and the replicas that it waits for.", mode == "async" ? "1 + 0 = 1" : "1 + 1 = 2"))
            .Verdict("acknowledged-survive", lost.Value == 0, Explain(rate, behind, lost.Value, mode))
            .Build(FailoverLossTrace.Build(rate, settings.Number(Lag), mode, settings.Text(Promoted), behind > 0));
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new FailoverSystem(
        settings.Text(Mode), settings.Text(Promoted), settings.Number(Lag) > 0).ToModel();

    /// <summary>Determines whether the new leader may lack acknowledged writes.</summary>
    public static bool IsBehind(string mode, string promoted) =>
        mode == "async" || (mode != "majority-log" && promoted == "other");

    private static string Why(string mode, decimal behind) => mode switch
    {
        "majority-log" => "Only a replica that has every acknowledged write can be elected.",
        _ when behind > 0 => "The leader didn't wait for the replica that is promoted.",
        "async" => "The replicas have no lag.",
        _ => "The new leader has every acknowledged write.",
    };

    private static string Explain(int rate, decimal behind, decimal lost, string mode)
    {
        if (lost == 0)
        {
            return $"None is lost. {Why(mode, behind)}";
        }

        var count = lost == 1 ? "1 acknowledged write is" : $"{ProseNumber.Of(lost, 3)} acknowledged writes are";
        var outcome = decimal.IsInteger(lost) ? "lost" : "lost on average";
        return $"{count} {outcome}: the new leader is "
            + $"{ProseNumber.Of(behind, 6)} s behind at {ProseNumber.Of(rate)} writes a second.";
    }

    private static FactValue Number(decimal number) => decimal.IsInteger(number)
        ? new WholeValue((int)number)
        : new DecimalValue((double)number, 3);
}
