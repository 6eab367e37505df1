using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Hashing;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.Ring;

/// <summary>The facts of the <c>ring</c> scenario: expected values, and results for 20,000 sample keys.</summary>
public static class RingFacts
{
    /// <summary>The maximum load on a node, as a multiple of its fair share.</summary>
    public const double MaxLoad = 1.5;

    /// <summary>The maximum number of needless moves: 2% of the keys. Maglev makes a few by design.</summary>
    public const int MaxNeedless = RingPlacement.Keys / 50;

    private const int MaxNodesListed = 10;

    internal static readonly FactDefinition Moved = new(
        "moved", "Expected to move", "The share of all keys that moves, on average over all hash functions.",
        string.Empty);

    internal static readonly FactDefinition Reshuffles = new(
        "reshuffles", "Old nodes swap keys", "Whether keys move between nodes that both stay.", string.Empty);

    private static readonly FactDefinition Donors = new(
        "donors", "Source nodes", "How many nodes give up sample keys.", "nodes");

    internal static readonly ImmutableArray<FactDefinition> Definitions =
    [
        Moved,
        new(
            "moved-sample", "Moved in the sample", "The share of the keys key-0 to key-19999 that moves.",
            string.Empty),
        Reshuffles,
        Donors,
        new("receivers", "Destination nodes", "How many nodes receive sample keys.", "nodes"),
        new("needless", "Moved needlessly", "Sample keys that move between two nodes that both stay.", "keys"),
        new(
            "imbalance", "Imbalance before", "The fullest node's sample keys before the change, divided by the mean.",
            "times"),
        new("imbalance-after", "Imbalance after", "The same ratio after the change.", "times"),
        new(
            "largest-expected", "Largest share expected",
            "The share of all keys that the fullest node has before the change, on average.", string.Empty),
        new(
            "spread", "Relative spread",
            "Standard deviation of a node's share before the change, divided by its mean.", string.Empty),
    ];

    internal static void AddFacts(RunBuilder builder, RingPlacement placement, KeyMovement movement, ulong seed)
    {
        var moved = Expected(placement);
        var largest = Largest(placement);
        var spread = Spread(placement);
        builder
            .Fact(Moved.Name, new FractionValue(moved.Value), moved.Steps, Sample(placement, seed))
            .Fact(Reshuffles.Name, new YesNoValue(movement.Needless > 0), new FormulaStep(
                "Sample keys that move between nodes that both stay.", $"{movement.Needless}"))
            .Fact(
                "moved-sample",
                new DecimalValue(movement.Share.ToDouble(), 5),
                new FormulaStep(
                    "Sample keys that change owners.",
                    $"{movement.Moved} / {movement.Keys} = {Figure.Percent(movement.Share.ToDouble(), 3)}"))
            .Fact(Donors.Name, new WholeValue(movement.Donors), ListCounts(placement, "leave", movement.Given))
            .Fact(
                "receivers", new WholeValue(movement.Receivers), ListCounts(placement, "arrive at", movement.Received))
            .Fact("needless", new WholeValue(movement.Needless), new FormulaStep(
                "Keys that move neither to an added node nor from a removed one.",
                $"{movement.Needless} of {movement.Moved} moved keys"));
        Imbalance(builder, "imbalance", placement.Before, placement.NodesBefore);
        Imbalance(builder, "imbalance-after", placement.After, placement.NodesAfter);
        builder
            .Fact("largest-expected", largest.Value, largest.Steps)
            .Fact("spread", new DecimalValue(spread.Value, 4), spread.Steps);
    }

    /// <summary>
    /// Returns a description of the most loaded node, before or after the change, and its multiple of the fair share.
    /// </summary>
    internal static (string Node, double Load) Fullest(RingPlacement placement)
    {
        var before = Heaviest(placement, placement.Before, placement.NodesBefore, "before");
        var after = Heaviest(placement, placement.After, placement.NodesAfter, "after");
        return before.Load >= after.Load ? before : after;
    }

    internal static string Balance(string node, double load) =>
        $"{node} the change, at most {ProseNumber.Rounded(load, 1, MaxLoad)} times the fair share.";

    /// <summary>
    /// Estimates the moved share for modulo hashing only. Keys on one ring aren't independent trials.
    /// </summary>
    private static Estimate? Sample(RingPlacement placement, ulong seed)
    {
        if (placement.Scheme != "mod" || !placement.Changes)
        {
            return null;
        }

        return new(() => HashingExpectation.SampleMovedByModulo(
            placement.NodesBefore, placement.NodesAfter, RingPlacement.Keys, new Xoshiro256(seed)));
    }

