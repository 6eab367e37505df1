using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.ReadYourWrites;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Clusters;

internal sealed class ReadYourWritesNarrator : ClusterSceneNarrator
{
    private const int Reads = ReadYourWritesModel.Reads;
    private const int FirstReloadMoment = 2;

    protected override string[] Hues => ["old", "new"];

    protected override string Stage =>
        $"{Client.Label} / Leader | {JoinRow(Replicas.Select(replica => $"{replica} (replica)"))}";

    protected override int StartMoments => FirstReloadMoment;

    /// <summary>The client's first message is its write.</summary>
    private RunEvent FirstRead => GetEvents(TraceEventKind.Send, "client")[1];

    private string[] Replicas => CreateNames("R", GetInt("replicas"));

    public override IReadOnlyList<Slot> Slots => [Client, Request, Stale];

    private Slot Client => GetSlot("client", "browser");

    private Slot Request => GetSlot("request", "reload");

    private Slot Stale => GetSlot("stale", "your old profile");

    public override ScenarioResult Summarize()
    {
        var model = new ReadYourWritesModel(Settings);
        var lag = $"[lag|{model.Lag} s lag]";
        var hasGap = model.ReplicaFrom < model.Lag;
        var toleratesAnyLag = model.HasToken || model.ReplicaFrom is null;
        return new ScenarioResult(
            JudgeDesign(toleratesAnyLag),
            DescribeResult(model, hasGap, toleratesAnyLag),
            Settings.Text("strategy") switch
            {
                "leader-window" => $"[window|{model.Window} s window] {(hasGap ? "<" : "≥")} {lag}",
                "position-token" => "A replica only answers once it has [strategy|your log position]",
                "leader-always" => "[strategy|Leader reads] bypass any replication lag",
                "semi-sync" => $"R1 has [strategy|received] the write, but applies it with {lag}",
                _ => $"Reads go to [strategy|a replica] with {lag}",
            },
            CreateFigure("Stale", "stale-reads"),
            new KeyFigure("First stale read", InvariantHolds ? "None" : $"At {GetFact("first-stale")} s"),
            CreateFigure("Load on the leader", "leader-reads"))
        {
            Time = InvariantHolds ? FirstReloadMoment : Narrate("").Deciding,
            Hint = GetHint(),
        };
    }

    protected override StepScene DrawSteps(Situation situation)
    {
        var result = InvariantHolds ? "none stale" : $"replicas lag {GetInt("lag")} s";
        var tally = new DotTally((int)GetFact("stale-reads"), $"One {Request} per second: {result}", situation.Deciding)
        {
            Count = Reads,
            FirstWrong = InvariantHolds ? 0 : (int)GetFact("first-stale"),
        };
        return CreateScene(situation) with { Tally = tally };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var lag = GetInt("lag");
        yield return CreateStep(
            null,
            "You're about to change your profile.",
            $"Writes go to the leader. {Rule}",
            $"Leader, {JoinNames(Replicas)}: old");
        yield return NarrateWrite(lag);
        var reads = Events.Where(runEvent => runEvent.Data is ProfileSeen).ToArray();
        var narrated = reads.Where((read, index) => DiffersFromPrevious(reads, index) || read.Seconds == lag).ToList();
        var firstAfterCopy = narrated.Find(runEvent => runEvent.Seconds >= lag);
        foreach (var read in narrated)
        {
            yield return NarrateReload(read, isCopied: read == firstAfterCopy);
        }

        if (InvariantHolds)
        {
            yield return CreateStep(null, $"All {Reads} reloads show your change.", ExplainSuccess());
        }
    }

    private string DescribeResult(ReadYourWritesModel model, bool hasGap, bool toleratesAnyLag)
    {
        if (!InvariantHolds)
        {
            return $"You see {Stale} on {GetFact("stale-reads")} of {Reads} {Request.Plural} after saving.";
        }

        if (hasGap)
        {
            return $"These {Reads} {Request.Plural} show your change, but one at second {model.Window} wouldn't.";
        }

        if (!toleratesAnyLag)
        {
            return $"You see your change, but a lag above {model.ReplicaFrom} s would hide it.";
        }

        return $"All {Reads} {Request.Plural} show the change that you saved.";
    }

