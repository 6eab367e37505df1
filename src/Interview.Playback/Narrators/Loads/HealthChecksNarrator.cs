using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.HealthChecks;
using static Interview.Playback.Drawing.LoadScene;

namespace Interview.Playback.Narrators.Loads;

internal sealed class HealthChecksNarrator : Narrator
{
    private const int Hour = 3600;

    private HealthChecksCurve Errors => field ??= HealthChecksCurve.Of(Settings);

    private double Detection => Errors.DetectionSeconds;

    private double Allowed => GetDouble("objective") / 100 * GetInt("rate") * Hour;

    public override IReadOnlyList<Slot> Slots => [Balancer];

    private Slot Balancer => GetSlot("balancer", "load balancer");

    public override StageScene Draw(Situation situation) => new LoadScene(
        "s",
        new Panel(
            "Requests that went to the dead server",
            [
                new Curve(CurveKind.Amount, "errors", [[0, 0], [Detection, Errors.Failed]]) { IsSloped = true },
                new Curve(CurveKind.Limit, "errors allowed", [[0, Allowed]]),
                .. Retries,
            ]))
    {
        Begin = -0.12 * Detection,
        End = 1.15 * Detection,
        Parts =
        [
            new Subsystem("Users", new PartState(0, $"{Prose.FormatNumber(GetInt("rate"))} a second")),
            new Subsystem(
                Balancer.Label,
                new PartState(-Detection, "S1 is healthy"),
                new PartState(0, "thinks S1 is healthy", SceneStyle.Paused),
                new PartState(Detection, "took S1 out", SceneStyle.Right)),
            new Subsystem(
                "S1",
                new PartState(-Detection, $"up, gets {Share}"),
                new PartState(Crash, $"dead, gets {Share}", SceneStyle.Wrong, SceneStyle.Wrong),
                new PartState(Detection, "dead, gets none", SceneStyle.Paused, SceneStyle.Faint)),
        ],
        Trials =
        [
            .. Enumerable.Range(0, 1 + (int)((Detection + 1e-9) / GetInt("interval"))).Select(check =>
                new Trial(Crash + (check * GetInt("interval")), "check", HasPassed: check == 0)),
        ],
    };

    /// <summary>Just before zero, so that a story can stop between the crash and the first error.</summary>
    private double Crash => -0.001 * Detection;

    private Curve[] Retries => HasSetting("retry")
        ? [new(CurveKind.Demand, "retried", [[0, 0], [Detection, GetFact("failed")]]) { IsSloped = true, Hue = 2 }]
        : [];

    private string Share => Prose.FormatPercent(GetFact("share"));

    public override ScenarioResult Summarize()
    {
        var failed = $"{Equation.FormatResult(GetFact("failed"))} {(HasSetting("retry") ? "retried" : "failed")}";
        return new(
            GetOutcome(Errors.Failed > 0),
            HasSetting("retry")
                ? "Users see no errors: retries go to a healthy server."
                : $"Users see {Prose.FormatCount(Errors.Failed, "error")}, "
                    + $"{(IsKept ? "but that's within" : "more than")} the hour's error budget.",
            new HealthChecksModel(Settings).StopsByRequests
                ? $"Passive checks remove it after [threshold|{Prose.FormatCount(GetInt("threshold"), "failure")}]"
                : $"{Settings.Highlight("interval", " s")} × {Settings.Highlight("threshold", " missed")} × "
                    + $"{Settings.Highlight("rate", "/s")} × {Run.Find("share")!.Value.Text} {failed}",
            new("Removed after", Prose.FormatTime(Detection)),
            new("Dead server's share", Share),
            new("Budget per hour", Prose.FormatCount(Allowed, "error")));
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            -0.06 * Detection,
            $"{GetInt("servers")} servers share {Prose.FormatCount(GetInt("rate"), "request")} a second.",
            $"Your budget is {Prose.FormatCount(Allowed, "error")} an hour.");
        yield return NarrateAt(
            0.02 * Detection,
            $"S1 crashes right after its check, and still gets {Prose.FormatPercent(GetFact("share"))} "
                + "of the requests.",
            $"The load balancer checks {Prose.FormatInterval(GetInt("interval"))}, and takes a server out after "
            + $"{Prose.FormatCount(GetInt("threshold"), HasSetting("passive") ? "failure" : "failed check")}.");
        yield return NarrateAt(
            2 * Detection,
            $"After {Prose.FormatTime(Detection)}, S1 is out. "
            + $"Users have seen {(Errors.Failed == 0 ? "no errors" : Prose.FormatCount(Errors.Failed, "error"))}.",
            HasSetting("retry")
                ? $"{Prose.FormatCount(GetFact("failed"), "request")} failed on S1, but succeeded on another server."
                : $"That's {(IsKept ? "within" : "over")} the budget for the whole hour.");
    }
}
