using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.Paxos;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Logs;

internal sealed class PaxosNarrator : SnapshotsNarrator
{
    /// <summary>The empty slot of an acceptor that hasn't accepted a value.</summary>
    private const string NoValue = "_–";

    protected override string[] Hues => ["X", "Y"];

    protected override string Stage => $"P1 (proposer) / {JoinRow(Acceptors)} / P2 (proposer)";

    private PaxosModel Model => field ??= new(Settings);

    /// <summary>An acceptor's name has one character, unlike the proposers' P1 and P2.</summary>
    private string[] Acceptors => [.. Run.Trace.Lanes.Select(lane => lane.Id).Where(lane => lane.Length == 1)];

    public override IEnumerable<string>? ListSteeredCells(StateChange change) =>
        change is ("accepted", not "nothing") ? [change.Value] : null;

    public override ScenarioResult Summarize()
    {
        var (sentence, cause) = DescribeOutcome();
        var isStalled = Model.Adopts && (!Model.IsMajority || Model.DuelIsEndless);
        return new(
            isStalled ? DesignOutcome.Unavailable : JudgeDesign(Model.Adopts),
            sentence,
            cause,
            new("Majority", $"{Model.Majority} of {Model.Acceptors}"),
            new("Promises reporting X", $"{Model.AnswersWithX} of {Model.Answers}"),
            CreateFigure("Paxos lets P2 propose", "may-propose"));
    }

    protected override IEnumerable<Snapshot> BuildSnapshots()
    {
        var acceptorsWithX = JoinNames(Acceptors[..Model.AcceptedBy]);
        yield return CreateSnapshot(
            null,
            "Round 1: P1 sends X",
            $"P1 proposes X, and at first, it reaches {Prose.FormatCount(Model.AcceptedBy, "acceptor")}.",
            $"A value is chosen once {Model.Majority} acceptors have accepted it in the same round.",
            $"P1 -> {acceptorsWithX}: X",
            $"{JoinNames(Acceptors)}: [{NoValue}] not yet",
            $"{acceptorsWithX}: [X] accepts",
            Model.IsChosen ? "P1: [X*] chosen" : "P1: [_X] wanted",
            "P2: [_Y] wanted");
        var phases = Events.Where(reply => Acceptors.Contains(reply.Lane, StringComparer.Ordinal))
            .Where(reply => IsPromise(reply) || reply.Kind == TraceEventKind.Receive)
            .GroupBy(reply => (IsPromise: IsPromise(reply), Round: GetRound(reply)))
            .ToArray();
        foreach (var phase in phases)
        {
            // No single step decides a duel.
            var isFocus = phase == phases[0] && !HasSetting("duel");
            yield return phase.Key.IsPromise
                ? NarratePromises(phase.Key.Round, [.. phase]) with { IsFocus = isFocus }
                : NarrateAccepts(phase.Key.Round, [.. phase], isWrong: !InvariantHolds && phase == phases[^1]);
        }
    }

    /// <summary>Whether an acceptor promises a round after round 1, which the opening snapshot covers.</summary>
    private static bool IsPromise(RunEvent reply) => reply["promised"] is not (null or "0" or "1");

    private string GetRound(RunEvent reply) =>
        reply["promised"] ?? FindValueAt(reply.Cause!, reply.Cause!.Lane, "round")!;

    private (string Sentence, string Cause) DescribeOutcome()
    {
        var chosen = Events.Select(reply => reply["accepted"])
            .FirstOrDefault(proposal => proposal is not (null or "nothing") && IsChosen(proposal));
        var result = chosen is null ? "nothing is chosen" : $"only {chosen[0]} is chosen";
        var rule = Wording.HidesFix ? "one Paxos rule" : "Paxos's adoption rule";
        var rules = Model.Adopts ? "Under Paxos's rules" : $"With {rule} off";
        return Model switch
        {
            { TwoCanBeChosen: true } =>
                ($"{rules}, one majority accepts X, and another accepts Y.",
                    "Both count as chosen. A proposer ignored the value that the promises reported"),
            { DuelIsEndless: true } =>
                ("Paxos stays safe, but the proposers can outbid each other forever.", "Neither one backs off"),
            { IsMajority: false } => (
                $"{rules}, P2 is stuck without a majority, and {result}.",
                $"[majority|{Prose.FormatCount(Model.Answers, "promise")}] < majority of {Model.Majority}"),
            { Adopts: false } => (
                $"{rules}, {result} because X arrives too late.",
                $"At most {Model.MaxWithX} can accept X < majority of {Model.Majority}"),
            { AnswersWithX: 0 } => ($"{rules}, {result}.", "A majority promised round 2 without having accepted X"),
            _ => ($"{rules}, {result}.", "P2 heard about X, and proposed it instead of Y"),
        };
    }

