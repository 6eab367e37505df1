using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using static Interview.Playback.Drawing.FlowRoute;
using static Interview.Playback.Drawing.RequestFlow;

namespace Interview.Playback.Narrators.Loads;

internal sealed class StampedeNarrator : RequestsNarrator
{
    private const int MaxSingleCalls = 5;

    private double RecomputeMs => GetInt("recompute");

    private double Load => GetFact("store-load");

    /// <summary>The keys that are recomputed at the peak. The picture shows only their traffic.</summary>
    private double Keys => Math.Round(Load / GetFact("recomputes"));

    private double Rate => Keys * GetInt("rate");

    private bool IsEarly => HasSetting("policy", "xfetch");

    private bool ServesStale => HasSetting("policy", "stale-while-refresh");

    private RequestFlow Sent => CreateStream(ClientsToGate, FlowMark.Call, Rate, "sent");

    private PartState Cached =>
        new($"{(GetInt("keys") == 1 ? Item.Label : Item.PluralLabel)} cached", SceneStyle.Right);

    private string Subject =>
        GetInt("keys") == 1 ? Item.Label : $"{Prose.FormatNumber(Keys)} of {Item.FormatCount(GetInt("keys"))}";

    private PartState Expired => new($"{Subject} {Cause}", ServesStale ? SceneStyle.Paused : SceneStyle.Wrong);

    public override IReadOnlyList<Slot> Slots => [Item, Store, Request, Verb, Cause];

    private Slot Item => GetSlot("item", "page");

    private Slot Store => GetSlot("store", "database");

    private Slot Request => GetSlot("request", "query");

    private Slot Verb => GetSlot("verb", "compute");

    private Slot Cause => GetSlot("cause", "expired");

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var eventsByStep = RunEvent.CreateAll(run.Raw).ToLookup(change => GetStep(run, change));
        var phases = new List<RequestPhase> { new(0, "", Cached, GetStore(0, 0)) };
        for (var step = 1; step <= run.Length; step++)
        {
            var before = phases[^1].Server.End;
            var load = FindChange(step, "computing")?.GetNumber("computing") ?? before;
            var value = FindChange(step, "value")?["value"];
            var cache = value switch { null => phases[^1].Gate, "expired" => Expired, _ => Cached };
            var flow = CreateSteeredFlow(load - before, cache);
            RequestFlow[] flows = value == "expired" ? [] : [flow];
            phases.Add(new(step, "", cache, GetStore(before, load), flows) { Seconds = 1 });
        }

        return AddPhases(CreateScene() with { Begin = -1, Unit = "steps", Pace = null, Cause = null }, phases);

