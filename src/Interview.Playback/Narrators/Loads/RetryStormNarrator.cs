using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.RetryStorm;
using static Interview.Playback.Drawing.LoadScene;

namespace Interview.Playback.Narrators.Loads;

internal sealed class RetryStormNarrator : Narrator
{
    private RetryStormCurve Storm => field ??= RetryStormCurve.Of(Settings);

    public override IReadOnlyList<Slot> Slots => [Client, Service];

    private Slot Client => GetSlot("client", "client");

    private Slot Service => GetSlot("service", "server");

    public override StageScene Draw(Situation situation) => new LoadScene(
        "s",
        new Panel(
            "Calls per second",
            new Curve(CurveKind.Served, "succeed", GetPoints(step => step.Goodput)),
            new Curve(CurveKind.Capacity, "can be handled", GetPoints(step => step.Capacity)),
            new Curve(CurveKind.Demand, "arrive", GetPoints(step => (double)step.Offered))))
    {
        End = Storm.Steps.Length,
        Phases = [new Phase(RetryStormCurve.DipFrom, RetryStormCurve.DipUntil, $"the {Service} is slow|slow")],
        Parts =
        [
            new Subsystem(
                Client.PluralLabel,
                [.. GetPoints(step => Math.Round((double)step.Offered - Storm.Load)).Select(GetClientState)]),
            new Subsystem(
                Service.Label, [.. Storm.Steps.Select(GetServerState).Where((_, index) => HasStateChanged(index))]),
        ],
    };

    public override ScenarioResult Summarize()
    {
        var failed = Storm.Steps.Sum(step => Storm.Load - step.Goodput);
        var sentence = (IsKept, failed) switch
        {
            (false, _) when HasSetting("backoff") => $"Backoff delays the retries, but the {Service} stays overloaded.",
            (false, _) => $"The slowdown ends, but retries keep the {Service} overloaded.",
            (_, 0) => $"Even the slow {Service} keeps up, so no request fails.",
            _ => $"Requests fail during the slowdown, and then the {Service} recovers.",
        };
        var step = Storm.Steps[failed == 0 ? RetryStormCurve.DipFrom : RetryStormCurve.DipUntil];
        var isShedding = HasSetting("shedding") && step.Offered > step.Capacity;
        return new(
            GetOutcome(failed > 0),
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

    protected override IEnumerable<Moment> BuildMoments()
    {
        var (normal, dip, last) = (Storm.Steps[0], Storm.Steps[RetryStormCurve.DipUntil - 1], Storm.Steps[^1]);
        yield return NarrateAt(
            RetryStormCurve.DipFrom - 2,
            $"The server can handle {normal.Capacity} calls a second, and gets {Storm.Load}.",
            "All of them succeed.");
        yield return NarrateAt(
            dip.Number,
            $"For ten seconds, it can handle only {dip.Capacity}, "
                + $"and {Prose.FormatNumber((double)dip.Offered)} calls arrive.",
            dip.Goodput == Storm.Load ? "That still fits, so nothing fails."
            : dip.Offered > Storm.Load
                ? $"{Prose.FormatNumber((double)dip.Offered - Storm.Load)} of them are retries, "
                    + (dip.Goodput == 0 ? "and no request succeeds." : $"and only {dip.Goodput} requests succeed.")
            : $"There are no retries, and {(dip.Goodput == 0 ? "none" : $"only {dip.Goodput}")} succeed.");
        yield return IsKept
            ? NarrateAt(
                Storm.Steps.Length,
                $"The server is healthy again, and all {Storm.Load} requests succeed.",
                HasSetting("shedding")
                    ? "It rejects what it can't handle, so it wastes no work on calls that will time out."
                    : $"The calls, retries included, fit within its capacity of {last.Capacity}.")
            : NarrateAt(
                Storm.Steps.Length,
                $"The server is healthy again, but {(last.Goodput == 0 ? "none" : $"only {last.Goodput}")} "
                    + $"of the {Storm.Load} requests succeed.",
                $"With retries, that's {Prose.FormatNumber((double)last.Offered)} calls, "
                + $"and it can handle {last.Capacity}. Failures cause retries, and retries cause failures.");
    }

    private PartState GetClientState(double[] retries) => retries[1] > 0
        ? new(
            retries[0],
            $"{Storm.Load} new calls + {Prose.FormatCount(retries[1], "retry", "retries")}",
            SceneStyle.Paused)
        : new(retries[0], $"{Storm.Load} new calls");

    private PartState GetServerState(RetryStormStep step)
    {
        var health = step.Capacity < Storm.Steps[0].Capacity ? "slow" : "healthy";
        return step.Offered > step.Capacity
            ? new(step.Number, $"{health}, overloaded", SceneStyle.Wrong, SceneStyle.Wrong)
            : new(step.Number, health, SceneStyle.Right);
    }

    private bool HasStateChanged(int step) =>
        step == 0 || GetServerState(Storm.Steps[step]).Text != GetServerState(Storm.Steps[step - 1]).Text;

    private IReadOnlyList<double[]> GetPoints(Func<RetryStormStep, double> value) =>
        Curve.ToStepPoints(Storm.Steps.Select(step => ((double)step.Number, value(step))));
}