    private static Explained<Fraction> Expected(RingPlacement placement) => placement.Scheme switch
    {
        _ when !placement.Changes => new(Fraction.Of(0, 1), [new("No node joins or leaves.", "0")]),
        "mod" => HashingExpectation.MovedByModulo(placement.NodesBefore, placement.NodesAfter),
        "maglev" => MovedByMaglev(placement.NodesBefore, placement.NodesAfter),
        "slots" => MovedBySlots(placement),
        _ => HashingExpectation.MovedAtLeast(placement.NodesBefore, placement.NodesAfter),
    };

    private static Explained<Fraction> MovedBySlots(RingPlacement placement)
    {
        var (slots, step) = CountMovedSlots(placement);
        var share = Fraction.Of(slots, HashSlot.Count);
        return new(share, [step, new("Their share of all slots.", $"{slots} / {HashSlot.Count} = {share}")]);
    }

    private static (int Slots, FormulaStep Step) CountMovedSlots(RingPlacement placement)
    {
        if (placement.Adds)
        {
            var taken = HashSlot.Count / placement.NodesAfter;
            var formula = $"floor({HashSlot.Count} / {placement.NodesAfter}) = {taken}";
            return (taken, new("The slots that the new node takes.", formula));
        }

        var freed = SlotTable.Even(HashSlot.Count, placement.NodesBefore).Sizes[^1];
        var step = new FormulaStep(
            "The removed node's slots, assuming an even split.",
            $"{HashSlot.Count} / {placement.NodesBefore}, whole: {freed}");
        return (freed, step);
    }

    private static Explained<Fraction> MovedByMaglev(int before, int after)
    {
        var oldTable = NumberedNodes.GetMaglevTable(before);
        var newTable = NumberedNodes.GetMaglevTable(after);
        var changed = oldTable.Where((node, entry) => newTable[entry] != node).Count();
        return new(
            Fraction.Of(changed, oldTable.Length),
            [new("The table entries that point to a different node afterward.", $"{changed} / {oldTable.Length}")]);
    }

    private static Explained<FactValue> Largest(RingPlacement placement)
    {
        if (placement is { Scheme: "ring", Points: 1 })
        {
            var (value, steps) = HashingExpectation.LargestArc(placement.NodesBefore);
            return new(new DecimalValue(value, 4), steps);
        }

        if (placement.Scheme == "ring")
        {
            return new(
                new WordValue("no closed form"),
                [new("There's only a formula for one point per node. With more, see the relative spread.", "v > 1")]);
        }

        return new(
            new DecimalValue(1.0 / placement.NodesBefore, 4),
            [new("Hashes fall evenly on all nodes.", $"1 / {placement.NodesBefore}")]);
    }

    private static Explained<double> Spread(RingPlacement placement) => placement.Scheme == "ring"
        ? HashingExpectation.RelativeSpread(placement.NodesBefore, placement.Points)
        : new(0, [new("Every node is given the same share of the hashes, to within one slot.", "0")]);

    private static void Imbalance(RunBuilder builder, string name, ImmutableArray<int> owners, int nodes)
    {
        var max = RingPlacement.Counts(owners, nodes).Max();
        var imbalance = (double)max * nodes / owners.Length;
        builder.Fact(name, new DecimalValue(imbalance, 4), new FormulaStep(
            "The fullest node's keys divided by the mean.",
            $"{max} / ({owners.Length} / {nodes}) = {Figure.Format(imbalance, 4)}"));
    }

    private static (string Node, double Load) Heaviest(
        RingPlacement placement, ImmutableArray<int> owners, int nodes, string when)
    {
        var counts = RingPlacement.Counts(owners, nodes);
        var max = counts.Max();
        var description = $"{placement.GetName(counts.IndexOf(max))} has {ProseNumber.Of(max)} of the "
            + $"{ProseNumber.Of(owners.Length)} sample keys {when}";
        var load = (double)max * nodes / owners.Length;
        return (description, load);
    }

    private static FormulaStep ListCounts(RingPlacement placement, string verb, ImmutableArray<int> counts)
    {
        var entries = counts.Index().Where(item => item.Item > 0)
            .Select(item => $"{placement.GetName(item.Index)} {item.Item}").ToArray();
        var list = entries.Length == 0 ? "none" : string.Join(", ", entries.Take(MaxNodesListed));
        if (entries.Length > MaxNodesListed)
        {
            list += $" and {ProseNumber.Count(entries.Length - MaxNodesListed, "more node")}";
        }

        return new($"Keys that {verb} each node.", list);
    }
}
