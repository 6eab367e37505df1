using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.RetryStorm;
using static Interview.Playback.Drawing.FlowRoute;
using static Interview.Playback.Drawing.RequestFlow;
using static Interview.Simulation.Scenarios.RetryStorm.RetryStormCurve;

namespace Interview.Playback.Narrators.Loads;

internal sealed class RetryStormNarrator : RequestsNarrator
{
    private RetryStormCurve Storm => field ??= RetryStormCurve.Of(Settings);

    /// <summary>The step that the formula and the picture show.</summary>
    private int DecidingStep => this switch
    {
        { InvariantHolds: false } => RetryStormModel.LastStep,
        { Storm.Load: <= RetryStormModel.DipCapacity } => DipUntil - 1,
        _ => DipUntil,
    };

    public override IReadOnlyList<Slot> Slots => [Client, Service];

    private Slot Client => GetSlot("client", "client");

    private Slot Service => GetSlot("service", "server");

    protected override ScenarioResult CreateResult()
    {
        var failed = Storm.Steps.Sum(step => Storm.Load - step.Goodput);
        var isSafe = HasSetting("shedding") || GetFact("offered") <= RetryStormModel.Capacity;
        var sentence = (InvariantHolds, failed) switch
        {
            (false, _) when HasSetting("backoff") => $"Backoff delays the retries, but the {Service} stays overloaded.",
            (false, _) => $"The slowdown ends, but retries keep the {Service} overloaded.",
            (_, 0) when !isSafe => $"The slow {Service} keeps up, but a worse slowdown would start a retry storm.",
            _ when !isSafe => "The slowdown ends before the retries build up. A longer one would start a storm.",
            (_, 0) => $"Even the slow {Service} keeps up, so no request fails.",
            _ => $"Requests fail during the slowdown, and then the {Service} recovers.",
        };
        var step = Storm.Steps[DecidingStep];
        var isShedding = HasSetting("shedding") && step.Offered > step.Capacity;
        return new(
            JudgeDesign(isSafe),
            sentence,
            $"{(failed > 0 ? "After it: " : "")}{Settings.Highlight("load", " new")} + "
                + $"[attempts|{Prose.FormatCount((double)step.Offered - Storm.Load, "retry", "retries")}] "
                + $"{Equation.FormatComparison((double)step.Offered, step.Capacity)} {step.Capacity} calls/s"
                + (isShedding ? ", [shedding|rest shed]" : ""),
            new("Succeeding at end", $"{Storm.Steps[^1].Goodput} of {Storm.Load}"),
            new("Total failed", Prose.FormatCount(failed, "request")),
            HasSetting("budget", "none") && GetInt("layers") == 1 // The mean ignores budgets and layers.
                ? new($"Tries if {GetInt("failure")}% fail", $"{GetFact("mean-attempts"):0.##} per request")
                : new("Peak calls per second", Prose.FormatNumber((double)Storm.Steps.Max(each => each.Offered))));
    }

    protected override RequestsScene CreateScene() =>
        new(Client.PluralLabel, new(GateKind.Retry), Service.Label, "calls")
        { Pace = 1, Cause = new(DipFrom, DipUntil, "Slowdown") };

    protected override IEnumerable<RequestPhase> ListPhases()
    {
        var from = 0;
        foreach (var step in Storm.Steps.Where(EndsPhase))
        {
            var isStoryStep = step.Number is DipFrom - 1 or DipUntil - 1 or DipUntil or RetryStormModel.LastStep;
            var calls = RetryStormModel.FormatCalls(step.Offered);
            yield return new(step.Number + 1, Describe(step), GetPolicy(), GetServer(step), ListFlows(step))
            {
                Seconds = Math.Clamp(step.Number + 1 - from, isStoryStep || !HasSetting("backoff") ? 3 : 0.5, 4),
                Why = isStoryStep ? $"In all, that's {calls} calls, and it can handle {step.Capacity}." : null,
                ResultAt = step.Number == DecidingStep ? 0.25 : null,
            };
            from = step.Number + 1;
        }
    }

    private bool EndsPhase(RetryStormStep step) => step.Number is RetryStormModel.LastStep or DipUntil
        || Storm.Steps[step.Number + 1] != step with { Number = step.Number + 1 };

    private string Describe(RetryStormStep step) => (step.Number, Fits: step.Offered <= step.Capacity) switch
    {
        ( < DipFrom, _) => "The load fits, and every call gets an answer.",
        ( < DipUntil, true) => $"The {Service} slows down, but keeps up.",
        (_, false) when HasSetting("shedding") => $"The {Service} rejects the excess, and answers the rest.",
        ( < DipUntil, _) when step.Offered == Storm.Load => $"The {Service} is slow, so calls time out.",
        ( < DipUntil, _) => "Failed calls come back as retries, on top of new ones.",
        (DipUntil, false) => "The slowdown is over, but the load has grown.",
        (_, false) => "Timeouts cause retries, and retries cause timeouts.",
        _ when step.Offered > Storm.Load => "The slowdown is over, and even the retries fit.",
        (DipUntil, _) => "The slowdown is over, and no retries add to the load.",
        _ => "Nothing fails now, so nothing is retried.",
    };

    private PartState GetPolicy()
    {
        var layers = GetInt("layers") > 1 ? $" in each of {GetInt("layers")} layers" : " per call";
        var note = (HasSetting("backoff"), HasSetting("budget", "none")) switch
        {
            (true, true) => "with backoff",
            (true, false) => "with backoff and a 10% budget",
            (false, false) => "within a 10% budget",
            _ => null,
        };
        return new(Prose.FormatCount(GetInt("attempts") - 1, "retry", "retries") + layers, Note: note);
    }

    private PartState GetServer(RetryStormStep step)
    {
        var offered = (double)step.Offered;
        var speed = step.Capacity < RetryStormModel.Capacity ? "Slow" : "Full speed";
        return new("{0} calls/s", step.Goodput == 0 ? SceneStyle.Wrong : null, offered, offered, speed)
        { Capacity = step.Capacity, Retries = offered - Storm.Load };
    }

    private RequestFlow[] ListFlows(RetryStormStep step)
    {
        var offered = (double)step.Offered;
        return
        [
            CreateStream(ClientsToGate, FlowMark.Call, Storm.Load, "new"),
            new(GateToServer, FlowMark.Call, Storm.Load),
            CreateStream(RetryLoop, FlowMark.Retry, offered - Storm.Load, "retries"),
            CreateStream(ServerToClients, FlowMark.Answer, step.Goodput, "succeed"),
            CreateStream(GateToClients, FlowMark.Failure, Storm.Load - step.Goodput, "fail"),
            step.Goodput == 0
                ? CreateStream(ServerToGate, FlowMark.Failure, offered, "time out")
                : CreateStream(ServerToGate, FlowMark.Rejection, Math.Max(0, offered - step.Capacity), "shed"),
        ];
    }
}