    private string GetHint()
    {
        if (InvariantHolds)
        {
            return "";
        }

        return GetFact("first-stale") == 0
            ? "Without read-your-writes, there's no causal consistency or linearizability."
            : "The profile goes from new back to old, so monotonic reads break, too.";
    }

    private string ExplainSuccess()
    {
        if (GetFact("leader-reads") > 0)
        {
            var text = $"The leader has to answer {Prose.FormatCount(GetFact("leader-reads"), "reload")}.";
            if (HasSetting("strategy", "leader-window"))
            {
                text += " That only works while the lag fits in the window.";
            }

            return text;
        }

        return HasSetting("strategy", "position-token")
            ? "A replica only answers once it has your write."
            : "That only holds as long as the replicas don't lag.";
    }

    private Moment NarrateWrite(int lag)
    {
        List<string> actions = [$"{Client.Label} -> Leader: new", "Leader: new"];
        if (HasSetting("strategy", "semi-sync"))
        {
            actions.Add("Leader -> R1: log");
            actions.Add("R1: old, has the log");
        }

        actions.Add($"Leader -> {Client.Label}: ok");
        actions.Add($"{Client.Label}: saved");
        return CreateStep(
            GetEvents(TraceEventKind.Send, "leader").Last(sent => sent.Number < FirstRead.Number),
            "The leader saves the change and confirms it.",
            lag == 0 ? "The replicas get a copy instantly." : $"The replicas have it after {Prose.FormatTime(lag)}.",
            actions);
    }

    private Moment NarrateReload(RunEvent read, bool isCopied)
    {
        var server = Prose.Capitalize(read.Cause!.Lane);
        var value = read.Data is ProfileSeen { IsStale: true } ? "old" : "new";
        var why = (value, server) switch
        {
            ("old", _) => "That replica doesn't have your change yet, so it looks as if the save failed. "
                + $"{Prose.FormatCount(GetFact("stale-reads"), "reload ends", "reloads end")} like this.",
            (_, "Leader") => "The leader always has your latest change.",
            _ => "The change has reached the replicas.",
        };
        var actions = new List<string>();
        if (isCopied)
        {
            actions.Add($"Leader -> {JoinNames(Replicas)}: new");
            actions.Add($"{JoinNames(Replicas)}: new");
        }

        actions.Add($"{Client.Label} -> {server}: read");
        actions.Add($"{server} -> {Client.Label}: {value}");
        actions.Add($"{Client.Label}: sees {value}{MarkWrong(value == "old")}");
        var reload = read.Seconds == 0 ? "You reload right away" : $"At second {read.Seconds}, you reload";
        var responder = server == "Leader" ? "the leader" : server;
        return CreateStep(read, $"{reload}, and {responder} shows the {value} profile.", why, actions);
    }

    private string Rule => Settings.Text("strategy") switch
    {
        "any-replica" => "Reads go to any replica.",
        "leader-window" => $"For {Prose.FormatTime(GetInt("window"))} after a write, your reads go there, too.",
        "semi-sync" => "It confirms one once R1 has received it. Reads go to any replica.",
        "sticky-replica" => "All your reads go to R1.",
        "position-token" => "A replica that doesn't have your last write yet forwards your read to the leader.",
        _ => "So do all your reads.",
    };

    private static bool DiffersFromPrevious(RunEvent[] reads, int index) =>
        index == 0 || Classify(reads[index]) != Classify(reads[index - 1]);

    private static (bool IsOld, bool IsFromLeader) Classify(RunEvent read) =>
        (read.Data is ProfileSeen { IsStale: true }, read.Cause!.Lane == "leader");
}
