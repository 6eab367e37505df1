using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Replication;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Traces;
using static Interview.Simulation.Scenarios.MultiLeader.ConflictPolicies;

namespace Interview.Simulation.Scenarios.MultiLeader;

/// <summary>A scenario that shows how often writes in two active regions conflict, and which are lost.</summary>
internal sealed class MultiLeaderScenario : IPlayableScenario
{
    internal const string Rate = "rate";
    internal const string Delay = "delay";
    internal const string Policy = "policy";

    private const int Trials = 20_000;

    /// <inheritdoc/>
    public string Id => "multi-leader";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Active-active: two regions write the same key";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new DecimalNumber(
            Rate, "L, write rate", "How often each of the two regions writes the key, at random moments.", "writes/s",
            0.1m, 10, 1),
        new WholeNumber(Delay, "d, delay", "How long a write takes to reach the other region.", "ms", 10, 500, 100),
        new OneOf(
            Policy, "Policy",
            "How conflicts are handled: the write with the latest timestamp wins, every key has a home region that "
            + "takes all its writes, concurrent values are merged, or each region applies whatever arrives.",
            [LastWriteWins, HomeRegion, Merge, LastArrival]),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new("no-silent-loss", "No acknowledged write disappears without a trace.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Give each key a home region",
            "One region orders all writes to the key, so none conflict. Writers in other regions wait for a round "
            + "trip, and can't write while the home region is unreachable.",
            "policy=home-region"),
        new(
            "Use a mergeable data type",
            "Concurrent writes are both kept and combined by a rule that gives every region the same value. Not all "
            + "data has such a rule, and the merged value may be one that no client wrote.",
            "policy=merge"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new("conflict-share", "Writes in conflict", "The share of writes with a conflicting write elsewhere.", ""),
        new("lost-share", "Writes lost", "The share of acknowledged writes that a concurrent one overwrites.", ""),
        new("west", "Value in the west", "What the west has after the two writes in the run shown.", ""),
        new("east", "Value in the east", "What the east has after the two writes in the run shown.", ""),
        new("wait", "Cross-region wait", "How long a write in the east waits for the west.", "milliseconds"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What share of the writes has a conflicting write in the other region?", "conflict-share", []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var rate = (double)settings.Number(Rate);
        var delay = settings.Whole(Delay);
        var policy = settings.Text(Policy);
        var random = new Xoshiro256(seed);
        var builder = new RunBuilder(this, settings, seed);
        if (policy == HomeRegion)
        {
            builder.Fact("conflict-share", new DecimalValue(0, 4), new FormulaStep(
                "The home region puts all writes to the key in one order.", "0"));
        }
        else
        {
            var share = WriteConflict.Share(rate, delay);
            builder.Fact("conflict-share", new DecimalValue(share.Value, 4), share.Steps,
                WriteConflict.Sample(rate, delay, Trials, random.Split()));
        }

        var lost = GetLostShare(policy, rate, delay);
        var sampled = policy switch
        {
            LastWriteWins => WriteConflict.SampleLost(rate, delay, Trials, random.Split()),
            LastArrival => WriteConflict.Sample(rate, delay, Trials, random.Split()),
            _ => null,
        };
        var trace = MultiLeaderTrace.Build(policy, delay, random.Split());
        return builder
            .Fact("lost-share", new DecimalValue(lost.Value, 4), lost.Steps, sampled)
            .Fact("west", GetFinalValue(trace, "west"))
            .Fact("east", GetFinalValue(trace, "east"))
            .Fact("wait", MeasureWait(trace))
            .Verdict("no-silent-loss", !LosesWrites(policy), Explain(policy, lost.Value))
            .Build(trace);
    }

    /// <inheritdoc/>
    public IModel Model(Settings settings) => new TwoLeaderSystem(settings.Text(Policy)).ToModel();

    private static Explained<double> GetLostShare(string policy, double rate, int delay) => policy switch
    {
        LastWriteWins => WriteConflict.LostShare(rate, delay),
        LastArrival => WriteConflict.Share(rate, delay), // Each side of a conflict overwrites the other.
        _ => new(0, [new FormulaStep(Explain(policy, lost: 0), "0")]),
    };

    private static WordValue GetFinalValue(Trace trace, string region)
    {
        var events = trace.Events.Where(traceEvent => trace.Lanes[traceEvent.Lane].Id == region);
        return new WordValue(events.SelectMany(traceEvent => traceEvent.Changes).Last().Value);
    }

    /// <summary>Measures the time from the eastern client's request to its acknowledgment.</summary>
    private static WholeValue MeasureWait(Trace trace)
    {
        var events = trace.Events.Where(traceEvent => trace.Lanes[traceEvent.Lane].Id == "C2").ToList();
        return new WholeValue((int)(events[^1].AtMicroseconds - events[0].AtMicroseconds)!.Value / 1000);
    }

    private static string Explain(string policy, double lost) => policy switch
    {
        LastWriteWins =>
            $"{Figure.Percent(lost, 2)} of the writes are acknowledged and then discarded for a later timestamp that "
            + "their writers never saw.",
        LastArrival =>
            $"{Figure.Percent(lost, 2)} of the writes are overwritten in their own region, and the regions disagree.",
        Merge => "Concurrent writes are combined, and none is discarded.",
        _ => "Every write follows the one before it.",
    };
}
