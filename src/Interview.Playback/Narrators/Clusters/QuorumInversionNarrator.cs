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
                Outcome.Breaks when !model.WriteBack && !Wording.HidesFix =>
                    $"Without write-back, a read can return the new {Item}, and a later one the old.",
                Outcome.Breaks => $"One read can return the new {Item}, and a later read the old one.",
                Outcome.Lucky when HasSetting("readers", "same-set") =>
                    "These reads don't go back, but readers that ask different replicas can.",
                Outcome.Lucky => "The write has spread far enough, but earlier reads could go from new to old.",
                Outcome.Holds => "Reads can't go from new back to old at any point in the write.",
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
            Hint = outcome == Outcome.Holds ? "" : "This design isn't linearizable.",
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
        var first = GetReplies("reader 1");
        var changed =
            Events.Where(runEvent => runEvent["value"] == "new")
                .ToLookup(runEvent => runEvent.Cause?.Lane is "reader 1" or "reader 2");
        var reached = GetLanes(changed[false]);
        var isSaved = GetFact("acknowledged") > 0;
        yield return CreateStep(
            Events[Replicas.Length - 1],
            $"{Replicas.Length} replicas hold the old {Item}.",
            HasSetting("readers", "leader")
                ? "S1 is the leader, and answers every read. "
                    + $"A write counts once {Prose.FormatCount(GetInt("w"), "replica has", "replicas have")} it."
                : $"A write waits for {GetInt("w")} of them, and a read for {GetInt("r")}.",
            $"{JoinNames(Replicas)}: {OldValue}");
        yield return CreateStep(
            changed[false].LastOrDefault(),
            reached.Length > 0
                ? $"A write of the new {Item} has reached {Prose.FormatList(reached)}."
                : "A write reaches the leader.",
            isSaved
                ? "That's enough: the writer sees \"saved\"."
                : $"It's still in progress, so a read may return either {Item}.",
            reached.Length > 0
                ? BuildWriteActions(reached, isSaved ? "saved" : "waits")
                : [$"Writer -> S1: {NewValue}", "Writer: waits"]);
        var repaired = GetLanes(changed[true].Where(runEvent => runEvent.Cause!.Lane == "reader 1"));
        yield return CreateStep(
            GetEvents(TraceEventKind.Return, "reader 1")[0],
            $"Reader 1 asks {Prose.FormatList(GetSenders(first))}, "
                + $"and returns the {(IsFresh(first) ? "new" : "old")} {Item}.",
            repaired.Length > 0
                ? $"Before it does, it writes that {Item} back to {Prose.FormatList(repaired)}."
                : HasSetting("readers", "leader") ? "The leader only returns a write once it counts."
                : GetInt("r") == 1 ? "One answer is all it waits for."
                : "The newest answer wins.",
            [
                .. BuildReadActions("Reader 1", first), .. BuildReplyActions("Reader 1", first, isWrong: false),
                $"Reader 1 -> {JoinNames(repaired)}: {NewValue}", $"{JoinNames(repaired)}: {NewValue}",
                $"outline has the write: {JoinNames([.. reached, .. repaired])}",
            ]);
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
            InvariantHolds
                ? $"Reader 2 {(IsFresh(first) == IsFresh(second) ? "also " : "")}gets the "
                    + $"{(IsFresh(second) ? "new" : "old")} {Item}."
                : $"Reader 2 gets the old {Item}.",
            InvariantHolds
                ? HasSetting("readers", "leader")
                    ? "Every read goes to the leader, and the leader only moves forward."
                    : $"Whichever replicas answer, reader 2 can't miss {Item.WithArticle} that reader 1 returned."
                : $"The {Item} went from new to old. "
                    + $"That happens for {GetFact("inverted-pairs")} of the {GetFact("pairs")} "
                    + "ways to pick both readers' replicas.",
            BuildReplyActions("Reader 2", second, !InvariantHolds));
    }
}
