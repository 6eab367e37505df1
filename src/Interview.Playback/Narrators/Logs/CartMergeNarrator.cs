using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.CartMerge;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class CartMergeNarrator : SnapshotsNarrator
{
    /// <summary>The index of the event after which both devices have the cart.</summary>
    private const int SameCartEvent = 1;

    public override IReadOnlyList<Slot> Slots => [Store];

    protected override string[] Hues => ["milk", "eggs", "tea", "jam"];

    protected override string Stage => "Phone | Laptop";

    private CartMergeModel Model => (CartMergeModel)Run.Result!;

    /// <summary>The device whose copy wins a last-writer-wins merge.</summary>
    private string NewerDevice => Model.Kind["lww-".Length..];

    private Slot Store => GetSlot("store", "cart");

    /// <summary>The last event before the devices exchange their carts.</summary>
    private RunEvent BothChanged => Events[GetEvents(TraceEventKind.Send, "phone")[0].Number - 1];

    private string PhoneEdits => Model.AddsJam ? "removes the eggs, adds jam" : "removes the eggs";

    private string LaptopEdits => $"adds {Prose.FormatList(Model.Added)}";

    /// <summary>Whether no stamp can replace a cart that has changes of its own.</summary>
    private bool ComparesSafely => !Model.HasStamps
        || Model.Comparison == "never"
        || (Model.StampKind == "vector" && Model.Comparison != "higher-total");

    public override IEnumerable<string>? ListSteeredCells(StateChange change) =>
        change.Variable == "cart" ? change.Value.Trim('{', '}').Split(", ") : null;

    public override ScenarioResult Summarize() => new(
        JudgeDesign(Model.Kind is "or-set" or "ask" && ComparesSafely),
        DescribeOutcome(),
        Model switch
        {
            { Winner: not null } => $"[stamp|{Comparison}], so there's no merge",
            { Kind: "union" } =>
                $"{CartMergeModel.Format(Model.Phone)} [merge|∪] {CartMergeModel.Format(Model.Laptop)}",
            { Kind: "or-set" } => "A removal only deletes [merge|the additions it has seen]",
            { Kind: "ask" } => $"Neither {Store} replaces the other, so [merge|the user merges them]",
            { HasStamps: true } => $"[merge|The {NewerDevice}'s {Store}] wins, and replaces the other",
            _ => $"[merge|The {NewerDevice}'s {Store}] is newer, and replaces the other",
        },
        CreateFigure($"In the {Store}", "items"),
        CreateFigure("Additions lost", "lost-additions"),
        CreateFigure("Removals undone", "returned"))
    {
        MainControls = Model.HasStamps ? ["merge", "stamp", "replace", "edits"] : null,
    };

    protected override IEnumerable<Snapshot> BuildSnapshots() =>
    [
        CreateSnapshot(
            Events[SameCartEvent],
            $"Both have the same {Store}",
            $"Both devices have the same {Store}, and the phone goes offline.",
            "While it is, neither sees the other's changes.",
            FormatCells("Phone, Laptop", Model.Start, Model.HasStamps ? Model.StartStamp : "")),
        .. Model.IsInTurn ? ShowEditsInTurn() : [ShowEditsApart()],
        CreateSnapshot(
            null,
            Rule,
            DescribeOutcome(),
            $"{Rule}.",
            ["Phone -> Laptop: sync", "Laptop -> Phone: sync", .. ShowSyncedCarts()]),
    ];

    private string DescribeOutcome() => Model switch
    {
        { Returned.IsEmpty: false } => $"The eggs that you removed are back in the {Store}.",
        { Lost: [var item, ..] } => $"The sync loses the {Prose.FormatList(Model.Lost)} that the "
            + $"{GetName(CartMergeModel.GetAdder(item))} added.",
        { IsFalseConflict: true } => $"You're asked to merge the {Store} with its own older version.",
        { AsksUser: true } => "The changes conflict, so you're asked to merge them, and nothing is lost.",
        { IsInTurn: true } => $"The phone's {Store} already has the laptop's change, so nothing is lost.",
        { Kind: not "or-set" } or { Winner: not null } =>
            "The merge ignores the removal, but the laptop happens to want the eggs.",
        { AddsAgain: true } => $"The {Store} keeps the tea, and the eggs that the laptop added again.",
        _ => "Both changes survive: the eggs stay out, and the tea stays in.",
    };

    private Snapshot ShowEditsApart() => CreateSnapshot(
        BothChanged,
        "Offline, each changes its copy",
        $"The phone {PhoneEdits}. The laptop {LaptopEdits}.",
        "Both changes should survive the sync.",
        FormatCells("Phone", Model.Phone, WithStamp(PhoneEdits, Model.PhoneStamp)),
        FormatCells("Laptop", Model.Laptop, WithStamp(LaptopEdits, Model.LaptopStamp)));

    private Snapshot[] ShowEditsInTurn() =>
    [
        CreateSnapshot(
            Events[BothChanged.Number - 1],
            "The laptop's change reaches the phone",
            $"The laptop {LaptopEdits}, and briefly reaches the phone.",
            "The phone's next change builds on this one.",
            "Laptop -> Phone: sync",
            FormatCells("Phone", Model.Laptop, Model.HasStamps ? Model.LaptopStamp : ""),
            FormatCells("Laptop", Model.Laptop, WithStamp(LaptopEdits, Model.LaptopStamp))),
        CreateSnapshot(
            BothChanged,
            "Then the phone changes it",
            $"The phone {PhoneEdits}.",
            $"The laptop's {Store} is only out of date.",
            FormatCells("Phone", Model.Phone, WithStamp(PhoneEdits, Model.PhoneStamp))),
    ];

    private string[] ShowSyncedCarts()
    {
        if (Model.IsFalseConflict)
        {
            return
            [
                FormatCells("Phone", Model.Phone, "has every change!"),
                FormatCells("Laptop", Model.Laptop, "only out of date!"),
            ];
        }

        var items = Model.Merged.Select(
            item => item + MarkWrong(Model.Returned.Contains(item, StringComparer.Ordinal)));
        var note = Model switch
        {
            { Returned.IsEmpty: false, Lost.IsEmpty: false } => $"eggs back, {Prose.FormatList(Model.Lost)} lost!",
            { Returned.IsEmpty: false } => "eggs are back!",
            { Lost.IsEmpty: false } => $"{Prose.FormatList(Model.Lost)} lost!",
            _ => "",
        };
        return [FormatCells("Phone, Laptop", items.Concat(Model.Lost.Select(item => $"_{item}!")), note)];
    }

    /// <summary>A vector's space is nonbreaking, so that it stays on one line.</summary>
    private string WithStamp(string edits, string stamp) =>
        Model.HasStamps ? $"{edits}: {stamp.Replace(' ', '\u00A0')}" : edits;

    private static string GetName(CartDevice device) => device == CartDevice.Phone ? "phone" : "laptop";

    private string Comparison => Model.Winner == CartDevice.Phone
        ? $"{Model.PhoneStamp} beats {Model.LaptopStamp}"
        : $"{Model.LaptopStamp} beats {Model.PhoneStamp}";

    private string Rule => Model switch
    {
        { Winner: { } winner } => $"{Comparison}, so the sync keeps only the {GetName(winner)}'s",
        { Kind: "union" } => "The sync keeps whatever is in either copy",
        { Kind: "or-set" } => "The sync removes only the eggs that the phone saw",
        { IsFalseConflict: true } => "The sync reports a conflict, but there's none",
        { Kind: "ask" } => "The sync keeps both copies, and you merge them",
        _ => $"The sync keeps only the newer copy: the {NewerDevice}'s",
    };
}
