using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.Paxos;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>Draws each round trip from a proposer to the acceptors as a phase.</summary>
internal sealed class PaxosNarrator : PhasesNarrator
{
    private const double SentAt = 0.05;
    private const double AnsweredAt = 0.42;
    private const double HeardAt = 0.76;
    private const int PrepareHue = 4;

    protected override string[] Lanes =>
        ["Proposer P1|P1", .. Acceptors.Select(name => $"Acceptor {name}|{name}"), "Proposer P2|P2"];

    private PaxosModel Model => field ??= new(Settings);

    /// <summary>An acceptor's name has one character, unlike the proposers' P1 and P2.</summary>
    private string[] Acceptors => [.. Run.Trace.Lanes.Select(lane => lane.Id).Where(lane => lane.Length == 1)];

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        string[] nodes = ["P1", .. Acceptors, "P2"];
        var lanes = new SteeredLanes(run, nodes.Select(node => (node, node)), _ => "");
        lanes.AddValues("accepted", (bar, _) =>
            bar with { Text = $"{bar.Text}|{bar.Text[0]}", Hue = GetHue(bar.Text[0]) });
        lanes.AddValues("proposes", (bar, _) =>
            bar with { Text = $"value {bar.Text}|{bar.Text}", Hue = GetHue(bar.Text[0]), Look = null });
        foreach (var promise in lanes.Events.Where(IsPromise))
        {
            var text = $"promised {promise["promised"]}";
            lanes.Picture.Marks.Add(new Mark(lanes.GetLane(promise), lanes.GetX(promise), "", text, Hue: PrepareHue));
        }

