using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.Backlog;
using static Interview.Playback.Drawing.LoadScene;

namespace Interview.Playback.Narrators.Loads;

internal sealed class BacklogNarrator : Narrator
{
    /// <summary>An offset in seconds that puts a time just before or just after another one.</summary>
    private const double Epsilon = 1e-6;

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
                CurveKind.Demand, "arrive", [[-1, 0], [Epsilon, GetInt("rate")], [GetInt("burst"), GetInt("later")]])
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
        return new(
            GetOutcome(refuses),
            DescribeResult(wait, refuses),
            FormatWait(wait),
            new("Peak backlog", double.IsNaN(wait) ? "Keeps growing" : Unit.FormatCount(GetFact("peak"))),
            CreateFigure("Time to drain", "drain"),
            new("Turned away", keepsRefusing ? "Keeps growing" : Unit.FormatCount(GetFact("refused"))))
        {
            Time = Queue.Fluid.GrowsForEver || GetInt("burst") == 0 ? null : GetInt("burst") - Epsilon,
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            0,
            $"The workers can handle {GetInt("capacity")} orders a second. For {Prose.FormatTime(GetInt("burst"))}, "
            + $"orders come in at {GetInt("rate")} a second.",
            DescribeBound());
        yield return WithVerdict(NarrateAt(
            Queue.Fluid.GrowsForEver ? Queue.Seconds[^1] : GetInt("burst"),
            DescribeLongestWait(),
            ExplainVerdict()));
        yield return NarrateAt(
            Queue.Seconds[^1],
            DescribeDrain(),
            GetInt("later") == 0
                ? "No new orders come in, so the workers have their full capacity to spare."
                : $"Orders keep coming at {GetInt("later")} a second, and only spare capacity drains a backlog.");
    }

    private string DescribeResult(double wait, bool refuses)
    {
        var sentence = wait switch
        {
            double.NaN => "The backlog never stops growing",
            0 => "No backlog builds up",
            _ => $"{Item.PluralLabel} wait up to {Prose.FormatTime(wait)}",
        };
        if (!InvariantHolds && !double.IsNaN(wait))
        {
            sentence += $", over the {GetInt("target")}-second target";
        }

        if (refuses)
        {
            var conjunction = InvariantHolds ? "but" : "and";
            sentence += $", {conjunction} some {Item.Plural} are turned away";
        }

        return $"{sentence}.";
    }

    private string DescribeBound() => Queue.Fluid.Bound switch
    {
        null => "The queue has no limit.",
        0 => "Nothing waits in the queue: extra orders are turned away.",
        { } bound => $"The queue holds at most {Prose.FormatCount(bound, "order")}.",
    };

    private string DescribeLongestWait() => GetFact("oldest-age") switch
    {
        double.NaN => "The wait keeps growing.",
        0 => "No order has to wait.",
        var seconds => $"The longest wait is {Prose.FormatTime(seconds)}.",
    };

    private string DescribeDrain() => GetFact("drain") switch
    {
        double.NaN => "The queue never drains.",
        0 => "After the rush, there's nothing to catch up on.",
        var seconds => $"The queue is empty {Prose.FormatTime(seconds)} after the rush.",
    };

    private string ExplainVerdict()
    {
        var limit = $"your limit of {Prose.FormatTime(GetInt("target"))}";
        var verdict = InvariantHolds
            ? $"The wait stays within {limit}."
            : $"Orders come in too fast, and the backlog pushes the wait past {limit}.";
        var refused = GetFact("refused");
        if (refused > 0)
        {
            return $"In the rush, {Prose.FormatCount(refused, "order is", "orders are")} turned away. {verdict}";
        }

        return verdict;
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
