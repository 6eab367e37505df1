using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.FanOut;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

internal sealed class FanOutNarrator : LanesNarrator
{
    /// <summary>The most servers that the trace has. The last lane also stands for all further servers.</summary>
    private const int MaxServerLanes = 6;

    protected override (string Id, string Name)[] Lanes =>
    [
        ("client", Request.Label),
        .. Run.Trace.Lanes.Where(lane => lane.Id != "client" && Events.Any(runEvent => runEvent.Lane == lane.Id))
            .Select(lane => (lane.Id, FormatLaneName(lane.Id))),
    ];

    protected override double TimeShare => 0.9;

    private RunEvent Answer => GetEvents(TraceEventKind.Return)[0];

    private string Share
    {
        get
        {
            if (RoundedShare < 0.0001 && GetDouble("slow") > 0)
            {
                return "Under 0.01%";
            }

            if (RoundedShare > 0.9999)
            {
                return "Over 99.99%";
            }

            return Prose.FormatPercent(RoundedShare);
        }
    }

    private double RoundedShare => Math.Round(GetFact("slow-requests"), 5);

    private int Spare => Math.Min(GetInt("spare"), GetInt("width") - 1);

    private bool ShowsEveryServer => GetInt("width") <= MaxServerLanes;

    private bool IsHedgedInTime => !HasSetting("hedging", "off") && GetFact("hedge-helps") > 0;

    public override IReadOnlyList<Slot> Slots => [Request, Node];

    private Slot Request => GetSlot("request", "search");

    private Slot Node => GetSlot("node", "server");

    public override ScenarioResult Summarize()
    {
        var slow = $"[slow|{Settings.Text("slow")}%]";
        var call = IsHedgedInTime ? $"{slow} × {slow}" : slow;
        var width = $"[width|{Prose.FormatNumber(GetInt("width"))}]";

        // Higher powers are too long to print exactly.
        var isShortEnough = GetInt("width") <= 2 || GetDouble("slow") == 0;
        var result = isShortEnough
            ? Equation.FormatPercent(GetFact("slow-requests"))
            : $"≈ {Prose.FormatPercent(RoundedShare)}";
        return new(
            GetOutcome(),
            DescribeResult(),
            Spare == 0
                ? $"It waits for all {width}, each slow {call} of the time: 1 − (1 − {call})^{width} {result}"
                : $"P(over [spare|{Spare}] of {width} slow, at {call} each) {result}",
            new KeyFigure($"Slow {Request.Plural}", Share),
            new KeyFigure("Goal", "At most 1%"),
            new KeyFigure($"Extra calls per {Request}", Prose.FormatNumber(GetFact("extra-calls"))));
    }

    protected override void Fill(LanesScene picture)
    {
        picture.Bars.Add(new Bar(0, GetX(Events[0]), GetX(Answer), "waits", Look: SceneStyle.Paused));
        var calls = GetEvents(TraceEventKind.Receive).Where(runEvent => runEvent.Lane != "client").ToList();

        // A slow request has more slow calls than spares, but the trace marks only one of them.
        var otherSlowCalls = calls.Where(call => call.Data is ServerCall { IsSlow: false })
            .Take(!InvariantHolds && ShowsEveryServer ? Spare : 0)
            .ToList();
        picture.Bars.AddRange(otherSlowCalls.Select(call =>
            new Bar(GetLane(call), GetX(Events[0]), GetX(Answer), "slow", Hue: 1, SceneStyle.Filled)));
        foreach (var call in calls.Except(otherSlowCalls))
        {
            var end = FindNext(call, runEvent => runEvent.Lane == call.Lane && runEvent.Kind == TraceEventKind.Send);
            var from = call.Lane == "copy" ? call : Events[0];
            var duration = (end?.Seconds ?? Answer.Seconds) - call.Seconds;
            var isSlow = call.Data is ServerCall { IsSlow: true };
            picture.Bars.Add(new Bar(
                GetLane(call),
                GetX(from),
                isSlow ? GetX(end) : GetX(call.Seconds + duration),
                isSlow ? FormatSlowCallLabel() : Prose.FormatTime(duration),
                Hue: isSlow ? 1 : 0,
                SceneStyle.Filled));
        }

        picture.Marks.Add(new Mark(0, GetX(Answer), Prose.FormatTime(Answer.Seconds)));
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return CreateOpening(
            $"A search fans out to {Prose.FormatCount(GetInt("width"), "server")}.",
            GetDouble("slow") == 0
                ? "Every call takes 10 ms."
                : $"Most calls take 10 ms, but {Prose.FormatNumber(GetDouble("slow"))}% take a second.");
        yield return NarrateAt(
            GetEvents(TraceEventKind.Receive).Last(runEvent => runEvent.Seconds == 0),
            Spare > 0
                ? $"It can do without {Prose.FormatCount(Spare, "answer")}."
                : "It needs every answer.",
            HasSetting("hedging", "off")
                ? "Each server is slow or fast independently of the others."
                : "If a call takes longer than 95% of all calls, the search asks a replica, too.");
        var verdict = InvariantHolds
            ? "Searches wait for a slow call rarely enough to meet the goal of at most 1%."
            : "The goal is at most 1%, but a search is as slow as the slowest call it waits for.";
        yield return CreateEnding(
            $"{Share} of {Request.Plural} are slow.", $"This one takes {Prose.FormatTime(Answer.Seconds)}. {verdict}");
    }

    private string DescribeResult()
    {
        if (InvariantHolds && Spare > 0)
        {
            return $"{Share} of {Request.Plural} are slow, and each skips up to {Prose.FormatCount(Spare, "answer")}.";
        }

        var isHedgedTooLate = !HasSetting("hedging", "off") && !IsHedgedInTime;
        if (!InvariantHolds && isHedgedTooLate)
        {
            return $"{Share} of {Request.Plural} are slow, because the hedge comes too late.";
        }

        return $"{Share} of {Request.Plural} have to wait for a slow {Node}.";
    }

    private string FormatLaneName(string id) => id switch
    {
        "copy" => "Replica",
        "S6" when GetInt("width") > MaxServerLanes => $"{GetInt("width") - MaxServerLanes + 1} more",
        _ => id,
    };

    private string FormatSlowCallLabel()
    {
        if (InvariantHolds)
        {
            return "slow";
        }

        if (Spare > 0 && !ShowsEveryServer)
        {
            return $"slow, like {Prose.FormatCount(Spare, "other")} not shown|slow";
        }

        return IsHedgedInTime ? "slow, and so is its replica|slow" : "slow";
    }
}
