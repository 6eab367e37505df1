using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.Backlog;
using static Interview.Playback.Drawing.LoadScene;

namespace Interview.Playback.Narrators.Loads;

internal sealed class BacklogNarrator : Narrator
{
    private BacklogCurve Queue => field ??= BacklogCurve.Of(Settings);

    public override IReadOnlyList<Slot> Slots => [Item, Unit];

    private Slot Item => GetSlot("item", "order");

    private Slot Unit => GetSlot("unit", "order");

    public override StageScene Draw(Situation situation) => new LoadScene(
        "s",
        new Panel(
            $"{Unit.PluralLabel} in the queue",
            new Curve(
                CurveKind.Amount,
                "waiting",
                [.. Queue.Seconds.Zip(Queue.Waiting, (at, waiting) => new[] { at, waiting })])
            { IsSloped = true },
            new Curve(CurveKind.Limit, $"= {GetInt("target")} s wait", [[0, GetInt("target") * GetInt("capacity")]])),
        new Panel(
            $"{Unit.PluralLabel} per second",
            new Curve(CurveKind.Capacity, "can be handled", [[0, GetInt("capacity")]]) { Hue = 1 },
            new Curve(
                CurveKind.Demand, "arrive", [[-1, 0], [1e-6, GetInt("rate")], [GetInt("burst"), GetInt("later")]])
            { Hue = 0 }))
    {
        End = Queue.Seconds[^1],
        Phases = [new Phase(0, GetInt("burst"), "the rush|rush")],
    };

    public override ScenarioResult Summarize()
    {
        var wait = GetFact("oldest-age");
        var keepsRefusing = Queue.Fluid is { GrowsForEver: true, Bound: not null };
        var refuses = keepsRefusing || GetFact("refused") > 0;
        var waiting = wait switch
        {
            double.NaN => "The backlog never stops growing",
            0 => "No backlog builds up",
            _ => $"{Item.PluralLabel} wait up to {Prose.FormatTime(wait)}",
        };
        var limit = InvariantHolds || double.IsNaN(wait) ? "" : $", over the {GetInt("target")}-second target";
        var refusal = refuses ? $", {(InvariantHolds ? "but" : "and")} some {Item.Plural} are turned away" : "";
        return new(
            GetOutcome(refuses),
            $"{waiting}{limit}{refusal}.",
            FormatWait(wait),
            new("Peak backlog", double.IsNaN(wait) ? "Keeps growing" : Unit.FormatCount(GetFact("peak"))),
            wait == 0 && GetInt("rate") < GetInt("capacity")
                ? new("Mean latency (M/M/1)", $"{Prose.FormatNumber(GetFact("time-in-system"))} ms")
                : CreateFigure("Time to drain", "drain"),
            new("Turned away", keepsRefusing ? "Keeps growing" : Unit.FormatCount(GetFact("refused"))))
        {
            Time = Queue.Fluid.GrowsForEver || GetInt("burst") == 0 ? null : GetInt("burst") - 1e-6,
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var drain = GetFact("drain");
        var oldest = GetFact("oldest-age");
        yield return NarrateAt(
            0,
            $"The workers can handle {GetInt("capacity")} orders a second. For {Prose.FormatTime(GetInt("burst"))}, "
            + $"orders come in at {GetInt("rate")} a second.",
            Queue.Fluid.Bound is { } bound
                ? bound == 0
                    ? "Nothing waits in the queue: extra orders are turned away."
                    : $"The queue holds at most {Prose.FormatCount(bound, "order")}."
                : "The queue has no limit.");
        yield return WithVerdict(NarrateAt(
            Queue.Fluid.GrowsForEver ? Queue.Seconds[^1] : GetInt("burst"),
            double.IsNaN(oldest) ? "The wait keeps growing."
                : oldest == 0 ? "No order has to wait."
                : $"The longest wait is {Prose.FormatTime(oldest)}.",
            (GetFact("refused") > 0
                ? $"In the rush, {Prose.FormatCount(GetFact("refused"), "order is", "orders are")} turned away. "
                : "")
                + (InvariantHolds ? "The wait stays within" : "Orders come in too fast, and the backlog pushes the wait past")
                + $" your limit of {Prose.FormatTime(GetInt("target"))}."));
        yield return NarrateAt(
            Queue.Seconds[^1],
            double.IsNaN(drain) ? "The queue never drains."
                : drain == 0 ? "After the rush, there's nothing to catch up on."
                : $"The queue is empty {Prose.FormatTime(drain)} after the rush.",
            GetInt("later") == 0
                ? "No new orders come in, so the workers have their full capacity to spare."
                : $"Orders keep coming at {GetInt("later")} a second, and only spare capacity drains a backlog.");
    }

    private string FormatWait(double wait)
    {
        var rate = Settings.Highlight("rate", "/s");
        var capacity = Settings.Highlight("capacity", "/s");
        if (double.IsNaN(wait))
        {
            return $"After the rush, {GetInt("later")}/s arrive > {capacity} handled";
        }

        if (GetFact("peak") == Queue.Fluid.Bound)
        {
            return $"Queue of [bound|{Prose.FormatNumber(GetFact("peak"))}] ÷ {capacity} "
                + $"{Equation.FormatResult(wait)} s of waiting";
        }

        return GetInt("rate") <= GetInt("capacity")
            ? $"{rate} arrive ≤ {capacity} handled"
            : $"({rate} − {capacity}) × {GetInt("burst")} s ÷ {capacity} {Equation.FormatResult(wait)} s wait";
    }
}
