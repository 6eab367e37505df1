using Interview.Simulation.Scenarios.DocEditor;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class DocEditorNarrator : SnapshotsNarrator
{
    private const string Start = DocEditorModel.Base;

    protected override string[] Hues => ["X"];

    protected override string Stage => Model.IsSaved ? "A / Server / B" : "A | B";

    private DocEditorModel Model => field ??= new(Settings);

    public override IReadOnlyList<Slot> Slots => [Item];

    private Slot Item => GetSlot("item", "text");

    public override IEnumerable<string>? ListSteeredCells(StateChange change) =>
        change.Variable == "text" ? change.Value.Select(letter => $"{letter}") : null;

    public override ScenarioResult Summarize() => new(
        JudgeDesign(
            isSafe: Model.Mode is not ("untransformed" or "last-save"), hasFailedOperation: GetFact("refused") > 0),
        DescribeResult(),
        $"{Start} + [insert-at|A's X] − [delete-at|B's {Start[Model.DeleteAt]}] should give {Model.Intended}",
        new("A sees", Run.Find("text")!.Value.Text),
        new("B sees", Run.Find("text-b")!.Value.Text),
        new("Edits kept", $"{GetFact("kept")} of 2"));

    protected override IEnumerable<Snapshot> BuildSnapshots()
    {
        yield return CreateSnapshot(
            Events[1],
            $"Both edit {Start} at the same time",
            $"A inserts an X, and B deletes the {Start[Model.DeleteAt]}.",
            $"With both edits, the text should be {Model.Intended}.",
            FormatCells("A", SplitAround(Model.DraftOfA, "X"), $"inserts X at {Model.InsertAt}"),
            FormatCells("B", [Model.DraftOfB], $"deletes {Start[Model.DeleteAt]} at {Model.DeleteAt}"));
        if (!Model.IsSaved)
        {
            yield return NarrateExchange();
            yield break;
        }

        foreach (var snapshot in NarrateSaves())
        {
            yield return snapshot;
        }
    }

    private string DescribeResult()
    {
        var last = Settings.Text("last").ToUpperInvariant();
        if (GetFact("refused") > 0)
        {
            return $"The server rejects {last}'s save, so {last} has to redo the edit.";
        }

        if (InvariantHolds)
        {
            return Model.Mode == "untransformed"
                ? "Both raw edits happen to land in the right place."
                : $"Both edits survive, and both authors see the same {Item}.";
        }

        return Model.IsSaved
            ? $"{last}'s save silently wipes out the other author's edit."
            : "An edit lands in the wrong place, and the two copies diverge.";
    }

    private IEnumerable<Snapshot> NarrateSaves()
    {
        var save = GetEvents(TraceEventKind.Receive, "server")[0];
        var first = save.Cause!.Lane;
        var last = Model.IsALast ? "A" : "B";
        yield return CreateSnapshot(
            save,
            $"{first} saves the whole {Item}",
            $"{first} saves first.",
            "The other author doesn't see that.",
            $"{first} -> Server: save", FormatCells("Server", SplitAround(save["text"]!, "X")),
            $"{last}: hasn't seen that");
        var note = InvariantHolds ? $"rejects {last}'s save" : $"{first}'s edit is lost!";
        yield return CreateSnapshot(
            null,
            InvariantHolds ? $"{last}'s save has an old version" : $"{last}'s save replaces all of it",
            Summarize().Sentence,
            InvariantHolds ? "A save includes the version it started from." : "A save replaces the whole text.",
            $"{last} {(InvariantHolds ? "-x" : "->")} Server: save",
            FormatResult("Server", Model.TextOfA, note));
    }

    private Snapshot NarrateExchange()
    {
        var shiftedInsert = Model.EditOfA.After(Model.EditOfB).Index;
        var (rule, deleted, inserted) = Model.Mode switch
        {
            "untransformed" => ("at its original index", Model.DeleteAt, Model.InsertAt),
            "ot" => ("at an adjusted index", Model.ShiftedIndex, shiftedInsert),
            _ => ("by letter ID, wherever that is now", Model.ShiftedIndex, shiftedInsert),
        };
        return CreateSnapshot(
            null,
            $"Each applies the other's edit {rule}",
            Summarize().Sentence,
            $"Each applies the other's edit {rule}.",
            "A -> B: edit", "B -> A: edit",
            FormatResult(
                "A", Model.TextOfA, $"deletes {Model.DraftOfA[deleted]} at {deleted}{DescribeError(Model.TextOfA)}"),
            FormatResult("B", Model.TextOfB, $"inserts X at {inserted}{DescribeError(Model.TextOfB)}"));
    }

    private static string[] SplitAround(string text, string letter, string suffix = "") =>
        text.Replace(letter, $" {letter}{suffix} ", StringComparison.Ordinal)
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private string DescribeError(string text) => text == Model.Intended ? "" : $", should be {Model.Intended}!";

    private string FormatResult(string node, string text, string note)
    {
        var deletedLetter = $"{Start[Model.DeleteAt]}";
        var mark = MarkWrong(!InvariantHolds);
        var cells = SplitAround(text, "X").SelectMany(part => SplitAround(part, deletedLetter, mark));
        return FormatCells(node, cells, note);
    }
}
