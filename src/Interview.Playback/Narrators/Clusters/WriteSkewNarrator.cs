using Interview.Playback.Drawing;
using Interview.Questions.Stories;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class WriteSkewNarrator : ClientProgramNarrator
{
    private int _left;

    protected override string Role => Actor.Label;

    protected override string[] Hues => [Before.Text];

    protected override string FailureText => $"aborted, {Failure}";

    protected override string Stage => $"{ClientRow} / {JoinRow(DataRows)}";

    protected override Moment Opening => CreateStep(
        null,
        $"{Clients.Length} doctors are on call, and each wants to leave.",
        "One has to stay, so each transaction first counts who's on call.",
        $"{JoinNames(DataRows)}: {Before}");

    protected override string Conclusion => IsKept
        ? "A doctor stays on call, however the steps interleave."
        : $"That's write skew, and it happens in {DescribeOrderings("violations")}.";

    private string[] DataRows => [.. Clients.Select(who => $"{Row.Label} {who}")];

    public override IReadOnlyList<Slot> Slots => [Actor, Item, Row, Before, After, Success, Failure];

    private Slot Actor => GetSlot("actor", "doctor");

    private Slot Item => GetSlot("item", "doctor");

    private Slot Row => GetSlot("row", "row");

    private Slot Before => GetSlot("before", "on call");

    private Slot After => GetSlot("after", "off call");

    private Slot Success => GetSlot("success", "goes home");

    private Slot Failure => GetSlot("failure", "stays");

    public override ScenarioResult Summarize()
    {
        var outcome = GetOutcome(hasFailedOperation: GetFact("aborted") > 0);
        return new ScenarioResult(
            outcome,
            outcome switch
            {
                Outcome.Breaks => $"No {Item} is left {Before} in {DescribeOrderings("violations")}.",
                Outcome.Holds => $"One {Item} stays {Before} in every interleaving, with no aborts.",
                _ => $"One {Item} always stays, but {DescribeOrderings("aborted")} abort a transaction.",
            },
            Settings.Text("repair") switch
            {
                "lock-rows" => "Each transaction [repair|locks the rows] that it counts",
                "counter-row" => "Each transaction updates [repair|the same counter row]",
                _ when IsKept => "[level|Serializable] also detects read-write conflicts",
                _ => $"The {Actor.Plural} write different rows, so no conflict is detected",
            },
            CreateFigure("Interleavings", "schedules"),
            CreateFigure("With no one on call", "violations"),
            CreateFigure("With an abort", "aborted"));
    }

    protected override IEnumerable<Moment> NarrateEvent(RunEvent runEvent, string who, string node)
    {
        if (runEvent.Mentions("refused") || runEvent.Mentions("is false"))
        {
            return [NarrateStaying(runEvent, who, node)];
        }

        if (!runEvent.Mentions("commits"))
        {
            var count = runEvent.Numbers.Sum();
            return
            [
                CreateStep(
                    runEvent,
                    $"{who} counts {Prose.FormatCount(count, "doctor")} on call.",
                    runEvent.Mentions("locks")
                        ? "It locks the rows that it counts."
                        : "The count is right, but it won't be checked again.",
                    $"{JoinNames(DataRows)} -> {node}:", $"{node} (counted {count})"),
            ];
        }

        var isLast = ++_left == Clients.Length;
        return
        [
            CreateStep(
                runEvent,
                isLast ? $"{who} goes off call, and no one is left." : $"{who} goes off call.",
                isLast
                    ? "Each changed only their own row, so the database saw no conflict."
                    : "That's fine, as long as a colleague stays.",
                $"{node} -> {Row.Label} {who}: {After}",
                $"{(isLast ? JoinNames(DataRows) : $"{Row.Label} {who}")}: {After}{MarkWrong(isLast)}",
                $"{node}: {Success}"),
        ];
    }

    private Moment NarrateStaying(RunEvent runEvent, string who, string node)
    {
        if (runEvent.Mentions("refused"))
        {
            return CreateStep(
                runEvent,
                $"The database aborts {who}'s transaction.",
                "It conflicts with one that has committed.",
                $"{node}: aborted, {Failure}");
        }

        if (runEvent.Mentions("on_call"))
        {
            return CreateStep(
                runEvent,
                $"{who} can't leave: the on-call counter is down to 1.",
                "Every doctor who leaves updates that one row, so the database sees the conflict.",
                $"{node}: {Failure}");
        }

        return CreateStep(
            runEvent, $"{who} stays.", "The count shows that everyone else has left.", $"{node}: {Failure}");
    }
}