    private bool IsChosen(string proposal) => Events.Count(reply => reply["accepted"] == proposal) >= Model.Majority;

    private Snapshot NarratePromises(string round, RunEvent[] replies)
    {
        var proposer = replies[0].Cause?.Lane ?? "P2";

        // A proposal reads "X in 2": its first character is the value, and its last is the round.
        var reports = replies.Select(reply => (reply.Lane, Proposal: FindValueAt(reply, reply.Lane, "accepted")!))
            .Where(report => report.Proposal != "nothing")
            .OrderBy(report => report.Proposal[^1])
            .ToArray();
        var (caption, reaction) =
            DescribeReaction(replies.Length, reports.Select(report => report.Proposal).LastOrDefault());
        var senders = replies.Select(reply => reply.Lane).ToArray();
        return CreateSnapshot(
            replies[^1],
            $"Round {round}: {proposer} {caption}",
            $"{proposer} starts round {round}. {Prose.FormatList(senders, "promises", "promise")} to reject old ones.",
            "A promise reports the last accepted value, and Paxos requires the proposer to adopt it.",
            [
                $"{JoinNames(senders)}: [{NoValue}] promises",
                .. reports.Select(report => $"{report.Lane}: [{report.Proposal[0]}] reports it"),
                $"{JoinNames(senders)} -> {proposer}: promise",
                $"{proposer}: {reaction}",
            ]);
    }

    private (string Caption, string Action) DescribeReaction(int promiseCount, string? latestProposal)
    {
        if (promiseCount < Model.Majority)
        {
            return ("gets too few promises", $"[{NoValue}] too few");
        }

        if (latestProposal is null)
        {
            return ("hears of no value", $"[{NoValue}] free to pick");
        }

        var value = latestProposal[0];
        return Model.Adopts
            ? ($"hears of {value}, and adopts it", $"[{value}] adopted")
            : ($"hears of {value}, but ignores it", $"[_{value}!] ignored");
    }

    private Snapshot NarrateAccepts(string round, RunEvent[] replies, bool isWrong)
    {
        var proposer = replies[0].Cause!.Lane;
        var value = FindValueAt(replies[0].Cause!, proposer, "proposes");
        var proposal = $"{value} in {round}";
        var accepts = Events.Where(reply => reply["accepted"] == proposal).ToArray();
        var receivers = JoinNames(replies.Select(reply => reply.Lane));
        var outcome = IsChosen(proposal) ? $"[{value}*] chosen" : $"[_{value}] outbid";
        List<string> actions =
        [
            $"{proposer} -> {receivers}: {value}",
            $"{receivers}: rejects round {round}",
            .. accepts.Select(reply => $"{reply.Lane}: [{value}] {(reply.Cause is null ? "said yes" : "accepts")}"),
            $"{proposer}: {outcome}{MarkWrong(isWrong)}",
        ];
        if (isWrong && Model.TwoCanBeChosen)
        {
            actions.Add("P1: [X*] chosen!");
            actions.Add("P2: [Y*] chosen!");
        }

        return CreateSnapshot(
            replies[^1],
            round == "1" ? "Round 1's X arrives late" : $"Round {round}: {proposer} sends {value}",
            $"{proposer}'s {value} gets {accepts.Length} of {Model.Acceptors} acceptors in round {round}.",
            isWrong ? DescribeOutcome().Sentence : "An acceptor accepts unless it has promised a higher round.",
            actions);
    }
}
