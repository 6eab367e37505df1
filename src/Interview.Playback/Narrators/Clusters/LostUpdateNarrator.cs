using Interview.Questions.Stories;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class LostUpdateNarrator : ClientProgramNarrator
{
    private int _counter;
    private int _saved;

    protected override string Role => Actor.Label;

    protected override string FailureText => "rejected";

    protected override string Stage => $"{ClientRow} / {Store.Label}";

    protected override Moment Opening => CreateStep(
        null,
        $"The counter is 0, and {Clients.Length} clients each want to add 1.",
        "They run at the same time, so their steps can interleave.",
        $"{Store.Label}: 0");

    protected override string Conclusion => IsKept
        ? "Every saved update is in the counter, however the steps interleave."
        : $"Updates get lost in {DescribeOrderings("wrong")}.";

    public override IReadOnlyList<Slot> Slots => [Actor, Item, Total, Store];

    private Slot Actor => GetSlot("actor", "client");

    private Slot Item => GetSlot("item", "update");

    private Slot Total => GetSlot("total", "counter");

    private Slot Store => GetSlot("store", "database");

    public override ScenarioResult Summarize()
    {
        var outcome = GetOutcome(hasFailedOperation: GetFact("refused") > 0);
        return new ScenarioResult(
            outcome,
            outcome switch
            {
                Outcome.Breaks => $"A saved {Item} is lost in {DescribeOrderings("wrong")}.",
                Outcome.Holds => $"The {Total} ends at [clients|{Clients.Length}] in every interleaving.",
                _ => $"No {Item} is lost, but {DescribeOrderings("refused")} reject a write.",
            },
            Settings.Text("style") switch
            {
                "atomic-increment" => "[style|SET n = n + 1] reads and writes in one step",
                "compare-and-set" => "A stale write [style|fails the comparison], and retries",
                "row-lock" => "[style|The row lock] lasts from the read to the write",
                "postgresql-repeatable-read" => "[style|PostgreSQL] aborts a stale write with error 40001",
                "mysql-repeatable-read" => "[style|MySQL] lets a write from a stale snapshot through",
                _ => $"A write lands [style|between another {Actor}'s read and write]",
            },
            CreateFigure("Interleavings", "schedules"),
            CreateFigure("Average final count", "mean"),
            CreateFigure("Worst-case loss", "most-lost"));
    }

    protected override IEnumerable<Moment> NarrateEvent(RunEvent runEvent, string who, string node) =>
        [
            runEvent.Mentions("refused") ? NarrateRejection(runEvent, who, node)
                : runEvent.Mentions("sets x") ? NarrateWrite(runEvent, who, node)
                : NarrateRead(runEvent, who, node),
        ];

    private Moment NarrateRejection(RunEvent runEvent, string who, string node) => CreateStep(
        runEvent,
        $"The database rejects {who}'s write.",
        $"The row has changed since {who} read it, so {who} gets an error and has to retry.",
        $"{node} -> {Store.Label}: write", $"{Store.Label} -> {node}: error", $"{node}: rejected");

    private Moment NarrateRead(RunEvent runEvent, string who, string node) => CreateStep(
        runEvent,
        $"{who} reads {_counter}.",
        runEvent.Mentions("locks")
            ? "It also locks the row, so no other client can change it."
            : "From now on, it works with a copy.",
        $"{Store.Label} -> {node}: {_counter}", $"{node}: has {_counter}");

    private Moment NarrateWrite(RunEvent runEvent, string who, string node)
    {
        var (before, isAtomic) = (_counter, HasSetting("style", "atomic-increment"));
        (_counter, _saved) = (runEvent["x"] is null ? _counter : (int)runEvent.GetNumber("x"), _saved + 1);
        var (happens, why) = (_counter <= before, isAtomic, runEvent.Mentions("reads again")) switch
        {
            (true, _, _) =>
                ($"{who} writes {_counter}. An update is gone.", "Its copy was stale, and it gets no error."),
            (_, true, _) => ($"The database adds 1 for {who}.", "It reads and writes in one step."),
            (_, _, true) => (
                $"{who} is rejected, reads {before}, and writes {_counter}.",
                "A write only succeeds if the value is still the one that was read."),
            _ => ($"{who} adds 1 and writes {_counter}.", "No other write got in between."),
        };
        return CreateStep(
            runEvent,
            happens,
            why,
            $"{node} -> {Store.Label}: {(isAtomic ? "add 1" : $"write {_counter}")}",
            $"{Store.Label}: {_counter}{(_counter < _saved ? $", should be {_saved}!" : "")}",
            isAtomic ? $"{node}: saved" : $"{node}: read {_counter - 1}, saved {_counter}");
    }
}
