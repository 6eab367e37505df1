using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.Partition;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class PartitionNarrator : ClusterSceneNarrator
{
    public override IReadOnlyList<Slot> Slots => [Item, Key, .. Clients];

    protected override string[] Hues => ["1", "2", "3", "4", "5", "6", "7"];

    protected override string FailureText => "error";

    protected override string Stage =>
        $"{JoinRow(Sides.Select((_, side) => GetClient(side)))} / {JoinRow(Servers)}{(HasWitness ? " / Witness" : "")}";

    protected override TapTarget[] Targets => [.. Enumerable.Range(1, Servers.Length - 1).Select(ToggleLink)];

    protected override int StartMoments => 1;

    private PartitionModel Model => field ??= PartitionModel.Of(Settings);

    private string[] Servers => CreateNames("S", GetInt("n"));

    private Slot[] Clients =>
        [GetSlot("side-a", "Client A"), GetSlot("side-b", "Client B"), GetSlot("side-c", "Client C")];

    private bool HasWitness => Run.Trace.Lanes.Any(lane => lane.Id == "W");

    private string[][] Sides =>
    [
        .. Servers.Index()
            .GroupBy(
                entry => entry.Index < GetInt("a") ? 0 : entry.Index < GetInt("a") + GetInt("b") ? 1 : 2,
                entry => entry.Item)
            .Select(side => side.ToArray()),
    ];

    private Slot Item => GetSlot("item", "key");

    private Slot Key => GetSlot("key", "x");

    private string ServedLabel =>
        Model.Policy == PartitionScenario.LocalReads ? "Nodes that take writes" : "Nodes that answer";

    public override ScenarioResult Summarize()
    {
        var model = Model;
        var votes = model.Sides.Select((_, side) => model.VotesOf(side)).ToArray();
        return new ScenarioResult(
            model.Progresses ? JudgeDesign(isSafe: HasSetting("policy", "majority")) : Outcome.Unavailable,
            model switch
            {
                { Sides.Length: 1, Policy: not PartitionScenario.MajorityOnly } =>
                    "Nothing conflicts, but only because no link is cut.",
                { Sides.Length: 1 } => "All nodes are on one side, so every client gets an answer.",
                { Progresses: false, Policy: PartitionScenario.LocalReads } =>
                    "No side has a majority, so no write is confirmed.",
                { Progresses: false } => "No side has a majority, so no client gets an answer.",
                { IsConsistent: false, ConflictingKeys.IsEmpty: true } =>
                    "No writes conflict, but a side without a majority reads stale data.",
                { Policy: PartitionScenario.OldLeader, Writers.Length: 1 } =>
                    "Nothing conflicts, but only because no other side can elect a leader.",
                { Policy: PartitionScenario.MajorityOnly } =>
                    "The data stays consistent, but clients outside the majority get errors.",
                { ConflictingKeys.IsEmpty: true } =>
                    $"Nothing conflicts in this run, because the sides share no {Item}.",
                _ => $"The sides save different values for the same {Item}.",
            },
            model switch
            {
                { Sides.Length: 1 } => "Without a partition, there's nothing to trade off",
                { OnlyMajority: true } => $"Largest side: {votes.Max()} of {model.Votes} votes "
                    + $"{(model.Progresses ? "≥" : "<")} [policy|majority of {model.Majority}]",
                { Policy: PartitionScenario.OldLeader } => "[policy|The old leader] goes on without counting votes",
                _ => $"{string.Join(" + ", model.Sides)} nodes, and [policy|every side accepts writes]",
            },
            new KeyFigure(ServedLabel, $"{model.Served.Length} of {model.Nodes}"),
            new KeyFigure("In conflict", Item.FormatCount(GetFact("conflicts"))),
            CreateFigure("Stale", "stale-reads"))
        {
            Hint = Sides.Length < Clients.Length
                ? "Tap a link between two nodes to cut or reconnect it."
                : "There can be two cuts, so another tap moves one.",
            Taps = [.. Targets.Select(target => target.Change)],
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateSplit();
        var saved = new List<(string Client, string Key, string Value)>();
        foreach (var write in GetEvents(TraceEventKind.Invoke))
        {
            var end =
                Events.First(runEvent => runEvent.Number > write.Number && runEvent.Kind == TraceEventKind.Return);
            var side = Array.FindIndex(Sides, item => item.Contains(write.Lane, StringComparer.Ordinal));
            var client = GetClient(side);
            var key = GetInt("keys") == 1 ? Key.Text : write.Text.Split(' ')[3];
            var value = Prose.FormatNumber(write.Numbers[^1]);
            var stored = Key.IsDefault || GetInt("keys") > 1 ? $"{key} = {value}" : value; // a name is too wide
            var isSaved = end.Mentions("acknowledges");
            if (isSaved)
            {
                saved.Add((client, key, value));
            }

            yield return CreateStep(
                end,
                isSaved
                    ? $"{client} saves {key} = {value}."
                    : $"{client} tries to save {key} = {value}, and gets an error.",
                isSaved
                    ? $"{(Sides.Length > 1 ? "Only " : "")}{Prose.FormatList(Sides[side], "has", "have")} it."
                    : $"Its side doesn't have the {GetFact("majority")} votes it needs.",
                $"{client} -> {write.Lane}: {key} = {value}",
                $"{JoinNames(Sides[side])}: {(isSaved ? stored : "old")}",
                $"{client}: {(isSaved ? $"saved {value}" : "error")}");
        }

        yield return NarrateEnding(saved);
    }

    private string GetClient(int side) => Clients[side].Label;

    /// <summary>There are at most three sides, so a third cut replaces the one that's closest to it.</summary>
    private TapTarget ToggleLink(int nodesBefore)
    {
        var cuts = Sides.Skip(1).Select(side => Array.IndexOf(Servers, side[0])).ToList();
        var wasCut = cuts.Remove(nodesBefore);
        if (!wasCut)
        {
            cuts = [nodesBefore, .. cuts.OrderBy(cut => Math.Abs(cut - nodesBefore)).TakeLast(1)];
        }

        int[] ends = [.. cuts.Order(), Servers.Length, Servers.Length];
        var nodes = Servers[(nodesBefore - 1)..(nodesBefore + 1)];
        return new TapTarget(
            $"{(wasCut ? "Reconnect" : "Cut")} the link between {Prose.FormatList(nodes)}",
            $"a={ends[0]}&b={ends[1] - ends[0]}",
            nodes);
    }

    private Moment NarrateSplit()
    {
        var groups = Sides.Select((side, index) =>
            JoinNames([GetClient(index), .. side, .. index == 0 && HasWitness ? ["Witness"] : (string[])[]]));
        return CreateStep(
            Events[0],
            Sides.Length > 1
                ? $"The network splits {Servers.Length} nodes into "
                    + $"{Prose.FormatList(Sides.Select(side => $"{side.Length}"))}."
                : $"All {Servers.Length} nodes are on one side.",
            DescribePolicy(),
            [$"cut {JoinRow(groups)}", .. ListLeaders().Select(leader => $"{leader} (leader)")]);
    }

    private string DescribePolicy() => Model.Policy switch
    {
        PartitionScenario.AcceptEverywhere => "Every node answers its clients, even if it can't reach the others.",
        PartitionScenario.LocalReads => $"A write needs {Model.Majority} votes, but every node answers reads.",
        PartitionScenario.OldLeader => $"The old leader goes on, and {Model.Majority} votes elect a new one.",
        _ => $"Only a side with at least {Model.Majority} votes may answer.",
    };

    private IEnumerable<string> ListLeaders() =>
        Model.Policy == PartitionScenario.OldLeader ? Model.Writers.Select(side => Sides[side][0]) : [];

    /// <summary>The reads on the sides that answer them without having accepted a write.</summary>
    private IEnumerable<string> ListOldReads() => Model.Representatives.Index()
        .Where(client => Model.AnswersReads(client.Index) && !Model.Answers(client.Index))
        .Select(client => $"{GetClient(client.Index)}: reads old{MarkWrong(Model.StaleReaders.Contains(client.Item))}");

    private Moment NarrateEnding(List<(string Client, string Key, string Value)> saved)
    {
        if (saved.Count == 0)
        {
            return CreateStep(
                null,
                $"For {Prose.FormatTime(GetInt("duration"))}, no client can write.",
                "No side has a majority. The data stays consistent, but the cluster is unavailable.");
        }

        var conflicts = GetFact("conflicts");
        var stale = GetFact("stale-reads");
        if (!InvariantHolds && conflicts == 0)
        {
            return CreateStep(
                null,
                "A side without a majority answers a read from its own copy.",
                $"{Prose.FormatCount(stale, "read misses", "reads miss")} a saved write, so that isn't linearizable.",
                ListOldReads());
        }

        if (InvariantHolds)
        {
            return CreateStep(
                null,
                "Every client that gets an answer gets the latest value.",
                GetFact("served") < 1
                    ? $"Just {Prose.FormatPercent(Math.Round(GetFact("served"), 2))} of the clients can write during "
                        + "the split."
                    : $"No {Item} is written on two sides, so there's nothing to merge.");
        }

        return CreateStep(
            null,
            "The sides give different answers.",
            $"{Prose.FormatCount(conflicts, $"{Item} has", $"{Item.Plural} have")} more than one saved value, "
            + $"and {Prose.FormatCount(stale, "read misses", "reads miss")} a saved write. That's split brain.",
            saved.Select(entry => $"{entry.Client}: reads {entry.Value}"
                + MarkWrong(saved.Exists(other => other.Key == entry.Key && other != entry))));
    }
}
