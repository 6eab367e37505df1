using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.MonotonicReads;

/// <summary>The facts of the scenario <c>monotonic-reads</c>.</summary>
internal static class MonotonicReadsFacts
{
    public static readonly FactDefinition Values = new(
        "values", "Counts seen", "What the ten reads show, in order.", string.Empty);

    public static readonly FactDefinition Drops = new(
        "drops",
        "Drops",
        "How many reads show less than the previous one. With random routing, this is the average.",
        "reads");

    public static readonly FactDefinition PairDrop = new(
        "pair-drop", "Chance of a drop", "The share of the nine pairs of consecutive reads that go backward.",
        string.Empty);

    public static readonly FactDefinition CanGoBack = new(
        "can-go-back", "Can go backward", "Whether some read can show less than an earlier one.", string.Empty);

    public static readonly FactDefinition PassedOn = new(
        "passed-on",
        "Forwarded reads",
        "How many reads need a second hop because the first replica is behind.",
        "reads");

    public static readonly ImmutableArray<FactDefinition> Definitions = [Values, Drops, PairDrop, CanGoBack, PassedOn];

    private const int Pairs = MonotonicReadsModel.Reads - 1;
    private const int Trials = 10_000;

    /// <summary>The number of ways to route two consecutive reads to two replicas.</summary>
    private const int RoutesPerPair = 4;

    public static void AddFacts(RunBuilder run, MonotonicReadsModel model, ulong seed)
    {
        var lagStep = ExplainLagDifference(model);
        var (drops, countStep) = CountDrops(model);
        FactValue values = new WordValue(model.IsRandom ? "drawn anew in each run" : model.Values);
        run.Fact(Values.Name, values, new FormulaStep("At second t a replica shows t - lag.", Example(model)))
            .Fact(Drops.Name, Number(drops), lagStep, countStep)
            .Fact(CanGoBack.Name, new YesNoValue(!model.Verdict.Holds), lagStep)
            .Fact(PassedOn.Name, new WholeValue(model.Shown.Count(read => read.Asked != read.Answers)), lagStep);
        AddPairDrop(run, model, drops, lagStep, seed);
    }

    private static (Fraction Drops, FormulaStep Step) CountDrops(MonotonicReadsModel model)
    {
        if (!model.IsRandom)
        {
            var count = Fraction.Of(model.Drops, 1);
            return (count, new("Reads that show less than the one just before.", $"{model.Values}: {count}"));
        }

        var mean = Fraction.Of(model.CanPairDrop ? Pairs : 0, RoutesPerPair);
        var chancePerPair = model.CanPairDrop ? "1/4" : "0";
        return (mean, new("The mean over nine pairs.", $"{Pairs} * {chancePerPair} = {mean}"));
    }

    private static void AddPairDrop(
        RunBuilder run, MonotonicReadsModel model, Fraction drops, FormulaStep lagStep, ulong seed)
    {
        var share = Fraction.Of(drops.Numerator, drops.Denominator * Pairs);
        if (!model.IsRandom)
        {
            var countStep = new FormulaStep("Drops among the nine pairs.", $"{drops} / {Pairs} = {share}");
            run.Fact(PairDrop.Name, new FractionValue(share), [lagStep, countStep], null);
            return;
        }

        var backwardRoutes = model.CanPairDrop ? 1 : 0;
        var step = new FormulaStep(
            "There are four ways to route two reads. Only fresher replica, then staler replica, can go backward.",
            $"{backwardRoutes} / 4 = {share}");
        run.Fact(PairDrop.Name, new FractionValue(share), [lagStep, step], Sample(model, seed));
    }

    private static FactValue Number(Fraction number) =>
        number.IsWhole ? new WholeValue((int)number.Numerator) : new FractionValue(number);

    private static Estimate Sample(MonotonicReadsModel model, ulong seed)
    {
        var random = new Xoshiro256(seed);
        var drops = 0;
        for (var trial = 0; trial < Trials; trial++)
        {
            var firstLag = model.GetLag(random.Below(2));
            var secondLag = model.GetLag(random.Below(2));
            if (secondLag - firstLag > model.IntervalSeconds)
            {
                drops++;
            }
        }

        return new Estimate(drops, Trials);
    }

    private static FormulaStep ExplainLagDifference(MonotonicReadsModel model) => new(
        "Switching to the staler replica goes backward if the lags differ by more than the time between reads.",
        $"|{model.GetLag(0)} - {model.GetLag(1)}| = {model.LagDifference} {(model.CanPairDrop ? ">" : "<=")} "
        + $"{model.IntervalSeconds}");

    private static string Example(MonotonicReadsModel model) =>
        $"at second {MonotonicReadsModel.Start}: A shows {MonotonicReadsModel.Start - model.GetLag(0)}, "
        + $"B shows {MonotonicReadsModel.Start - model.GetLag(1)}";
}
