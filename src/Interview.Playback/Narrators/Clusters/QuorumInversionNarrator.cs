using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.QuorumInversion;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class QuorumInversionNarrator : ReplicasNarrator
{
    public override IReadOnlyList<Slot> Slots => [Item, OldValue, NewValue];

    protected override string Stage => $"Writer | Reader 1 | Reader 2 / {JoinRow(Replicas)}";

    private Slot Item => GetSlot("item", "value");

    public override ScenarioResult Summarize()
    {
        var model = new InversionModel(Settings);
        var read = $"[r|R {model.ReadQuorum}]";
        var copies = $"[progress|{Prose.FormatCount(model.Progress, "copy", "copies")}]";
        var covered = model.WriteBack && model.ReadQuorum > model.Progress
            ? $"[write-back|{model.ReadQuorum} after write-back]"
            : copies;
        var canMissWrite = !model.HasLeader && model.WriteQuorum + model.ReadQuorum <= model.Replicas;
        var outcome = JudgeDesign(PreventsInversion(model), canMissWrite);
        return new ScenarioResult(
            outcome,
            outcome switch
            {
                DesignOutcome.Breaks when !model.WriteBack && !Wording.HidesFix =>
                    $"Mid-write, one read finds the new {Item}, and a later one misses it.",
                DesignOutcome.Breaks => $"One read can return the new {Item}, and a later read the old one.",
                DesignOutcome.Lucky when HasSetting("readers", "same-set") =>
                    "These reads don't go back, but readers that ask different replicas can.",
                DesignOutcome.Lucky => "The write has spread far enough, but earlier reads could go from new to old.",
                DesignOutcome.Holds => "Reads can't go from new back to old at any point in the write.",
                _ => "Reads can't go from new back to old, but they can miss a saved write.",
            },
            model.Readers switch
            {
                "leader" => "The leader only returns committed writes",
                "same-set" => "Both readers ask the same replicas",
                _ => $"{covered} + {read} {(InvariantHolds ? ">" : "≤")} [n|N {model.Replicas}]",
            },
            new KeyFigure("The write", model.IsAcknowledged ? "Saved" : "In flight"),
            new KeyFigure("First read sees it", Prose.FormatPercent(GetFact("first-new"))),
            new KeyFigure("New, then old", Prose.FormatPercent(GetFact("inversion"))))
        {
            Hint = outcome == DesignOutcome.Holds ? "" : ExplainAnomaly(model),
        };
    }

    protected override IEnumerable<Moment> BuildMoments() => [.. NarrateFirstRead(), .. NarrateSecondRead()];

    /// <summary>In the worst case, the first read finds the only copy of the write.</summary>
    private static bool PreventsInversion(InversionModel model)
    {
        var copiesAfterRead = model.WriteBack ? model.ReadQuorum : 1;
        return model.HasLeader || copiesAfterRead + model.ReadQuorum > model.Replicas;
    }

    private IEnumerable<Moment> NarrateFirstRead()
    {
        var changes = Events.Where(runEvent => runEvent["value"] == "new").ToArray();
        var writes = Array.FindAll(changes, runEvent => runEvent.Cause?.Lane is not ("reader 1" or "reader 2"));
        var reached = GetLanes(writes);
        yield return CreateStep(
            Events[Replicas.Length - 1],
            $"{Replicas.Length} replicas hold the old {Item}.",
            DescribeQuorums(),
            $"{JoinNames(Replicas)}: {OldValue}");
        yield return NarrateWrite(writes.LastOrDefault(), reached);

        var replies = GetReplies("reader 1");
        var version = IsFresh(replies) ? "new" : "old";
        var repaired = GetLanes(changes.Where(runEvent => runEvent.Cause?.Lane == "reader 1"));
        yield return CreateStep(
            GetEvents(TraceEventKind.Return, "reader 1")[0],
            $"Reader 1 asks {Prose.FormatList(GetSenders(replies))}, and returns the {version} {Item}.",
            ExplainFirstRead(repaired),
            [
                .. BuildReadActions("Reader 1", replies), .. BuildReplyActions("Reader 1", replies, isWrong: false),
                $"Reader 1 -> {JoinNames(repaired)}: {NewValue}", $"{JoinNames(repaired)}: {NewValue}",
                $"outline has the write: {JoinNames([.. reached, .. repaired])}",
            ]);
    }

    private string DescribeQuorums()
    {
        if (HasSetting("readers", "leader"))
        {
            return "S1 is the leader, and answers every read. "
                + $"A write counts once {Prose.FormatCount(GetInt("w"), "replica has", "replicas have")} it.";
        }

        return $"A write waits for {GetInt("w")} of them, and a read for {GetInt("r")}.";
    }

    private Moment NarrateWrite(RunEvent? last, string[] reached)
    {
        var isSaved = GetFact("acknowledged") > 0;
        var why = isSaved
            ? "That's enough: the writer sees \"saved\"."
            : $"It's still in progress, so a read may return either {Item}.";
        if (reached.Length == 0)
        {
            return CreateStep(last, "A write reaches the leader.", why, $"Writer -> S1: {NewValue}", "Writer: waits");
        }

        return CreateStep(
            last,
            $"A write of the new {Item} has reached {Prose.FormatList(reached)}.",
            why,
            BuildWriteActions(reached, isSaved ? "saved" : "waits"));
    }

    private string ExplainFirstRead(string[] repaired)
    {
        if (repaired.Length > 0)
        {
            return $"Before it does, it writes that {Item} back to {Prose.FormatList(repaired)}.";
        }

        if (HasSetting("readers", "leader"))
        {
            return "The leader only returns a write once it counts.";
        }

        return GetInt("r") == 1 ? "One answer is all it waits for." : "The newest answer wins.";
    }

    private IEnumerable<Moment> NarrateSecondRead()
    {
        var first = GetReplies("reader 1");
        var second = GetReplies("reader 2");
        yield return CreateStep(
            Events[second[0].Cause!.Number - 1],
            $"After that, reader 2 asks {Prose.FormatList(GetSenders(second))}.",
            $"Its read starts after the first one ends, so it shouldn't get an older {Item}.",
            ["outline read quorum:", .. BuildReadActions("Reader 2", second)]);
        yield return CreateStep(
            null,
            DescribeSecondRead(first, second),
            ExplainSecondRead(),
            BuildReplyActions("Reader 2", second, isWrong: !InvariantHolds));
    }

    private string DescribeSecondRead(RunEvent[] first, RunEvent[] second)
    {
        if (!InvariantHolds)
        {
            return $"Reader 2 gets the old {Item}.";
        }

        var gets = IsFresh(first) == IsFresh(second) ? "also gets" : "gets";
        var version = IsFresh(second) ? "new" : "old";
        return $"Reader 2 {gets} the {version} {Item}.";
    }

    private string ExplainSecondRead()
    {
        if (!InvariantHolds)
        {
            return $"The {Item} went from new to old. "
                + $"That happens for {GetFact("inverted-pairs")} of the {GetFact("pairs")} "
                + "ways to pick both readers' replicas.";
        }

        return HasSetting("readers", "leader")
            ? "Every read goes to the leader, and the leader only moves forward."
            : $"Whichever replicas answer, reader 2 can't miss {Item.WithArticle} that reader 1 returned.";
    }

    private string ExplainAnomaly(InversionModel model) => model.WriteBack || Wording.HidesFix
        ? "This design isn't linearizable."
        : "This isn't linearizable. With write-back, a reader copies what it saw to a quorum before it answers.";
}
