using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Formulas.Resilience;
using Interview.Simulation.Scenarios.CircuitBreaker;
using static Interview.Playback.Drawing.LoadScene;

namespace Interview.Playback.Narrators.Loads;

internal sealed class CircuitBreakerNarrator : Narrator
{
    private const int MaxPeriods = 15;

    private BreakerTimeline Timeline => field ??= BreakerTimeline.Of(Settings);

    private BreakerStay[] OpenPeriods => field ??= [.. Timeline.Stays.Where(stay => stay.Phase == BreakerPhase.Open)];

    private double Outage => Timeline.OutageSeconds;

    private string RecoveryDelay => Prose.FormatTime(Math.Max(0, GetFact("closes-at") - Outage));

    /// <summary>As many open periods as fit in the picture, evenly spaced and including the last.</summary>
    private IEnumerable<BreakerStay> SampledPeriods =>
        OpenPeriods.Chunk((OpenPeriods.Length / MaxPeriods) + 1).Select(periods => periods[^1]);

    public override IReadOnlyList<Slot> Slots => [Client, Service];

    private Slot Client => GetSlot("client", "app");

    private Slot Service => GetSlot("service", "service");

    public override StageScene Draw(Situation situation) => new LoadScene(
        "s",
        new Panel($"Calls to {Service.WithArticle} that's down for {Prose.FormatTime(Outage)}", CreateCurves()))
    {
        End = Timeline.EndSeconds,
        Parts =
        [
            new Subsystem(Client.Label, new PartState(0, $"{Prose.FormatCount(GetInt("rate"), "call")} a second")),
            .. HasSetting("breaker", "none") ? [] : (Subsystem[])[new Subsystem("Breaker", [.. BreakerStates])],
            new Subsystem(Service.Label, [.. ServiceStates]),
        ],
        Trials = [.. SampledPeriods.Select(stay => new Trial(stay.ToSeconds, "trial call", stay == OpenPeriods[^1]))],
    };

    private Curve[] CreateCurves()
    {
        var failed = new Curve(CurveKind.Failed, "have failed", Failures) { IsSloped = true };
        if (OpenPeriods.Length == 0)
        {
            return [failed];
        }

        double[][] rejected = [[OpenPeriods[0].FromSeconds, 0], [OpenPeriods[^1].ToSeconds, Timeline.Refused]];
        return
        [
            new(CurveKind.Capacity, "in the outage", [[0, 0], [Outage, Timeline.Requests]]) { IsSloped = true },
            failed,
            new(CurveKind.Demand, "rejected", rejected) { IsSloped = true },
        ];
    }

    private IEnumerable<PartState> BreakerStates => OpenPeriods.Length == 0
        ? [new PartState(0, "closed")]
        :
        [
            new PartState(0, "closed, {1} have failed"),
            new PartState(OpenPeriods[0].FromSeconds, "open, rejects calls", SceneStyle.Paused),
            new PartState(OpenPeriods[^1].ToSeconds, "closed again", SceneStyle.Right),
        ];

    /// <summary>Down or up, and whether calls reach it.</summary>
    private IEnumerable<PartState> ServiceStates =>
        new[] { 0, Outage }
            .Concat(OpenPeriods.Length == 0 ? [] : [OpenPeriods[0].FromSeconds, OpenPeriods[^1].ToSeconds])
            .Order()
            .Select(at => new PartState(
                at,
                at < Outage ? "down" : "up",
                at < Outage ? SceneStyle.Wrong : SceneStyle.Right,
                OpenPeriods.Length > 0 && at >= OpenPeriods[0].FromSeconds && at < OpenPeriods[^1].ToSeconds
                    ? SceneStyle.Lost
                    : at < Outage ? SceneStyle.Wrong
                    : null));

    /// <summary>
    /// Every call fails until the breaker opens; from then on, only a probe at the end of each open time.
    /// </summary>
    private double[][] Failures
    {
        get
        {
            var probes = OpenPeriods.Skip(1).ToArray();
            var first = Timeline.Failed - probes.Length;
            return
            [
                [0, 0], [OpenPeriods.FirstOrDefault()?.FromSeconds ?? Outage, first],
                .. probes.Length > MaxPeriods
                    ? [[probes[^1].FromSeconds, Timeline.Failed]]
                    : probes.SelectMany((stay, index) =>
                        (double[][])[[stay.FromSeconds, first + index], [stay.FromSeconds, first + index + 1]]),
            ];
        }
    }

