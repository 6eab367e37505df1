using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios.RateLimit;
using static Interview.Playback.Drawing.FlowRoute;

namespace Interview.Playback.Narrators.Loads;

internal sealed class RateLimitNarrator : RequestsNarrator
{
    private const double FirstBurstAt = 59;
    private const double SecondBurstAt = 60;
    private const double BurstSeconds = 0.5;
    private const double Minute = 60;

    private RateLimitModel Model => field ??= new RateLimitModel(Settings);

    private bool IsBucket => HasSetting("algorithm", "token-bucket");

    private bool IsFixedWindow => HasSetting("algorithm", "fixed-window");

    private double FirstBurst => Model.Counters * Model.Before;

    private double CombinedLimit => Model.Counters * Model.Limit;

    private double MaxTokens => IsBucket ? Model.Counters * GetInt("burst") : CombinedLimit;

    private string Conclusion => $"Within 60 seconds, {Prose.FormatNumber(Model.BoundMinute)} get through. That's "
        + $"{(InvariantHolds ? "within" : "over")} the limit plus your {GetInt("tolerance")}% tolerance.";

    public override IReadOnlyList<Slot> Slots => [Client, Request];

    private Slot Client => GetSlot("client", "client");

    private Slot Request => GetSlot("request", "request");

    protected override ScenarioResult CreateResult()
    {
        var limit = Settings.Highlight("limit");
        var perCounter = Settings.Text("algorithm") switch
        {
            "fixed-window" => $"{limit} at 0:59 + {limit} at 1:00",
            "sliding" => $"{limit} at 0:59 + 0 at 1:00",
            _ => $"{Settings.Highlight("burst")} in the bucket + {limit} refilled",
        };
        var total = Model.Counters == 1 ? perCounter : $"{Settings.Highlight("nodes")} × ({perCounter})";
        var admitted = Prose.FormatNumber(Model.BoundMinute);
        return new(
            GetOutcome(),
            DescribeResult(limit, admitted),
            $"{total} = {admitted}",
            new("Admitted at 0:59", Prose.FormatNumber(FirstBurst)),
            new("Admitted at 1:00", Prose.FormatNumber(Model.Counters * Model.After)),
            CreateFigure($"Most in any {GetInt("span")} s", "bound"));
    }

    protected override RequestsScene CreateScene() => new(Client.Label, new(GateKind.Bucket), "API", Request.Plural)
    {
        Begin = FirstBurstAt - (IsBucket ? 5 : BurstSeconds),
        Unit = "m:ss",
        CapacityLabel = "limit",
        Cause = IsBucket
            ? new(FirstBurstAt, FirstBurstAt + Minute, "One minute")
            : new(FirstBurstAt, SecondBurstAt + BurstSeconds, "Two bursts, 1 s apart"),
    };

    protected override IEnumerable<RequestPhase> ListPhases()
    {
        var left = MaxTokens - FirstBurst;
        var refill = IsBucket ? Model.Counters * Math.Floor(Model.Limit / Minute) : 0;
        var refilled = IsFixedWindow ? MaxTokens : Math.Min(MaxTokens, left + refill);
        var (boundary, result) = Settings.Text("algorithm") switch
        {
            "fixed-window" => ("At 1:00, the count starts over.", "The count was reset, so a second burst passes."),
            "sliding" => ("A new minute starts, but nothing resets.", "The first burst counts, so the second fails."),
            _ => ("Tokens come back at a steady rate.", "The second burst gets only what's in the bucket."),
        };
        yield return new(FirstBurstAt, $"The {Client} has been quiet.", GetLimiter(MaxTokens, MaxTokens), GetApi(0, 0))
        {
            Seconds = 1.5,
            Why = $"The limit is {Request.FormatCount(Model.Limit)} a minute.",
        };
        yield return CreateBurst(FirstBurstAt, $"At 0:59, the {Client} sends a burst.", MaxTokens, 0, FirstBurst) with
        {
            Why = $"The limiter admits {Request.FormatCount(FirstBurst)}.",
        };
        var api = GetApi(FirstBurst, FirstBurst);
        yield return new(SecondBurstAt - 0.01, $"The {Client} waits.", GetLimiter(left, left), api) { Seconds = 1 };
        yield return new(SecondBurstAt, boundary, GetLimiter(left, refilled), api)
        { Seconds = 2, Marker = IsFixedWindow ? new(FlowMark.Token, "reset") : null };
        var caption = Model.Counters > 1 ? $"Each of {Model.Counters} limiters allows the full limit." : result;
        var second = CreateBurst(SecondBurstAt, caption, refilled, FirstBurst, GetFact("boundary"));
        if (IsBucket)
        {
            yield return second;
            yield return CreateRestOfMinute(second);
            yield break;
        }

        var note = $"was reset, counts only {Prose.FormatNumber(Model.After)}";
        var gate = IsFixedWindow ? second.Gate with { Note = note } : second.Gate;
        yield return second with { Gate = gate, ResultAt = 1, Why = Conclusion };
    }

