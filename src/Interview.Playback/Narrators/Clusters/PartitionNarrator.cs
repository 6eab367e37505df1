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

    protected override string Stage
    {
        get
        {
            var clients = Sides.Select((_, side) => GetClient(side));
            var stage = $"{JoinRow(clients)} / {JoinRow(Servers)}";
            return HasWitness ? $"{stage} / Witness" : stage;
        }
    }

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
            .GroupBy(entry => GetSide(entry.Index), entry => entry.Item)
            .Select(side => side.ToArray()),
    ];

    private Slot Item => GetSlot("item", "key");

    private Slot Key => GetSlot("key", "x");

    private string ServedLabel =>
        Model.Policy == PartitionScenario.LocalReads ? "Nodes that take writes" : "Nodes that answer";

    public override ScenarioResult Summarize() => new(
        Model.Progresses ? JudgeDesign(isSafe: HasSetting("policy", "majority")) : DesignOutcome.Unavailable,
        DescribeResult(),
        FormatFormula(),
        new KeyFigure(ServedLabel, $"{Model.Served.Length} of {Model.Nodes}"),
        new KeyFigure("In conflict", Item.FormatCount(GetFact("conflicts"))),
        CreateFigure("Stale", "stale-reads"))
    {
        Hint = Sides.Length < Clients.Length
            ? "Tap a link between two nodes to cut or reconnect it."
            : "There can be two cuts, so another tap moves one.",
        Taps = [.. Targets.Select(target => target.Change)],
    };

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateSplit();
        var saved = new List<(string Client, string Key, string Value)>();
        foreach (var write in GetEvents(TraceEventKind.Invoke))
        {
            var end =
                Events.First(runEvent => runEvent.Number > write.Number && runEvent.Kind == TraceEventKind.Return);
            var side = Array.FindIndex(Sides, item => item.Contains(write.Lane, StringComparer.Ordinal));
            var data = (PartitionWrite)write.Data!;
            var key = GetKeyName($"k{data.Key + 1}");
            var value = Prose.FormatNumber(data.Value);
            if (data.IsAcknowledged)
            {
                saved.Add((GetClient(side), key, value));
                yield return NarrateSavedWrite(write, end, side, key, value);
            }
            else
            {
                yield return NarrateFailedWrite(write, end, side, key, value);
            }
        }

        yield return NarrateEnding(saved);
    }

    private string DescribeResult() => Model switch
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
        { ConflictingKeys.IsEmpty: true } => $"Nothing conflicts in this run, because the sides share no {Item}.",
        _ => $"The sides save different values for the same {Item}.",
    };

    private string FormatFormula()
    {
        if (Model.Sides.Length == 1)
        {
            return "Without a partition, there's nothing to trade off";
        }

        if (Model.OnlyMajority)
        {
            var maxVotes = Model.Sides.Select((_, side) => Model.GetVotes(side)).Max();
            var sign = Model.Progresses ? "≥" : "<";
            return $"Largest side: {maxVotes} of {Model.Votes} votes {sign} [policy|majority of {Model.Majority}]";
        }

        if (Model.Policy == PartitionScenario.OldLeader)
        {
            return "[policy|The old leader] goes on without counting votes";
        }

        return $"{string.Join(" + ", Model.Sides)} nodes, and [policy|every side accepts writes]";
    }

    private Moment NarrateSavedWrite(RunEvent write, RunEvent end, int side, string key, string value)
    {
        var client = GetClient(side);
        var holders = Prose.FormatList(Sides[side], "has", "have");

        // A key with a custom name is too wide to show on a node.
        var stored = Key.IsDefault || GetInt("keys") > 1 ? $"{key} = {value}" : value;
        return CreateStep(
            end,
            $"{client} saves {key} = {value}.",
            Sides.Length > 1 ? $"Only {holders} it." : $"{holders} it.",
            $"{client} -> {write.Lane}: {key} = {value}",
            $"{JoinNames(Sides[side])}: {stored}",
            $"{client}: saved {value}");
    }

    private Moment NarrateFailedWrite(RunEvent write, RunEvent end, int side, string key, string value)
    {
        var client = GetClient(side);
        return CreateStep(
            end,
            $"{client} tries to save {key} = {value}, and gets an error.",
            $"Its side doesn't have the {GetFact("majority")} votes it needs.",
            $"{client} -> {write.Lane}: {key} = {value}",
            $"{JoinNames(Sides[side])}: old",
            $"{client}: error");
    }

    private int GetSide(int serverIndex)
    {
        if (serverIndex < GetInt("a"))
        {
            return 0;
        }

        return serverIndex < GetInt("a") + GetInt("b") ? 1 : 2;
    }

    private string GetClient(int side) => Clients[side].Label;

    private string GetKeyName(string key) => GetInt("keys") == 1 ? Key.Text : key;

    /// <summary>There are at most three sides, so a third cut replaces the one that's closest to it.</summary>
    private TapTarget ToggleLink(int nodesBefore)
    {
        var cuts = Sides.Skip(1).Select(side => Array.IndexOf(Servers, side[0])).ToList();
        var wasCut = cuts.Remove(nodesBefore);
        if (!wasCut)
        {
            var farthestCut = cuts.OrderBy(cut => Math.Abs(cut - nodesBefore)).TakeLast(1);
            cuts = [nodesBefore, .. farthestCut];
        }

        // These are the ends of sides A and B. A side without a cut after it ends at the last server.
        int[] ends = [.. cuts.Order(), Servers.Length, Servers.Length];
        var nodes = Servers[(nodesBefore - 1)..(nodesBefore + 1)];
        var verb = wasCut ? "Reconnect" : "Cut";
        return new TapTarget(
            $"{verb} the link between {Prose.FormatList(nodes)}", $"a={ends[0]}&b={ends[1] - ends[0]}", nodes);
    }

    private Moment NarrateSplit()
    {
        var groups = Sides.Select(JoinSideMembers);
        return CreateStep(
            Events[0],
            DescribeSplit(),
            DescribePolicy(),
            [$"cut {JoinRow(groups)}", .. ListLeaders().Select(leader => $"{leader} (leader)")]);
    }

    private string JoinSideMembers(string[] servers, int side)
    {
        List<string> members = [GetClient(side), .. servers];
        if (side == 0 && HasWitness)
        {
            members.Add("Witness");
        }

        return JoinNames(members);
    }

    private string DescribeSplit()
    {
        if (Sides.Length > 1)
        {
            var sizes = Sides.Select(side => $"{side.Length}");
            return $"The network splits {Servers.Length} nodes into {Prose.FormatList(sizes)}.";
        }

        return $"All {Servers.Length} nodes are on one side.";
    }

    private string DescribePolicy() => Model.Policy switch
    {
        PartitionScenario.AcceptEverywhere => "Every node answers its clients, even if it can't reach the others.",
        PartitionScenario.LocalReads => $"A write needs {Model.Majority} votes, but every node answers reads.",
        PartitionScenario.OldLeader => $"The old leader goes on, and {Model.Majority} votes elect a new one.",
        _ => $"Only a side with at least {Model.Majority} votes may answer.",
    };

    private IEnumerable<string> ListLeaders()
    {
        if (Model.Policy != PartitionScenario.OldLeader)
        {
            return [];
        }

        return Model.Writers.Select(side => Sides[side][0]);
    }

    private string DescribeAvailability()
    {
        var served = GetFact("served");
        if (served < 1)
        {
            return $"Just {Prose.FormatPercent(Math.Round(served, 2))} of the clients can write during the split.";
        }

        return $"No {Item} is written on two sides, so there's nothing to merge.";
    }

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
            return CreateStep(null, "Every client that gets an answer gets the latest value.", DescribeAvailability());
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