        RunEvent? FindChange(int step, string name) =>
            eventsByStep[step].LastOrDefault(change => change[name] is not null);
    }

    public override double GetTime(int number) => 1000 * base.GetTime(number);

    protected override ScenarioResult CreateResult() => new(
        GetOutcome(),
        DescribeResult(),
        FormatLoad(),
        new("Queries per page", Prose.FormatNumber(GetFact("recomputes"))),
        new("Waiting per page", Prose.FormatCount(Math.Round(GetFact("waiting")), "request")),
        new("Pages expiring", Prose.FormatNumber(GetInt("keys"))));

    protected override RequestsScene CreateScene() => new("Clients", new(GateKind.Cache, "Cache"), Store.Label, "reads")
    {
        Begin = -RecomputeMs / 2,
        Unit = "ms",
        Pace = RecomputeMs / 4000,
        Cause = new(0, RecomputeMs, $"First {Request}"),
    };

    protected override IEnumerable<RequestPhase> ListPhases()
    {
        var instant = RecomputeMs / 500;
        var hits = CreateStream(TurnBack, FlowMark.Answer, Rate, "hit");
        var cached = new RequestPhase(-2 * instant, "Every read hits the cache.", Cached, GetStore(0, 0), Sent, hits);
        var cold = new RequestPhase(cached.To, $"The cache is {Cause}.", Expired, cached.Server);
        var peak = CreatePeak();
        var opening = Cause.IsDefault ? cached : cold;
        yield return opening with { Seconds = 2, Why = $"The {Store} is idle." };
        yield return new(
            0,
            IsEarly ? "Shortly before the TTL, a read starts a refresh." : $"A read starts {Request.WithArticle}.",
            peak.Gate,
            GetStore(0, 1),
            Sent,
            CreateCalls(GateToServer, FlowMark.Call, Request.FormatCount(1)))
        { Seconds = 1.5, Why = $"It takes {Prose.FormatTime(RecomputeMs / 1000)} to {Verb} the {Item}." };
        yield return peak;
        yield return new(
            RecomputeMs + instant,
            "The first result goes back to the cache.",
            peak.Gate,
            GetStore(Load - Keys, Load - Keys),
            [Sent, peak.Flows[1], CreateCalls(ServerToGate, FlowMark.Answer, $"new {Item}")])
        { Seconds = 1.5, Branch = peak.Branch is { } queue ? queue with { Start = queue.End } : null };
        yield return cached with
        {
            To = 2 * RecomputeMs,
            Caption = Load > Keys ? "Reads hit again, while the duplicates finish." : "Every read is a hit again.",
            Server = GetStore(Load - Keys, 0),
            Seconds = 4,
            Why = $"At the peak, the {Store} was running {Request.FormatCount(Load)}.",
        };
    }

    private static int GetStep(SteeredRun run, RunEvent runEvent) => run.Ends.Count(end => end <= runEvent.Number);

    private RequestFlow CreateSteeredFlow(double addedLoad, PartState cache)
    {
        if (addedLoad > MaxSingleCalls)
        {
            return new(GateToServer, FlowMark.Call, addedLoad, Request.FormatCount(addedLoad));
        }

        if (addedLoad > 0)
        {
            return CreateCalls(GateToServer, FlowMark.Call, Request.Text, (int)addedLoad);
        }

        if (addedLoad < 0)
        {
            return CreateCalls(ServerToGate, FlowMark.Answer, $"new {Item}");
        }

        if (cache.Look == SceneStyle.Wrong)
        {
            return CreateCalls(ClientsToGate, FlowMark.Call, "waits");
        }

        return CreateCalls(TurnBack, ServesStale ? FlowMark.Stale : FlowMark.Answer, $"cached {Item}");
    }

    private string DescribeResult()
    {
        var queries = Prose.FormatCount(Load, Request.Text, $"{Request.Plural} at once");
        if (!double.IsInteger(Load))
        {
            queries = $"about {queries}";
        }

        if (GetOutcome() == DesignOutcome.Unavailable)
        {
            return $"The {Store} has to run {queries}, and wastes work on duplicates.";
        }

        var comparison = InvariantHolds ? "within" : "over";
        return $"The {Store} has to run {queries}, {comparison} its limit of {Prose.FormatNumber(GetInt("store"))}.";
    }

    private RequestPhase CreatePeak()
    {
        var queryRate = Math.Min(Rate, 1000 * (Load - Keys) / RecomputeMs);
        var (caption, flow) = Settings.Text("policy") switch
        {
            "none" => ($"Until the first {Request} returns, each miss starts another.",
                CreateStream(GateToServer, FlowMark.Call, Rate, "miss")),
            "single-flight" => ($"One {Request} runs per {Item}, and the other reads wait.",
                new(GateToBranch, FlowMark.Call, Rate)),
            "stale-while-refresh" => ($"One {Request} runs per {Item}, and reads get the old one.",
                CreateStream(TurnBack, FlowMark.Stale, Rate, "stale")),
            _ => ("With no lock, refreshes can overlap. This is the average.",
                CreateStream(TurnBack, FlowMark.Answer, Rate - queryRate, "hit")),
        };
        var queries = Load <= MaxSingleCalls
            ? CreateCalls(GateToServer, FlowMark.Call, Request.FormatCount(Load), (int)Math.Round(Load) - 1)
            : new(GateToServer, FlowMark.Call, 1000 * Load / RecomputeMs, Request.FormatCount(Load));
        var waiting = new PartState("{0} waiting", End: Keys * (GetFact("waiting") - 1));
        var cache = IsEarly ? Cached with { Text = $"{Subject} refreshed early" } : Expired;
        RequestFlow[] flows = flow.Kind == GateToServer ? [Sent, flow] : [Sent, flow, queries];
        var comparison = InvariantHolds ? "within" : "over";
        return new(RecomputeMs, caption, cache, GetStore(Keys, Load), flows)
        {
            Seconds = 4,
            Branch = flow.Kind == GateToBranch ? waiting : null,
            Why = $"That's {Request.FormatCount(Load)} at once, {comparison} the {Store}'s limit.",
            ResultAt = 1,
        };
    }

    private PartState GetStore(double start, double end) =>
        new("{0} running", Math.Max(start, end) > GetInt("store") ? SceneStyle.Wrong : null, start, end)
        { Capacity = GetInt("store") };

    private string FormatLoad()
    {
        var queries = Request.FormatCount(GetFact("recomputes"));
        if (GetInt("keys") > 1)
        {
            var pages = Item.FormatCount(Keys);
            var timing = GetInt("jitter") > 0 ? "at the peak (p99)" : "at once";
            return $"[jitter|{pages} {timing}] × [policy|{queries}] {Equation.FormatResult(Load)}";
        }

        var sign = GetInt("rate") * GetInt("recompute") % 1000 == 0 ? "=" : "rounds up to";
        return Settings.Text("policy") switch
        {
            "none" => $"{Settings.Highlight("rate", "/s")} × {Settings.Highlight("recompute", " ms")} {sign} {queries}",
            "single-flight" => $"[policy|One request {Verb.ThirdPerson} the {Item}], and any others wait",
            "stale-while-refresh" =>
                $"[policy|One request {Verb.ThirdPerson} the {Item}], and the rest get the old one",
            _ => $"With {Settings.Highlight("remaining", " ms")} left, "
                + $"{Prose.FormatChance(GetFact("refresh-chance"))} of requests [policy|refresh early]",
        };
    }
}
