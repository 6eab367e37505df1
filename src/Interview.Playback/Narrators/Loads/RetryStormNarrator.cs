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
    private int DecidingStep
    {
        get
        {
            if (!InvariantHolds)
            {
                return RetryStormModel.LastStep;
            }

            return Storm.Load <= RetryStormModel.DipCapacity ? DipUntil - 1 : DipUntil;
        }
    }

    public override IReadOnlyList<Slot> Slots => [Client, Service];

    private Slot Client => GetSlot("client", "client");

    private Slot Service => GetSlot("service", "server");

    protected override ScenarioResult CreateResult()
    {
        var failed = Storm.Steps.Sum(step => Storm.Load - step.Goodput);
        var isSafe = HasSetting("shedding") || GetFact("offered") <= RetryStormModel.Capacity;
        var hasFailures = failed > 0;
        return new(
            JudgeDesign(isSafe),
            DescribeResult(isSafe, hasFailures),
            FormatFormula(hasFailures),
            new("Succeeding at end", $"{Storm.Steps[^1].Goodput} of {Storm.Load}"),
            new("Total failed", Prose.FormatCount(failed, "request")),
            new("Peak calls per second", Prose.FormatNumber((double)Storm.Steps.Max(step => step.Offered))));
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
            var minSeconds = isStoryStep || !HasSetting("backoff") ? 3 : 0.5;
            yield return new(step.Number + 1, Describe(step), GetPolicy(), GetServer(step), ListFlows(step))
            {
                Seconds = Math.Clamp(step.Number + 1 - from, minSeconds, 4),
                Why = isStoryStep ? $"In all, that's {calls} calls, and it can handle {step.Capacity}." : null,
                ResultAt = step.Number == DecidingStep ? 0.25 : null,
            };
            from = step.Number + 1;
        }
    }

    private string DescribeResult(bool isSafe, bool hasFailures)
    {
        if (!InvariantHolds)
        {
            return HasSetting("backoff")
                ? $"Backoff delays the retries, but the {Service} stays overloaded."
                : $"The slowdown ends, but retries keep the {Service} overloaded.";
        }

        if (!isSafe)
        {
            return hasFailures
                ? "The slowdown ends before the retries build up. A longer one would start a storm."
                : $"The slow {Service} keeps up, but a worse slowdown would start a retry storm.";
        }

        return hasFailures
            ? $"Requests fail during the slowdown, and then the {Service} recovers."
            : $"Even the slow {Service} keeps up, so no request fails.";
    }

    private string FormatFormula(bool hasFailures)
    {
        var step = Storm.Steps[DecidingStep];
        var retries = Prose.FormatCount((double)step.Offered - Storm.Load, "retry", "retries");
        var formula = $"{Settings.Highlight("load", " new")} + [attempts|{retries}] "
            + $"{Equation.FormatComparison((double)step.Offered, step.Capacity)} {step.Capacity} calls/s";
        if (HasSetting("shedding") && step.Offered > step.Capacity)
        {
            formula += ", [shedding|rest shed]";
        }

        return hasFailures ? $"After it: {formula}" : formula;
    }

    private bool EndsPhase(RetryStormStep step)
    {
        if (step.Number is RetryStormModel.LastStep or DipUntil)
        {
            return true;
        }

        // Consecutive steps that differ only in their number share a phase.
        var nextIfUnchanged = step with { Number = step.Number + 1 };
        return Storm.Steps[step.Number + 1] != nextIfUnchanged;
    }

    private string Describe(RetryStormStep step)
    {
        if (step.Number < DipFrom)
        {
            return "The load fits, and every call gets an answer.";
        }

        if (step.Offered > step.Capacity)
        {
            return DescribeOverload(step);
        }

        if (step.Number < DipUntil)
        {
            return $"The {Service} slows down, but keeps up.";
        }

        if (step.Offered > Storm.Load)
        {
            return "The slowdown is over, and even the retries fit.";
        }

        return step.Number == DipUntil
            ? "The slowdown is over, and no retries add to the load."
            : "Nothing fails now, so nothing is retried.";
    }

    private string DescribeOverload(RetryStormStep step)
    {
        if (HasSetting("shedding"))
        {
            return $"The {Service} rejects the excess, and answers the rest.";
        }

        return step.Number switch
        {
            < DipUntil when step.Offered == Storm.Load => $"The {Service} is slow, so calls time out.",
            < DipUntil => "Failed calls come back as retries, on top of new ones.",
            DipUntil => "The slowdown is over, but the load has grown.",
            _ => "Timeouts cause retries, and retries cause timeouts.",
        };
    }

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
