using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.RowLockReaders;

namespace Interview.Playback.Narrators.Races;

internal sealed class RowLockReadersNarrator : RaceNarrator
{
    public override IReadOnlyList<Slot> Slots => [Row, Update, OldValue, NewValue];

    protected override RowLockProgram Program
    {
        get
        {
            var table = Row.IsDefault ? "accounts" : ToIdentifier(Row.Plural, "records");

            // A mock's own values needn't be numbers, so its row counts versions instead.
            return OldValue.IsDefault
                ? new(Settings) { Table = table, Row = Row.Text }
                : new(Settings) { Table = table, Row = Row.Text, Column = "version", Initial = 1, Amount = 1 };
        }
    }

    private Slot Row => GetLabelSlot("row", "row");

    private Slot Update => GetLabelSlot("update", "adds 1 to");

    private Slot OldValue => GetLabelSlot("value-1", "100");

    private Slot NewValue => GetLabelSlot("value-2", "110");

    protected override string GetName(int client) => $"T{client + 1}";

    protected override ScenarioResult Conclude(ScenarioResult result)
    {
        var wait = Prose.FormatTime(GetFact("waits"));
        var outcome = Run.Find("outcome")!.Value.Text;
        var verb = HasSetting("statement", "update") ? Update.Text : "reads";
        var action = $"{verb} {(outcome == "new value" ? NewValue : OldValue)}";
        var start = GetInt("reader");
        var commit = Program.CommitsAt;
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
