using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.HealthChecks;
using static Interview.Playback.Drawing.FlowRoute;
using static Interview.Playback.Drawing.RequestFlow;

namespace Interview.Playback.Narrators.Loads;

internal sealed class HealthChecksNarrator : RequestsNarrator
{
    private const int Hour = 3600;

    private HealthChecksCurve Errors => field ??= HealthChecksCurve.Of(Settings);

    private double Detection => Errors.DetectionSeconds;

    private double AllowedErrors => GetDouble("objective") / 100 * GetInt("rate") * Hour;

    private bool IsRemovedByTraffic => new HealthChecksModel(Settings).StopsByRequests;

    private string Signal => IsRemovedByTraffic ? "call" : "check";

    /// <summary>The seconds that the scene shows before the crash and after the server's removal.</summary>
    private double Margin => Math.Max(0.001, Detection / 5);

    public override IReadOnlyList<Slot> Slots => [Balancer];

    private Slot Balancer => GetSlot("balancer", "load balancer");

    protected override ScenarioResult CreateResult() => new(
        GetOutcome(),
        DescribeResult(),
        FormatFormula(),
        new("Removed after", Prose.FormatTime(Detection)),
        new("Dead server's share", Prose.FormatPercent(GetFact("share"))),
        new("Budget per hour", Prose.FormatCount(AllowedErrors, "error")));

    protected override RequestsScene CreateScene() => new(
        "Users", new(GateKind.Balancer, Balancer.Label), "S1", "requests")
    {
        Begin = -Margin,
        Pace = Margin / 2,
        CapacityLabel = "budget",
    };

    protected override IEnumerable<RequestPhase> ListPhases()
    {
        var healthy = CreatePhase(0, "S1 passes its check, and is about to crash.", 1.0 / GetInt("servers"), 0);
        yield return healthy with
        {
            Server = healthy.Server with { Look = null, Note = "Healthy" },
            Why = $"Your budget is {Prose.FormatCount(AllowedErrors, "error")} an hour.",
        };
        var failed = GetFact("failed");
        var count = IsRemovedByTraffic ? 1 : GetInt("threshold");
        var failuresPerPhase = GetInt("threshold") / count;
        var caption = $"It takes {Prose.FormatCount(GetInt("threshold"), $"failed {Signal}")} to stop traffic to S1.";
        var comparison = InvariantHolds ? "within" : "over";
        var why = $"Users see {Prose.FormatCount(Errors.Failed, "error")}, {comparison} the budget.";
        for (var check = 1; check <= count; check++)
        {
            var phase = CreatePhase(Detection * check / count, caption, GetFact("share"), GetFact("share"));
            yield return phase with
            {
                Gate = phase.Gate with { Start = failuresPerPhase * (check - 1), End = failuresPerPhase * check },
                Server = phase.Server with { Start = failed * (check - 1) / count, End = failed * check / count },
                Seconds = 10.0 / count,
                Why = check == count ? why : null,
                ResultAt = 1,
            };
        }

        var removed = CreatePhase(Detection + Margin, $"After {Prose.FormatTime(Detection)}, S1 is out.", 0, 0);
        yield return removed with
        {
            Gate = removed.Gate with { Note = "S1 is removed", Start = GetInt("threshold"), End = GetInt("threshold") },
            Server = removed.Server with { Look = SceneStyle.Lost, Start = failed, End = failed },
            Why = "The healthy servers take its share.",
        };
    }

    private string DescribeResult()
    {
        if (HasSetting("retry"))
        {
            return "Users see no errors: retries go to a healthy server.";
        }

        var comparison = InvariantHolds ? "within" : "over";
        return $"A dead server is removed after {Prose.FormatTime(Detection)}: "
            + $"{Prose.FormatCount(Errors.Failed, "error")}, {comparison} the budget.";
    }

    private string FormatFormula()
    {
        if (IsRemovedByTraffic)
        {
            return $"Passive checks remove it after [threshold|{Prose.FormatCount(GetInt("threshold"), "failure")}]";
        }

        var outcome = HasSetting("retry") ? "retried" : "failed";
        return $"{Settings.Highlight("interval", " s")} × {Settings.Highlight("threshold", " missed")} × "
            + $"{Settings.Highlight("rate", "/s")} × {Run.Find("share")!.Value.Text} "
            + $"{Equation.FormatResult(GetFact("failed"))} {outcome}";
    }

    /// <summary>A phase in which given shares of all requests go to S1, and fail there.</summary>
    private RequestPhase CreatePhase(double to, string caption, double share, double failingShare)
    {
        var rate = GetInt("rate");
        var retries = HasSetting("retry") ? rate * failingShare : 0;
        var errors = (rate * failingShare) - retries;
        var others = GetInt("servers") - 1;
        var note = $"{{0}} of {GetInt("threshold")} {Signal}s failed";
        var server = HasSetting("retry")
            ? new PartState("{0} retried")
            : new PartState("{0} failed") { Capacity = AllowedErrors };
        return new(
            to,
            caption,
            new("", Note: note) { Capacity = GetInt("threshold") },
            server with { Look = SceneStyle.Wrong, Note = "Dead" },
            CreateStream(ClientsToGate, FlowMark.Call, rate, ""),
            CreateStream(GateToServer, FlowMark.Call, rate * share, ""),
            new(GateToBranch, FlowMark.Call, rate * (1 - share)),
            new(GateToBranch, FlowMark.Retry, retries),
            new(ServerToGate, FlowMark.Failure, rate * failingShare),
            new(GateToClients, FlowMark.Failure, errors))
        { Seconds = 2, Branch = new("{0} healthy", SceneStyle.Right, others, others) };
    }
}
