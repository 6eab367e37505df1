using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.CartMerge;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class CartMergeNarrator : SnapshotsNarrator
{
    // These are indexes of events in the trace.
    private const int SameCartEvent = 1;
    private const int BothChangedEvent = 3;

    public override IReadOnlyList<Slot> Slots => [Store];

    protected override string[] Hues => ["milk", "eggs", "tea"];

    protected override string Stage => "Phone | Laptop";

    private CartMergeModel Model => field ??= new CartMergeModel(Settings);

    /// <summary>The device whose copy wins a last-writer-wins merge.</summary>
    private string NewerDevice => Model.Kind["lww-".Length..];

    private Slot Store => GetSlot("store", "cart");

    public override IEnumerable<string>? ListSteeredCells(StateChange change) =>
        change.Variable == "cart" ? change.Value.Trim('{', '}').Split(", ") : null;

    public override ScenarioResult Summarize() => new(
        JudgeDesign(Model.Kind == "or-set"),
        Model switch
        {
            { Returned.IsEmpty: false } => $"The eggs that you removed are back in the {Store}.",
            { Lost.IsEmpty: false } => $"The sync loses the {Prose.FormatList(Model.Lost)} that the laptop added.",
            { Kind: not "or-set" } => "The merge ignores the removal, but the laptop happens to want the eggs.",
            { AddsAgain: true } => $"The {Store} keeps the tea, and the eggs that the laptop added again.",
            _ => "Both changes survive: the eggs stay out, and the tea stays in.",
        },
        Model.Kind switch
        {
            "union" => $"{CartMergeModel.Format(Model.Phone)} [merge|∪] {CartMergeModel.Format(Model.Laptop)}",
            "or-set" => "A removal only deletes [merge|the additions it has seen]",
            _ => $"[merge|The {NewerDevice}'s {Store}] is newer, and replaces the other",
        },
        CreateFigure($"In the {Store}", "items"),
        CreateFigure("Additions lost", "lost-additions"),
        CreateFigure("Removals undone", "returned"));

    protected override IEnumerable<Snapshot> BuildSnapshots()
    {
        yield return CreateSnapshot(
            Events[SameCartEvent],
            $"Both have the same {Store}",
            $"Both devices have the same {Store}, and the phone goes offline.",
            "From now on, neither sees the other's changes.",
            FormatCells("Phone, Laptop", Model.Start));
        yield return CreateSnapshot(
            Events[BothChangedEvent],
            "Offline, each changes its copy",
            $"The phone removes the eggs. The laptop adds {Prose.FormatList(Model.Added)}.",
            "Both changes should survive the sync.",
            FormatCells("Phone", Model.Phone, "removes the eggs"),
            FormatCells("Laptop", Model.Laptop, $"adds {Prose.FormatList(Model.Added)}"));
        var items = Model.Merged.Select(
            item => item + MarkWrong(Model.Returned.Contains(item, StringComparer.Ordinal)));
        var note = Model switch
        {
            { Returned.IsEmpty: false } => "eggs are back!",
            { Lost.IsEmpty: false } => $"{Prose.FormatList(Model.Lost)} lost!",
            _ => "",
        };
        yield return CreateSnapshot(
            null,
            Rule,
            Summarize().Sentence,
            $"{Rule}.",
            "Phone -> Laptop: sync", "Laptop -> Phone: sync",
            FormatCells("Phone, Laptop", items.Concat(Model.Lost.Select(item => $"_{item}!")), note));
    }

    private string Rule => Model.Kind switch
    {
        "union" => "The sync keeps whatever is in either copy",
        "or-set" => "The sync removes only the eggs that the phone saw",
        _ => $"The sync keeps only the newer copy: the {NewerDevice}'s",
    };
}
