using System.Collections.Immutable;
using System.Globalization;
using System.Numerics;
using Interview.Simulation.Kernel;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.LostUpdate;

/// <summary>The facts of the scenario <c>lost-update</c>, all counted over every schedule.</summary>
internal static class LostUpdateFacts
{
    private const int Trials = 5_000;

    /// <summary>The largest final value: each of up to four clients adds 1.</summary>
    private const int MaxFinalValue = 4;

    public static void AddFacts(RunBuilder builder, ScheduleSpace space, Settings settings, Xoshiro256 random)
    {
        var finals = space.Distribution(state => state.Values[0]);
        var share = Fraction.Of(space.Right, space.Total);
        builder
            .Fact(
                "schedules",
                Whole(space.Total),
                Interleavings
                    .Count(settings.Whole(LostUpdateScenario.Clients), settings.Whole(LostUpdateScenario.Steps))
                    .Steps)
            .Fact("right", Whole(space.Right), ExplainCount("final value = acknowledged increments", space.Right))
            .Fact("wrong", Whole(space.Wrong), ExplainCount("final value < acknowledged increments", space.Wrong))
            .Fact(
                "right-share",
                new FractionValue(share),
                [new FormulaStep(
                    "Correct interleavings divided by all interleavings.", $"{space.Right} / {space.Total} = {share}")],
                space.Sample(Trials, random, space.System.KeepsPromise))
            .Fact("mean", new FractionValue(Mean(finals, space.Total)), MeanStep(finals, space.Total));
        for (var value = 1; value <= MaxFinalValue; value++)
        {
            var count = CountOf(finals, value);
            builder.Fact(
                string.Create(CultureInfo.InvariantCulture, $"final-{value}"),
                Whole(count),
                ExplainCount(string.Create(CultureInfo.InvariantCulture, $"final value = {value}"), count));
        }

        var refused = space.CountWhere(state => state.Threads.Any(thread => thread.End != ThreadEnd.None));
        var shortest = space.ShortestWrong();
        var mostLost = space.Distribution(LostUpdateProgram.Lost)[^1].Value;
        builder
            .Fact("refused", Whole(refused), ExplainCount("a client is rejected", refused))
            .Fact("most-lost", Whole(Math.Max(0, mostLost)))
            .Fact("decided-after", shortest is null ? new WordValue("never") : new WholeValue(shortest.DecidedAfter));
    }

    private static Fraction Mean(ImmutableArray<OutcomeCount> finals, BigInteger total)
    {
        var sum = BigInteger.Zero;
        foreach (var final in finals)
        {
            sum += final.Value * final.Count;
        }

        return Fraction.Of(sum, total);
    }

    private static FormulaStep MeanStep(ImmutableArray<OutcomeCount> finals, BigInteger total)
    {
        var sum =
            string.Join(" + ", finals.Select(final => FormattableString.Invariant($"{final.Value} * {final.Count}")));
        return new FormulaStep(
            "Each final value times the interleavings that end with it.", $"({sum}) / {total} = {Mean(finals, total)}");
    }

    private static BigInteger CountOf(ImmutableArray<OutcomeCount> finals, long value)
    {
        var count = BigInteger.Zero;
        foreach (var final in finals.Where(final => final.Value == value))
        {
            count += final.Count;
        }

        return count;
    }

    private static FormulaStep ExplainCount(string what, BigInteger count) =>
        new("Every interleaving is counted.", $"#({what}) = {count}");

    private static WholeValue Whole(BigInteger number) => new((int)number);
}