    private static RequestFlow[] ListFlows(double sent, double passed, double seconds, string suffix) =>
    [
        new(ClientsToGate, FlowMark.Call, sent / seconds, $"{Prose.FormatNumber(sent)}{suffix} sent"),
        new(GateToServer, FlowMark.Call, passed / seconds, $"{Prose.FormatNumber(passed)}{suffix} let in"),
        new(TurnBack, FlowMark.Rejection, (sent - passed) / seconds, $"{Prose.FormatNumber(sent - passed)} rejected"),
    ];

    private string DescribeResult(string limit, string admitted)
    {
        if (!InvariantHolds)
        {
            return $"With a limit of {limit}, {Client.WithArticle} can get "
                + $"{admitted} {Request.Plural} through in a minute.";
        }

        return FirstBurst < Model.Limit
            ? $"At most {admitted} get through in a minute, and a burst is cut off after {FirstBurst}."
            : $"At most {admitted} {Request.Plural} get through in any 60 seconds.";
    }

    private RequestPhase CreateBurst(double at, string caption, double tokens, double before, double after) => new(
        at + BurstSeconds,
        caption,
        GetLimiter(tokens, tokens - (after - before)),
        GetApi(before, after),
        ListFlows(CombinedLimit, after - before, BurstSeconds, before > 0 ? " more" : ""));

    /// <summary>A bucket keeps refilling, so its worst minute goes on after the two bursts.</summary>
    private RequestPhase CreateRestOfMinute(RequestPhase burst)
    {
        var seconds = FirstBurstAt + Minute - burst.To;
        var sent = 3 * Math.Max(CombinedLimit, MaxTokens);
        var flows = ListFlows(sent, Model.BoundMinute - burst.Server.End, seconds, " more");
        return new(
            FirstBurstAt + Minute,
            $"The {Client} spends {Prose.FormatCount(MaxTokens, "saved token")}, and every new one.",
            GetLimiter(burst.Gate.End, 0),
            GetApi(burst.Server.End, Model.BoundMinute),
            [.. flows, new(GateToBranch, FlowMark.Token, CombinedLimit / Minute)])
        { Seconds = 6, ResultAt = 1, Why = Conclusion };
    }

    private PartState GetLimiter(double start, double end)
    {
        var rule = Settings.Text("algorithm") switch
        {
            "fixed-window" => "resets every minute",
            "sliding" => "counts the last 60 s",
            _ => $"holds {GetInt("burst")}, refills {Model.Limit}/min",
        };
        var name = IsBucket ? "Token bucket" : "Limiter";
        var label = Model.Counters == 1 ? name : $"{Model.Counters} limiters";
        var text = $"{label}: {{0}} left";
        return new(text, SceneStyle.Paused, start, end, rule) { Capacity = MaxTokens, Copies = Model.Counters };
    }

    private PartState GetApi(double start, double end) =>
        new("{0} got in", InvariantHolds ? null : SceneStyle.Wrong, start, end) { Capacity = Model.Limit };
}