        lanes.AddViolation("two values are chosen");
        return lanes.Picture;
    }

    public override ScenarioResult Summarize()
    {
        var (sentence, cause) = DescribeOutcome();
        var isStalled = Model.Adopts && (!Model.IsMajority || Model.DuelIsEndless);
        var breaksWithoutRule = Model is { Adopts: true, IsMajority: true, XCanWinRoundOne: true, Duel: false };
        return new(
            isStalled ? DesignOutcome.Unavailable : JudgeDesign(Model.Adopts),
            sentence,
            cause,
            new("Majority", $"{Model.Majority} of {Model.Acceptors}"),
            new("Promises reporting X", $"{Model.AnswersWithX} of {Model.Answers}"),
            CreateFigure("Paxos lets P2 propose", "may-propose"))
        {
            Hint = breaksWithoutRule ? "Turn off “Adopt reported value”, and see two values get chosen." : "",
            SuggestedSetting = breaksWithoutRule ? "adopt" : null,
        };
    }

    protected override IEnumerable<LanesPhase> ListPhases()
    {
        var phases = Events.Where(reply => Acceptors.Contains(reply.Lane, StringComparer.Ordinal))
            .Where(reply => IsPromise(reply) || reply.Kind == TraceEventKind.Receive)
            .GroupBy(reply => (IsPromise: IsPromise(reply), Round: GetRound(reply)))
            .Select(replies => replies.Key.IsPromise
                ? CreatePreparePhase(replies.Key.Round, [.. replies])
                : CreateAcceptPhase(replies.Key.Round, [.. replies]))
            .Prepend(CreateFirstPhase())
            .ToArray();
        phases[^1] = phases[^1] with { Why = $"{phases[^1].Why} {DescribeOutcome().Sentence}" };
        return phases;
    }

    private static int GetHue(char value) => value == 'X' ? 0 : 1;

    /// <summary>Whether an acceptor promises a round after round 1, which the first phase covers.</summary>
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
            _ => ($"{rules}, {result}.", "A promise reported X, so P2 proposed X instead of its own Y"),
        };
    }

    private bool IsChosen(string proposal) => Events.Count(reply => reply["accepted"] == proposal) >= Model.Majority;

    private int GetLane(string node) => node switch
    {
        "P1" => 0,
        "P2" => Model.Acceptors + 1,
        _ => Array.IndexOf(Acceptors, node) + 1,
    };

    private LanesPhase CreateFirstPhase()
    {
        var phase = new LanesPhase(
            "Round 1: accept|1: accept",
            null,
            $"P1 proposes X, and at first, it reaches {Prose.FormatCount(Model.AcceptedBy, "acceptor")}.",
            $"A value is chosen once {Model.Majority} acceptors have accepted it in the same round. "
                + "P1's other requests are delayed.");
        var reached = Acceptors[..Model.AcceptedBy];
        phase.Marks.AddRange(reached.Select(name => new Mark(GetLane(name), AnsweredAt, "X")));
        var count = $"{reached.Length} of {Model.Acceptors}|{reached.Length}/{Model.Acceptors}";
        phase.Marks.Add(Model.IsChosen
            ? CreateChosenMark("P1", 'X')
            : new Mark(0, HeardAt, count, Look: SceneStyle.Faint));
        phase.Marks.Add(new Mark(GetLane("P2"), AnsweredAt, "wants Y|Y", Hue: GetHue('Y')));
        AddRoundTrip(phase, "P1", reached, ("accept X|accept", ""), GetHue('X'));
        return phase;
    }

    private LanesPhase CreatePreparePhase(string round, RunEvent[] replies)
    {
        var proposer = replies[0].Cause?.Lane ?? "P2";
        var senders = replies.Select(reply => reply.Lane).ToArray();

        // A proposal reads "X in 2": its first character is the value, and its last is the round.
        var reports = replies.Select(reply => FindValueAt(reply, reply.Lane, "accepted")!).ToArray();
        var latest = reports.Where(report => report != "nothing").MaxBy(report => report[^1])?[0];
        var (reaction, why) = DescribeReaction(proposer, replies.Length, latest);
        var phase = new LanesPhase(
            $"Round {round}: prepare|{round}: prepare",
            replies[^1],
            $"{proposer} prepares round {round}. "
                + $"{Prose.FormatList(senders, "promises", "promise")} to reject older rounds.",
            why);
        phase.Marks.AddRange(senders.Zip(reports, (sender, report) => report == "nothing"
            ? new Mark(GetLane(sender), AnsweredAt, "has none|none|–", Look: SceneStyle.Faint)
            : new Mark(GetLane(sender), AnsweredAt, $"has {report[0]}|{report[0]}", Hue: GetHue(report[0]))));
        phase.Marks.Add(reaction);
        AddRoundTrip(phase, proposer, senders, ("prepare", "promise"), PrepareHue);
        return phase;
    }

    private (Mark Reaction, string Why) DescribeReaction(string proposer, int promiseCount, char? reported)
    {
        var own = proposer == "P1" ? 'X' : 'Y';
        var mark = new Mark(GetLane(proposer), HeardAt, $"keeps {own}|{own}", Hue: GetHue(own));
        if (promiseCount < Model.Majority)
        {
            return (mark with { Name = "too few", Look = SceneStyle.Faint }, "That's no majority, so it has to stop.");
        }

        if (reported is not { } value)
        {
            return (mark, $"None of them has accepted a value, so {proposer} is free to propose {own}.");
        }

        var heard = $"The promises report {value}, which may already be chosen";
        if (value == own)
        {
            return (mark, $"{heard}. That's {proposer}'s own value.");
        }

        if (Model.Adopts)
        {
            var adopted = mark with { Name = $"adopts {value}|{value}", Hue = GetHue(value) };
            return (adopted, $"{heard}, so {proposer} has to adopt it.");
        }

        var ignored = mark with { Name = $"ignores {value}|{own}", Look = InvariantHolds ? null : SceneStyle.Wrong };
        return (ignored, $"{heard}, but {proposer} ignores it.");
    }

    private LanesPhase CreateAcceptPhase(string round, RunEvent[] replies)
    {
        var proposer = replies[0].Cause!.Lane;
        var value = FindValueAt(replies[0].Cause!, proposer, "proposes")![0];
        var proposal = $"{value} in {round}";
        var count = $"{Events.Count(reply => reply["accepted"] == proposal)} of {Model.Acceptors}";
        var hasRejection = replies.Any(reply => reply["accepted"] != proposal);
        var rule = hasRejection ? "An acceptor that has promised a higher round rejects. " : "";
        var result = IsChosen(proposal) ? $"so {value} is chosen" : "which isn't a majority";
        var phase = new LanesPhase(
            round == "1" ? "Round 1 arrives late|Round 1: late|1: late" : $"Round {round}: accept|{round}: accept",
            replies[^1],
            round == "1" ? "P1's delayed requests for X arrive." : $"{proposer} asks them to accept {value}.",
            $"{rule}Round {round} has {count} acceptors, {result}.");
        phase.Marks.AddRange(replies.Select(reply => reply["accepted"] == proposal
            ? new Mark(GetLane(reply.Lane), AnsweredAt, $"{value}", Hue: GetHue(value))
            : new Mark(GetLane(reply.Lane), AnsweredAt, "rejects|no", Look: SceneStyle.Faint)));
        phase.Marks.Add(IsChosen(proposal)
            ? CreateChosenMark(proposer, value)
            : new Mark(GetLane(proposer), HeardAt, "outbid|✕", Look: SceneStyle.Faint));
        var request = $"accept {value}|accept";
        AddRoundTrip(phase, proposer, [.. replies.Select(reply => reply.Lane)], (request, ""), GetHue(value));
        return phase;
    }

    private Mark CreateChosenMark(string proposer, char value) => new(
        GetLane(proposer),
        HeardAt,
        $"{value} chosen|{value} ✓",
        Look: Model.TwoCanBeChosen ? SceneStyle.Wrong : SceneStyle.Right);

    /// <summary>Adds requests and their replies. The nearest acceptor's pair has the labels.</summary>
    private void AddRoundTrip(
        LanesPhase phase, string proposer, string[] acceptors, (string Request, string Reply) labels, int hue)
    {
        var home = GetLane(proposer);
        foreach (var (index, lane) in acceptors.Select(GetLane).OrderBy(lane => Math.Abs(lane - home)).Index())
        {
            var (request, reply) = index == 0 ? labels : ("", "");
            var besideProposer = 0.5 / Math.Abs(lane - home);
            phase.Arrows.Add(new Arrow(home, lane, SentAt, AnsweredAt, request) { Hue = hue });
            phase.Arrows.Add(
                new Arrow(lane, home, AnsweredAt, HeardAt, reply) { Hue = hue, LabelAt = 1 - besideProposer });
        }
    }
}
