using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.Partition;

/// <summary>The facts of the scenario <c>partition</c>.</summary>
internal static class PartitionFacts
{
    public static readonly FactDefinition Majority = new(
        "majority", "Majority", "The smallest number of votes that is more than half.", "votes");

    public static readonly FactDefinition Writers = new(
        "writers", "Who can write", "The sides that acknowledge writes during the split.", string.Empty);

    public static readonly FactDefinition Served = new(
        "served", "Clients served", "The share of the clients that get answers during the split.", string.Empty);

    public static readonly FactDefinition Unserved = new(
        "unserved", "Time without service", "The total time that clients go without answers.", "client-seconds");

    public static readonly FactDefinition Conflicts = new(
        "conflicts", "Conflicts", "How many keys have acknowledged writes on more than one side.", "keys");

    public static readonly FactDefinition StaleReads = new(
        "stale-reads",
        "Stale reads",
        "How many clients miss the latest acknowledged write when they read their key after all writes are done.",
        "reads");

    public static readonly FactDefinition Readers = new(
        "readers", "Who can read", "The sides that answer reads during the split.", string.Empty);

    public static readonly ImmutableArray<FactDefinition> Definitions =
        [Majority, Writers, Served, Unserved, Conflicts, StaleReads, Readers];

    private const string Nobody = "nobody";
    private const string EverySide = "every side";
    private const string TwoSides = "two of three sides";

    public static readonly ImmutableArray<string> WriterWords =
        ["side A", "side B", "side C", Nobody, EverySide, TwoSides];

    public static void AddFacts(PartitionModel model, RunBuilder run)
    {
        var served = model.Served.Length;
        var share = Fraction.Of(served, model.Nodes);
        var unserved = (model.Nodes - served) * model.Seconds;
        var votes = model.Sides.Select((_, side) => $"{PartitionModel.Name(side)} {model.GetVotes(side)}");
        var votesStep = new FormulaStep(
            model.OnlyMajority ? "Only a side with a majority accepts writes." : model.WhyProgress,
            $"votes: {string.Join(", ", votes)}; majority {model.Majority}");
        run
            .Fact(
                Majority.Name,
                new WholeValue(model.Majority),
                new FormulaStep("More than half of all votes.", $"floor({model.Votes} / 2) + 1 = {model.Majority}"))
            .Fact(Writers.Name, new WordValue(DescribeSides(model, model.Writers)), votesStep)
            .Fact(Readers.Name, new WordValue(DescribeSides(model, model.Readers)))
            .Fact(
                Served.Name,
                new FractionValue(share),
                votesStep,
                new FormulaStep(
                    "A client is served if its node's side answers.",
                    $"{served} / {model.Nodes} = {share}"))
            .Fact(
                Unserved.Name,
                new WholeValue(unserved),
                new FormulaStep(
                    "Clients without service times the length of the split.",
                    $"({model.Nodes} - {served}) * {model.Seconds} s = {unserved}"))
            .Fact(
                Conflicts.Name,
                new WholeValue(model.ConflictingKeys.Length),
                new FormulaStep(
                    "Client i writes key 1 + (i - 1) mod K.",
                    $"keys written on two sides: {model.ConflictingKeys.Length}"))
            .Fact(
                StaleReads.Name,
                new WholeValue(model.StaleReaders.Length),
                new FormulaStep(
                    "A read is stale if the latest write to its key was acknowledged on another side.",
                    $"{model.StaleReaders.Length} of {model.Nodes} clients"));
    }

    private static string DescribeSides(PartitionModel model, ImmutableArray<int> sides)
    {
        if (sides.IsEmpty)
        {
            return Nobody;
        }

        if (sides.Length == model.Sides.Length)
        {
            return EverySide;
        }

        return sides.Length == 2 ? TwoSides : $"side {PartitionModel.Name(sides[0])}";
    }
}
