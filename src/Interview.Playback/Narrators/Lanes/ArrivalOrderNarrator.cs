using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.ArrivalOrder;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

internal sealed class ArrivalOrderNarrator : LanesNarrator
{
    private const int StoreLane = 2;

    protected override (string Id, string Name)[] Lanes =>
        [("tablet", FirstSender.Label), ("phone", SecondSender.Label), ("store", Store.Label)];

    public override IReadOnlyList<Slot> Slots => [Item, Store, FirstSender, SecondSender];

    private Slot Item => GetSlot("item", "change");

    private Slot Store => GetSlot("store", "cart");

    private Slot FirstSender => GetSlot("first-sender", "tablet");

    private Slot SecondSender => GetSlot("second-sender", "phone");

    public override ScenarioResult Summarize()
    {
        var orders = GetFact("orders");
        var scope = orders switch
        {
            1 => "the only possible order",
            2 => "both arrival orders",
            _ => $"all {orders} arrival orders",
        };
        var wrongScope = GetFact("right") == 0 ? scope : $"{GetFact("wrong")} of the {orders} arrival orders";
        return new(
            JudgeDesign(isSafe: HasSetting("store", "sequence-guard")),
            InvariantHolds ? DescribeSuccess(scope) : $"The {Store} keeps an older {Item} in {wrongScope}.",
            Settings.Text("store") switch
            {
                "last-arrival" => "[store|The last arrival] wins, however old it is",
                "wall-clock" => "[store|Latest timestamp] wins: " + string.Join(", ", ListTimestamps()),
                _ => "[store|The highest version] wins, whenever it arrives",
            },
            new KeyFigure($"Your last {Item}", $"{GetInt("events")}"),
            new KeyFigure($"{Store.Label} in this run", $"{GetData(ListValues("store", "state").Last().From).Number}"),
            new KeyFigure("Correct orderings", $"{GetFact("right")} of {orders}"));
    }

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var lanes = new SteeredLanes(run, Lanes, _ => "");
        lanes.Picture.Marks.AddRange(
            from sent in lanes.Events
            where sent.Kind == TraceEventKind.Send
            let number = GetData(sent).Number
            select new Mark(lanes.GetLane(sent), lanes.GetX(sent), $"{number}", Hue: number));
        lanes.AddValues("quantity", (bar, change) => bar with { Hue = (int)change.GetNumber("quantity") });
        lanes.AddMarks(runEvent => runEvent.Data is ArrivalEvent { IsIgnored: true }, "✕", SceneStyle.Faint);
        lanes.AddViolation($"should be {GetInt("events")}");
        return lanes.Picture;
    }

    protected override double GetWidth(RunEvent runEvent) =>
        runEvent.Kind switch { TraceEventKind.Violation => 0, TraceEventKind.Send => 0.7, _ => 1.3 };

    protected override void Fill(LanesScene picture)
    {
        var values = ListValues("store", "state").ToArray();
        foreach (var runEvent in GetEvents(TraceEventKind.Receive))
        {
            var sent = runEvent.Cause!;
            var number = GetData(runEvent).Number;
            var timestamp = HasSetting("store", "wall-clock") ? $"at {GetData(sent).TimestampSeconds} s" : "";
            picture.Marks.Add(new Mark(GetLane(sent), GetX(sent), $"{number}", timestamp, Hue: number));
            picture.Arrows.Add(CreateArrow(runEvent));
            if (GetData(runEvent).IsIgnored)
            {
                picture.Marks.Add(new Mark(StoreLane, GetX(runEvent), "", $"{number} ignored", SceneStyle.Faint));
            }
        }

        foreach (var (_, change, nextChange) in values)
        {
            var quantity = GetData(change).Number;
            picture.Bars.Add(
                new Bar(StoreLane, GetX(change), GetX(nextChange), $"{quantity}", quantity, SceneStyle.Filled));
        }

        if (!InvariantHolds)
        {
            var text = $"should be {GetInt("events")}";
            picture.Zones.Add(new Zone(StoreLane, StoreLane, GetX(values[^1].From), End, text) { Known = End });
        }
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var arrivals = GetEvents(TraceEventKind.Receive);
        yield return NarrateAt(
            GetEvents(TraceEventKind.Send)[^1],
            GetInt("events") == 2
                ? "You change the quantity twice, and both updates are in flight."
                : $"You change the quantity {GetInt("events")} times, and all the updates are in flight.",
            Rule);
        foreach (var runEvent in arrivals)
        {
            var verb = GetData(runEvent).IsIgnored ? "ignores" : "takes";
            var happens = $"Quantity {GetData(runEvent).Number} arrives, and the cart {verb} it.";
            if (runEvent == arrivals[^1])
            {
                yield return CreateEnding(happens, ExplainEnding());
            }
            else
            {
                yield return NarrateAt(runEvent, happens, ExplainArrival(runEvent));
            }
        }
    }

    private static string ExplainArrival(RunEvent arrival) => GetData(arrival).IsIgnored
        ? "It looks older than what the cart has."
        : "The cart can't know what's still in flight.";

    private string ExplainEnding()
    {
        if (InvariantHolds)
        {
            return DescribeSuccess("any order of arrival");
        }

        var cause = HasSetting("store", "wall-clock") ? "looks at least as new" : "arrived after it";
        var scope = GetFact("wrong") == GetFact("orders")
            ? "every possible ordering"
            : $"{GetFact("wrong")} of the {GetFact("orders")} possible orderings";
        return $"The cart should have {GetInt("events")}, but an older update {cause}. It ends up wrong in {scope}.";
    }

    private string DescribeSuccess(string scope) => Settings.Text("store") switch
    {
        "last-arrival" => $"The newest {Item} wins, but only because it arrives last.",
        "wall-clock" => $"The newest {Item} wins, but only because no older one got a later timestamp.",
        _ => $"The newest {Item} wins in {scope}.",
    };

    private string Rule => Settings.Text("store") switch
    {
        "last-arrival" => "The cart keeps whatever arrives last.",
        "wall-clock" => "The cart keeps the latest timestamp, and each device has its own clock.",
        _ => "The cart keeps the highest version number.",
    };

    private IEnumerable<string> ListTimestamps() =>
        GetEvents(TraceEventKind.Send).Select(sent => $"[{GetData(sent).Number}|{GetData(sent).TimestampSeconds} s]");

    private static ArrivalEvent GetData(RunEvent runEvent) => (ArrivalEvent)runEvent.Data!;
}
