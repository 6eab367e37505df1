using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.QuorumInversion;

/// <summary>The facts of the scenario <c>quorum-inversion</c>.</summary>
internal static class InversionFacts
{
    public static readonly FactDefinition FirstNew = new(
        "first-new", "First read is new", "The chance that the first read returns the new value.", string.Empty);

    public static readonly FactDefinition SecondOld = new(
        "second-old",
        "Second read is old",
        "The chance that the second read returns the old value, given that the first returned the new one.",
        string.Empty);

    public static readonly FactDefinition Inversion = new(
        "inversion",
        "New, then old",
        "The chance that the two reads return the new value and then the old.",
        string.Empty);

    public static readonly FactDefinition Pairs = new(
        "pairs",
        "Pairs of read quorums",
        "How many equally likely pairs of replica sets the two reads can ask.",
        "pairs");

    public static readonly FactDefinition InvertedPairs = new(
        "inverted-pairs",
        "Pairs that go backward",
        "How many of these pairs read the new value and then the old.",
        "pairs");

    public static readonly FactDefinition Possible = new(
        "possible",
        "Can go backward",
        "Whether a later read can return the old value after one returned the new.",
        string.Empty);

    public static readonly FactDefinition Acknowledged = new(
        "acknowledged",
        "Write is acknowledged",
        "Whether enough replicas have stored the write.",
        string.Empty);

    public static readonly ImmutableArray<FactDefinition> Definitions =
        [FirstNew, SecondOld, Inversion, Pairs, InvertedPairs, Possible, Acknowledged];

    private const int Trials = 20_000;
    private const string NoneIsNew = "no first read is new";

    public static void AddTo(RunBuilder run, InversionModel model, ulong seed)
    {
        var pairs = model.Pairs.Length;
        var inverted = model.Inverted.Length;
        var newFirst = model.PairsThatReadNewFirst;
        var steps = Steps(model);
        var firstReadStep = steps[0];
        var secondReadStep = steps[1];
        run.Fact(FirstNew.Name, new FractionValue(Fraction.Of(newFirst, pairs)), firstReadStep)
            .Fact(
                SecondOld.Name,
                newFirst == 0 ? new WordValue(NoneIsNew) : new FractionValue(Fraction.Of(inverted, newFirst)),
                secondReadStep)
            .Fact(Inversion.Name, new FractionValue(Fraction.Of(inverted, pairs)), steps, Sample(model, seed))
            .Fact(Pairs.Name, new WholeValue(pairs), CountOfPairs(model))
            .Fact(InvertedPairs.Name, new WholeValue(inverted), new FormulaStep(
                "All pairs are equally likely, so the chance is their share of the total.",
                $"{Fraction.Of(inverted, pairs)} * {pairs} = {inverted}"))
            .Fact(Possible.Name, new YesNoValue(inverted > 0), secondReadStep)
            .Fact(
                Acknowledged.Name,
                new YesNoValue(model.IsAcknowledged),
                new FormulaStep(
                    "The write is acknowledged once W replicas have stored it.",
                    $"{model.Progress} {(model.IsAcknowledged ? ">=" : "<")} {model.WriteQuorum} = W"));
    }

    private static ImmutableArray<FormulaStep> Steps(InversionModel model)
    {
        var pairs = model.Pairs.Length;
        var inverted = model.Inverted.Length;
        var newFirst = model.PairsThatReadNewFirst;
        var product = newFirst == 0
            ? "0"
            : $"{Fraction.Of(newFirst, pairs)} * {Fraction.Of(inverted, newFirst)} = {Fraction.Of(inverted, pairs)}";
        return
        [
            ExplainFirstRead(model),
            ExplainSecondRead(model, inverted, newFirst),
            new(
                "An inversion happens when the first read returns the new value and the second returns the old one.",
                product),
        ];
    }

    private static FormulaStep ExplainFirstRead(InversionModel model)
    {
        var n = model.Replicas;
        var p = model.Progress;
        var r = model.ReadQuorum;
        var chance = Fraction.Of(model.PairsThatReadNewFirst, model.Pairs.Length);
        if (model.HasLeader)
        {
            return new(
                "The leader answers from committed writes: those that W replicas have stored.",
                $"{p} {(model.IsAcknowledged ? ">=" : "<")} {model.WriteQuorum}: {chance}");
        }

        return new(
            "The first read is new unless its set avoids every replica that has the write.",
            $"1 - C({n} - {p}, {r}) / C({n}, {r}) = "
            + $"1 - {Quotient(n - p, n, r)} = {chance}");
    }

    private static FormulaStep ExplainSecondRead(InversionModel model, int inverted, int newFirst)
    {
        var n = model.Replicas;
        var p = model.Progress;
        var r = model.ReadQuorum;
        if (model.HasLeader)
        {
            return new("Both reads ask the leader, and what is committed stays committed.", "0");
        }

        var chance = Fraction.Of(inverted, newFirst);
        return model switch
        {
            { Readers: QuorumInversionScenario.SameSet } =>
                new("The second read asks the set that has just answered with the new value.", $"{chance}"),
            { WriteBack: true } => new(
                "Before it returned, the first read stored the new value on its own R replicas. The second read is "
                + "old only if its set avoids both these and the write's replicas; two sets of R share a replica if 2 "
                + "R > N.",
                $"2 * {r} {(2 * r > n ? ">" : "<=")} {n}; {inverted} of {newFirst} pairs = {chance}"),
            _ => new(
                "The second read picks a new set and is old if the set avoids every replica that has the write.",
                $"C({n} - {p}, {r}) / C({n}, {r}) = {Quotient(n - p, n, r)}"),
        };
    }

    /// <summary>Formats a ratio of subset counts, followed by its lowest terms if they differ.</summary>
    private static string Quotient(int among, int all, int size)
    {
        var part = Combinations.Count(among, size);
        var whole = Combinations.Count(all, size);
        var written = $"{part}/{whole}";
        var reduced = Fraction.Of(part, whole).ToString();
        return written == reduced ? written : $"{written} = {reduced}";
    }

    private static FormulaStep CountOfPairs(InversionModel model) => model.Readers switch
    {
        QuorumInversionScenario.Leader => new("Both reads ask the leader: there's only one possibility.", "1"),
        QuorumInversionScenario.SameSet => new(
            "Both reads ask one set of R replicas.", $"C({model.Replicas}, {model.ReadQuorum}) = {model.Pairs.Length}"),
        _ => new(
            "Each read picks a random set of R replicas.",
            $"C({model.Replicas}, {model.ReadQuorum})^2 = {model.Sets.Length}^2 = {model.Pairs.Length}"),
    };

    private static Estimate Sample(InversionModel model, ulong seed)
    {
        var random = new Xoshiro256(seed);
        var hits = 0;
        for (var i = 0; i < Trials; i++)
        {
            var first = model.Sets[random.Below(model.Sets.Length)];
            var second = first;
            if (model.Readers != QuorumInversionScenario.SameSet)
            {
                second = model.Sets[random.Below(model.Sets.Length)];
            }

            if (model.ReadsNew(first) && !model.MeetsAfter(first, second))
            {
                hits++;
            }
        }

        return new Estimate(hits, Trials);
    }
}