    public override ScenarioResult Summarize()
    {
        var failed = Prose.FormatCount(Timeline.Failed, "call hits", "calls hit");
        var sentence = this switch
        {
            { Outage: 0 } => $"The {Service} stays up, and no call fails.",
            { OpenPeriods.Length: > 0 } => $"{failed} the failing {Service}, and the breaker rejects "
                + $"{Prose.FormatNumber(Timeline.Refused)} before it closes.",
            _ when Wording.HidesFix => $"{failed} the failing {Service}.",
            _ when HasSetting("breaker", "none") => $"With no breaker, {failed} the failing {Service}.",
            _ => $"The breaker stays closed, so {failed} the failing {Service}.",
        };
        var probes = GetFact("failed-probes");
        var formula = OpenPeriods.Length > 0
            ? $"[threshold|{Timeline.Failed - probes}] to open it + {Prose.FormatCount(probes, "failed trial call")}"
            : $"{Settings.Highlight("rate", "/s")} × {Settings.Highlight("outage", " s")}";
        return new(
            GetOutcome(Timeline.Failed > 0),
            sentence,
            $"{formula} {Equation.FormatResult(Timeline.Failed)}",
            CreateFigure("Without a breaker", "without-breaker"),
            CreateFigure("Opens after", "opens-at"),
            new("Recovery delay", OpenPeriods.Length > 0 ? RecoveryDelay : "None"))
        {
            Hint = HasSetting("breaker", "none")
                ? $"At {GetInt("accepts")}% accepted, adaptive throttling would reject "
                    + $"{Prose.FormatPercent(GetFact("throttle"))}."
                : "A breaker can keep rejecting calls after the outage ends.",
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            0,
            (Outage == 0 ? "The service stays up, " : $"The service goes down for {Prose.FormatTime(Outage)}, ")
            + $"and the app makes {Prose.FormatCount(GetInt("rate"), "call")} a second.",
            Rule);
        yield return WithVerdict(NarrateAt(
            Outage,
            Timeline.Failed == 0 ? "No call fails."
                : Timeline.Requests == 1 ? "One call reaches the service and fails."
                : Timeline.Failed == Timeline.Requests
                    ? $"All {Prose.FormatNumber(Timeline.Failed)} calls reach the service and fail."
                : $"{Prose.FormatNumber(Timeline.Failed)} of {Prose.FormatCount(Timeline.Requests, "call")} fail "
                    + "at the service.",
            OpenPeriods.Length > 0
                ? $"The breaker opens after {Prose.FormatTime(OpenPeriods[0].FromSeconds)}, "
                    + $"and then lets a probe through {Prose.FormatInterval(GetInt("open"))}."
                    + (IsKept ? "" : " That still lets too many calls through.")
                : Outage == 0 ? "There's no outage, so there's nothing to stop."
                : IsKept ? "That's too few to matter."
                : HasSetting("breaker", "none") ? "Nothing stops them, and each one waits for its timeout."
                : "The breaker never reaches its threshold, so each one waits for its timeout."));
        yield return NarrateAt(
            Timeline.EndSeconds,
            OpenPeriods.Length > 0
                ? $"The breaker closes {RecoveryDelay} after the service is back."
                : Outage == 0 ? "The next call works, too." : "The service is back, and the next call works.",
            OpenPeriods.Length > 0
                ? $"In all, it rejected {Prose.FormatCount(Timeline.Refused, "call")}, so the app needs a fallback."
                : "No call was rejected.");
    }

    private string Rule => Settings.Text("breaker") switch
    {
        "none" => "There's no breaker.",
        "consecutive" => $"The breaker opens after {Prose.FormatCount(GetInt("threshold"), "failure")} in a row.",
        _ => "The breaker opens when half the calls in the last 10 seconds have failed, "
            + $"with a minimum of {Prose.FormatCount(GetInt("threshold"), "call")}.",
    };
}
