using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.CounterMerge;

namespace Interview.Playback.Narrators.Logs;

internal sealed class CounterMergeNarrator : SnapshotsNarrator
{
    // These are indexes of events in the trace.
    private const int BothAddedEvent = 1;
    private const int BothSentEvent = 3;

    protected override string[] Hues => ["A", "B"];

    protected override string Stage => $"{NodeA} | {NodeB}";

    public override IReadOnlyList<Slot> Slots => [Item, Node];

    private CounterMergeModel Model => field ??= new(Settings);

    private Slot Item => GetSlot("item", "like");

    private Slot Node => GetSlot("node", "replica");

    private string NodeA => $"{Node.Label} A";

    private string NodeB => $"{Node.Label} B";

    public override ScenarioResult Summarize()
    {
        var shown = Model.A == Model.B
            ? $"Both {Node.Plural} show {Item.FormatCount(Model.A)}"
            : $"The {Node.Plural} show {Prose.FormatNumber(Model.A)} and {Prose.FormatNumber(Model.B)} {Item.Plural}";
        var outcome = JudgeDesign(Model.Kind == "pn-counter");
        return new ScenarioResult(
            outcome,
            outcome switch
            {
                DesignOutcome.Breaks => $"{shown}, but the true count is {Prose.FormatNumber(Model.Expected)}.",
                DesignOutcome.Holds => $"{shown}, which is the true count.",
                _ when Model.Kind == "lww" => $"{shown}, but only because the losing write added none.",
                _ => $"{shown}, but a duplicate message would inflate that.",
            },
            Model.Kind switch
            {
                "lww" => $"[merge|latest](A: {Model.ValuesOfA[0]}, B: {Model.ValuesOfB[0]}) = {Model.A}",
                "add-states" =>
                    $"A's {Model.ValuesOfA[0]} + [repeats|{Model.Repeats}] × B's {Model.ValuesOfB[0]} = {Model.A} on A",
                _ => $"[start|{Model.Start}] + A's {Model.AddedByA} + B's {Model.AddedByB} = {Model.A}",
            },
            CreateFigure("True count", "expected"),
            CreateFigure("Missing on A", "lost"),
            CreateFigure("Extra on A", "too-much"));
    }

    protected override IEnumerable<Snapshot> BuildSnapshots()
    {
        yield return CreateSnapshot(
            Events[BothAddedEvent],
            $"Cut off, each counts new {Item.Plural}",
            $"The replicas lose contact. A counts {Model.AddedByA} more, and B counts {Model.AddedByB} more.",
            $"The total should now be {Prose.FormatNumber(Model.Expected)}.",
            FormatCells(NodeA, ListParts(copiesOfA: 1, copiesOfB: 0), $"= {Prose.FormatNumber(Model.ValuesOfA[0])}"),
            FormatCells(NodeB, ListParts(copiesOfA: 0, copiesOfB: 1), $"= {Prose.FormatNumber(Model.ValuesOfB[0])}"));
        for (var merges = 1; merges <= Model.Repeats; merges++)
        {
            var onA = Model.ValuesOfA[merges];
            var onB = Model.ValuesOfB[merges];
            yield return CreateSnapshot(
                Events[BothSentEvent],
                merges == 1 ? Rule : "The same messages arrive again",
                $"After merge {merges}, A shows {Prose.FormatNumber(onA)}, and B shows {Prose.FormatNumber(onB)}.",
                $"{Rule}, and the count ends up {(InvariantHolds ? "right" : "wrong")}.",
                $"{NodeA} -> {NodeB}: merge", $"{NodeB} -> {NodeA}: merge",
                FormatCells(NodeA, ListMergedParts(copiesOfA: 1, copiesOfB: merges), FormatTotal(onA)),
                FormatCells(NodeB, ListMergedParts(copiesOfA: merges, copiesOfB: 1), FormatTotal(onB)));
        }
    }

    private string Rule => Model.Kind switch
    {
        "lww" => $"The merge keeps only the later write: {(Model.IsANewer ? "A" : "B")}'s",
        "add-states" => "Each adds the other's total to its own",
        _ => $"The merge keeps the highest count per {Node}",
    };

    private IEnumerable<string> ListMergedParts(int copiesOfA, int copiesOfB) => Model.Kind switch
    {
        "add-states" => ListParts(copiesOfA, copiesOfB),
        "lww" when Model.IsANewer => [.. ListParts(1, 0), $"_B +{Model.AddedByB}{MarkWrong(!InvariantHolds)}"],
        "lww" => [.. ListParts(0, 1), $"_A +{Model.AddedByA}{MarkWrong(!InvariantHolds)}"],
        _ => [.. ListParts(1, 0), $"B +{Model.AddedByB}"],
    };

    /// <summary>The terms in a sum of the replicas' totals. One that counts repeatedly is marked as wrong.</summary>
    private IEnumerable<string> ListParts(int copiesOfA, int copiesOfB)
    {
        (string Label, long Amount, int Copies)[] parts =
        [
            ("", Model.Start, copiesOfA + copiesOfB),
            ("A +", Model.AddedByA, copiesOfA),
            ("B +", Model.AddedByB, copiesOfB),
        ];
        foreach (var (label, amount, copies) in parts.Where(part => part.Amount * part.Copies > 0))
        {
            var term = label + Prose.FormatNumber(amount);
            yield return copies > 1 ? $"{term} × {copies}!" : term;
        }
    }

    private string FormatTotal(long value)
    {
        var total = $"= {Prose.FormatNumber(value)}";
        return value == Model.Expected ? total : $"{total}, should be {Prose.FormatNumber(Model.Expected)}!";
    }
}
