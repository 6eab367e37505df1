using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.CartMerge;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class CartMergeNarrator : ClusterSceneNarrator
{
    public override IReadOnlyList<Slot> Slots => [Store];

    protected override string[] Hues => ["milk", "eggs", "tea"];

    protected override string Stage => "Phone | Laptop";

    private CartMergeModel Model => field ??= new CartMergeModel(Settings);

    private Slot Store => GetSlot("store", "cart");

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        Model switch
        {
            { Returned.IsEmpty: false } => $"The eggs that you removed are back in the {Store}.",
            { Lost.IsEmpty: false } => $"The sync loses the {Prose.FormatList(Model.Lost)} that the laptop added.",
            { AddsAgain: true } => $"The {Store} keeps the tea, and the eggs that the laptop added again.",
            _ => "Both changes survive: the eggs stay out, and the tea stays in.",
        },
        Model.Kind switch
        {
            "union" => $"{CartMergeModel.Format(Model.Phone)} [merge|∪] {CartMergeModel.Format(Model.Laptop)}",
            "or-set" => "A removal only deletes [merge|the additions it has seen]",
            _ => $"[merge|The {Model.Kind[4..]}'s {Store}] is newer, and replaces the other",
        },
        CreateFigure($"In the {Store}", "items"),
        CreateFigure("Additions lost", "lost-additions"),
        CreateFigure("Removals undone", "returned"));

    protected override IEnumerable<Moment> BuildMoments()
    {
        var merged = Model.Merged;
        var lost = Model.Lost;
        var isBack = GetFact("returned") > 0;
        var shown =
            merged.Select(item => item + MarkWrong(isBack && item == "eggs")).Concat(lost.Select(item => $"_{item}!"));
        yield return CreateStep(
            Events[1],
            $"Both devices have the same {Store}, and the phone goes offline.",
            "From now on, neither sees the other's changes.",
            $"Phone, Laptop: [{JoinNames(Model.Start)}]", "cut Phone | Laptop");
        yield return CreateStep(
            Events[3],
            "The phone removes the eggs. "
                + $"The laptop adds tea{(HasSetting("adds-again") ? ", and adds eggs again" : "")}.",
            "Both changes should survive the sync.",
            $"Phone: [{JoinNames(Model.Phone)}]", $"Laptop: [{JoinNames(Model.Laptop)}]",
            "Phone (removed the eggs)", $"Laptop (added the {Prose.FormatList(Model.Added)})");
        yield return CreateStep(
            Events[5],
            $"The phone is back, and they send each other their {Store.Plural}.",
            Rule,
            "heal", "Phone -> Laptop: sync", "Laptop -> Phone: sync");
        yield return CreateStep(
            null,
            isBack ? "The eggs are back."
                : lost.Length > 0 ? $"The {Store} has lost the {Prose.FormatList(lost)}."
                : $"The {Store} has {Prose.FormatList(merged)}.",
            isBack && HasSetting("merge", "union") ? "The merge can't tell that the phone removed them."
                : isBack ? $"The laptop's whole {Store} won, and it still had the eggs."
                : lost.Length > 0 ? $"The laptop's whole {Store} was overwritten, along with its changes."
            : HasSetting("adds-again")
                ? "The laptop added eggs that the phone never saw, so they stay."
                : "The removal and the addition both count.",
            $"Phone, Laptop: [{JoinNames(shown)}]{MarkWrong(!IsKept)}");
    }

    private string Rule => Settings.Text("merge") switch
    {
        "union" => $"The merge keeps every item that's in either {Store}.",
        "or-set" => "Each addition has a tag, and a removal only deletes the tags it has seen.",
        var merge => $"The {Store} with the later timestamp wins, and that's the {merge[4..]}'s.",
    };
}
