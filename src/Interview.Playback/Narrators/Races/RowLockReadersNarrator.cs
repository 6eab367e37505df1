using Interview.Playback.Drawing;
using Interview.Simulation;

namespace Interview.Playback.Narrators.Races;

internal sealed class RowLockReadersNarrator : RaceNarrator
{
    private const int SecondsUntilWrite = 2;
    private const int SecondsUntilCommit = 5;

    public override IReadOnlyList<Slot> Slots => [Row, Update, OldValue, NewValue, FinalValue];

    protected override int ClientCount => 2;

    protected override string Declarations => $"""
        shared {Column} = {Initial} in {Table}
        counter Added hidden
        promise {Column} = Added + {Initial}
        """;

    protected override Sequence<int>? OpeningOrder => Replay(Run.Id.Choices)!.Order;

    protected override double? Interleavings => null;

    private Slot Row => GetLabelSlot("row", "row");

    private Slot Update => GetLabelSlot("update", "adds 1 to");

    private Slot OldValue => GetLabelSlot("value-1", "100");

    private Slot NewValue => GetLabelSlot("value-2", "110");

    private Slot FinalValue => GetLabelSlot("value-3", "111");

    private string Table => Row.IsDefault ? "accounts" : ToIdentifier(Row.Plural, "records");

    /// <summary>A mock's own values needn't be numbers, so its row counts versions instead.</summary>
    private string Column => OldValue.IsDefault ? "balance" : "version";

    private int Initial => OldValue.IsDefault ? 100 : 1;

    protected override string GetName(int client) => $"T{client + 1}";

    protected override IEnumerable<string> ListSteps(int client)
    {
        if (client == 0)
        {
            var start = GetInt("writer");
            var amount = OldValue.IsDefault ? 10 : 1;
            return
            [
                $"begin read-committed; read {Column} -> seen for update \"Locks the {Row} at {start} s\"",
                $"write {Column} = seen + {amount} \"Writes {{{Column}}} at {start + SecondsUntilWrite} s\"",
                $"commit \"At {start + SecondsUntilCommit} s\"; count Added by {amount}",
            ];
        }

        var statement = Settings.Text("statement") switch
        {
            "update" => $"update {Column} = {Column} + 1; count Added",
            "select-for-update" => $"*read {Column} -> seen for update",
            _ => $"read {Column} -> seen",
        };
        return [HasSetting("isolation", "repeatable-read") ? $"begin snapshot; {statement}; commit \"\"" : statement];
    }

    protected override ScenarioResult Conclude(ScenarioResult result)
    {
        var wait = Prose.FormatTime(GetFact("waits"));
        var outcome = Run.Find("outcome")!.Value.Text;
        var verb = HasSetting("statement", "update") ? Update.Text : "reads";
        var action = $"{verb} {(outcome == "new value" ? NewValue : OldValue)}";
        var start = GetInt("reader");
        var commit = GetInt("writer") + SecondsUntilCommit;
        if (outcome == "error 40001")
        {
            return new(
                DesignOutcome.Unavailable,
                $"T2 waits {wait}, and then fails with a serialization error.",
                $"Its snapshot at {start} s is older than T1's commit at {commit} s.");
        }

        if (GetFact("waits") > 0)
        {
            return new(
                DesignOutcome.Unavailable,
                $"T2 waits {wait} for the lock, and then {action}.",
                $"It starts at {start} s, and T1 commits at {commit} s.");
        }

        return new(
            result.Outcome,
            $"T2 {action}, the last committed value, without waiting.",
            HasSetting("statement", "select")
                ? "A plain SELECT takes no row lock."
                : $"No lock is held at {start} s. {result.Sentence}");
    }
}
