using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.ReadYourWrites;

/// <summary>The facts of the scenario <c>read-your-writes</c>.</summary>
internal static class ReadYourWritesFacts
{
    public static readonly FactDefinition StaleReads = new(
        "stale-reads", "Stale reads", "How many of the 30 reads miss the client's own write.", "reads");

    public static readonly FactDefinition FirstStale = new(
        "first-stale", "First stale read", "The time of the first read that misses the write.", "seconds");

    public static readonly FactDefinition LastStale = new(
        "last-stale", "Last stale read", "The time of the last read that misses the write.", "seconds");

    public static readonly FactDefinition LeaderReads = new(
        "leader-reads", "Reads at the leader", "How many of the 30 reads the leader has to answer.", "reads");

    public static readonly FactDefinition LateChance = new(
        "late-chance",
        "Chance that the window is too short",
        "The chance that the write is still missing when the window ends, if the lag is exponentially distributed "
        + "with the configured mean.",
        string.Empty);

    public static readonly ImmutableArray<FactDefinition> Definitions =
        [StaleReads, FirstStale, LastStale, LeaderReads, LateChance];

    private const int Trials = 10_000;

    private static readonly WordValue None = new("none");

    public static void AddFacts(RunBuilder run, ReadYourWritesModel model, ulong seed)
    {
        var staleSteps = ExplainStaleReads(model);
        FactValue first = model.StaleReads.IsEmpty ? None : new WholeValue(model.StaleReads[0]);
        FactValue last = model.StaleReads.IsEmpty ? None : new WholeValue(model.StaleReads[^1]);
        run.Fact(StaleReads.Name, new WholeValue(model.StaleReads.Length), staleSteps)
            .Fact(FirstStale.Name, first, staleSteps)
            .Fact(LastStale.Name, last, staleSteps)
            .Fact(LeaderReads.Name, new WholeValue(model.LeaderReads), ExplainLeaderReads(model));
        AddLateChance(run, model, seed);
    }

    private static FormulaStep ExplainLeaderReads(ReadYourWritesModel model)
    {
        if (model.ReplicaFrom is { } from)
        {
            return new FormulaStep(
                $"The leader answers the reads before second {from}, and replicas answer the rest.",
                $"min({from}, {ReadYourWritesModel.Reads}) = {model.LeaderReads}");
        }

        return new FormulaStep("The leader answers every read.", $"{model.LeaderReads} of {ReadYourWritesModel.Reads}");
    }

    private static ImmutableArray<FormulaStep> ExplainStaleReads(ReadYourWritesModel model)
    {
        var end = Math.Min(model.Lag, ReadYourWritesModel.Reads);
        var from = Math.Min(model.ReplicaFrom ?? end, end);
        return
        [
            ExplainLeaderReads(model),
            new(
                $"A replica has the write from second {model.Lag} on. A read is stale if a replica answers it earlier, "
                + $"from second {from} up to but not including second {end}.",
                $"{end} - {from} = {end - from}"),
        ];
    }

    /// <summary>Adds the chance that an exponential lag outlasts the window, which is exp(-window / mean).</summary>
    private static void AddLateChance(RunBuilder run, ReadYourWritesModel model, ulong seed)
    {
        var mean = model.Lag;
        var window = model.Window;
        var chance = mean == 0 ? 0 : Math.Exp(-(double)window / mean);
        var random = new Xoshiro256(seed);
        var lateCount = 0;
        for (var trial = 0; trial < Trials; trial++)
        {
            var lag = -mean * Math.Log(1 - random.NextDouble());
            if (lag > window)
            {
                lateCount++;
            }
        }

        var value = chance.ToString("0.####", CultureInfo.InvariantCulture);
        var formula = mean == 0 ? "no lag, so 0" : $"exp(-{window} / {mean}) = {value}";
        run.Fact(
            LateChance.Name,
            new DecimalValue(chance, 4),
            [new("The chance that an exponential lag is longer than the window: exp(-window / mean).", formula)],
            new Estimate(lateCount, Trials));
    }
}
