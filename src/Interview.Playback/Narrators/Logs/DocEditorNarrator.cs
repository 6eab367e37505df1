using Interview.Questions.Stories;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class DocEditorNarrator : LogsNarrator
{
    private const string Start = "abcdef";

    protected override string[] Hues => ["X"];

    protected override string Stage => HasServer ? "A | B / Server" : "A | B";

    private bool HasServer => HasSetting("mode", "last-save") || HasSetting("mode", "version-check");

    private string Intended => Run.Find("intended")!.Value.Text;

    public override IReadOnlyList<Slot> Slots => [Item];

    private Slot Item => GetSlot("item", "text");

    public override IEnumerable<string>? ListSteeredCells(StateChange change) =>
        change.Variable == "text" ? SplitLetters(change.Value) : null;

    public override ScenarioResult Summarize()
    {
        var last = Settings.Text("last").ToUpperInvariant();
        var sentence = (IsKept, HasServer) switch
        {
            _ when GetFact("refused") > 0 => $"The server rejects {last}'s save, so {last} has to redo the edit.",
            (true, _) => $"Both edits survive, and both authors see the same {Item}.",
            (_, true) => $"{last}'s save silently wipes out the other author's edit.",
            _ => "An edit lands in the wrong place, and the two copies diverge.",
        };
        return new(
            GetOutcome(GetFact("refused") > 0),
            sentence,
            $"{Start} + [insert-at|A's X] − [delete-at|B's {Start[GetInt("delete-at")]}] should give {Intended}",
            new("A sees", Run.Find("text")!.Value.Text),
            new("B sees", Run.Find("text-b")!.Value.Text),
            new("Edits kept", $"{GetFact("kept")} of 2"));
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return CreateStep(
            null,
            "Both authors have the same text.",
            Rule,
            FormatCells(HasServer ? "A, B, Server" : "A, B", SplitLetters(Start)));
        yield return CreateStep(
            Events[1],
            $"A inserts an X, and B deletes the {Start[GetInt("delete-at")]}.",
            $"With both edits, the text should be {Intended}.",
            FormatCells("A", SplitLetters(Events[0]["text"]!)), FormatCells("B", SplitLetters(Events[1]["text"]!)));
        if (HasServer)
        {
            var first = GetEvents(TraceEventKind.Receive, "server")[0];
            yield return CreateStep(
                first,
                $"{first.Cause!.Lane} saves first.",
                "The other author doesn't see that.",
                $"{first.Cause.Lane} -> Server: save", FormatCells("Server", SplitLetters(first["text"]!)));
        }

        var (a, b) = (Run.Find("text")!.Value.Text, Run.Find("text-b")!.Value.Text);
        var last = Settings.Text("last").ToUpperInvariant();
        yield return CreateStep(
            null,
            GetFact("refused") > 0 ? $"{last} saves, too, and the server rejects it."
                : a == b ? $"In the end, both see {a}."
                : $"In the end, A sees {a}, and B sees {b}.",
            GetFact("refused") > 0 ? $"{last} knows that the edit wasn't saved, and can make it again."
            : IsKept ? "Both edits land where their authors intended."
            : HasServer
                ? $"{last}'s save replaced the whole text, and wiped out the other edit. There was no error."
                : "An index points to a different spot once the text before it has changed.",
            HasServer ? $"{last} -> Server: save" : "A -> B: edit",
            HasServer ? FormatResultAction("Server", a) : "B -> A: edit",
            FormatResultAction("A", a),
            FormatResultAction("B", b));
    }

    private string Rule => Settings.Text("mode") switch
    {
        "last-save" => "A save replaces the whole text.",
        "version-check" => "A save includes the version it started from.",
        "untransformed" => "They send each other their edits, and apply them as they come.",
        "ot" => "They send each other their edits, and adjust each index before they apply it.",
        _ => "Each letter has an ID, and an edit refers to IDs, not indexes.",
    };

    private static IEnumerable<string> SplitLetters(string text) => text.Select(letter => $"{letter}");

    private bool IsRejected(string node) =>
        GetFact("refused") > 0 && node.Equals(Settings.Text("last"), StringComparison.OrdinalIgnoreCase);

    private string FormatResultAction(string node, string text) => IsKept || text == Intended
        ? FormatCells(node, SplitLetters(text), IsRejected(node) ? "save rejected" : "")
        : FormatCells(
            node,
            SplitLetters(text)
                .Select(letter => letter + MarkWrong(!Intended.Contains(letter, StringComparison.Ordinal))),
            $"not {Intended}!");
}
