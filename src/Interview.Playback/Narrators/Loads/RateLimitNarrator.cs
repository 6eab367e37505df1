using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.RateLimit;
using static Interview.Playback.Drawing.LoadScene;

namespace Interview.Playback.Narrators.Loads;

internal sealed class RateLimitNarrator : Narrator
{
    private const double Before = 59;
    private const double After = 60;
    private const double Tick = 0.02;

    private RateLimitModel Model => field ??= new RateLimitModel(Settings);

    /// <summary>The requests admitted in the second before the minute boundary.</summary>
    private double FirstBurst => Model.Counters * Model.Before;

    /// <summary>A bucket keeps refilling, so its worst minute goes on after the two bursts.</summary>
    private double End => GetFact("bound-minute") > GetFact("boundary") ? Before + 60 : After + 6;

    public override IReadOnlyList<Slot> Slots => [Client, Request];

    private Slot Client => GetSlot("client", "client");

    private Slot Request => GetSlot("request", "request");

    public override StageScene Draw(Situation situation) => new LoadScene(
        "s",
        new Panel(
            $"{Request.PluralLabel} that got through in the last 60 seconds",
            new Curve(
                CurveKind.Amount,
                "got through",
                [
                    [Before, 0], [Before, FirstBurst], [After, FirstBurst], [After, GetFact("boundary")],
                    [End, GetFact("bound-minute")],
                ])
            { IsSloped = true },
            new Curve(
                CurveKind.Limit,
                GetInt("tolerance") == 0 ? "is the limit" : $"is the limit + {GetInt("tolerance")}%",
                [[0, GetInt("limit") * (100 + GetInt("tolerance")) / 100.0]])
            { Hue = 1 }))
    {
        Begin = Before - 5,
        End = End,
        Phases =
        [
            new Phase(Before - 5, After, "one minute on the clock|minute 1"),
            new Phase(After, End, "the next minute|minute 2"),
        ],
        Parts =
        [
            new Subsystem(
                Client.Label,
                new PartState(0, "waits"),
                new PartState(Before, "a burst at 0:59", SceneStyle.Paused),
                new PartState(After - Tick, "another at 1:00", SceneStyle.Paused),
                new PartState(After + 7, "spends each new token", SceneStyle.Paused)),
            new Subsystem(Model.Counters == 1 ? "Limiter" : $"Limiter × {Model.Counters}", [.. Counts]),
        ],
    };

    /// <summary>Only a fixed window forgets the first burst.</summary>
    private IEnumerable<PartState> Counts =>
    [
        new PartState(0, $"allows {Prose.FormatNumber(GetInt("limit"))} a minute", Way: SceneStyle.Faint),
        new PartState(Before, $"counts {Prose.FormatNumber(FirstBurst)}"),
        .. HasSetting("algorithm", "fixed-window")
            ? (PartState[])
            [
                new PartState(After - Tick, "starts over at 0", SceneStyle.Paused),
                new PartState(
                    After,
                    $"counts only {Prose.FormatNumber(GetFact("boundary") - FirstBurst)}",
                    IsKept ? null : SceneStyle.Wrong),
            ]
            : [new PartState(After, "remembers the first burst")],
    ];

    public override ScenarioResult Summarize()
    {
        var limit = Settings.Highlight("limit");
        var perCounter = Settings.Text("algorithm") switch
        {
            "fixed-window" => $"{limit} at 0:59 + {limit} at 1:00",
            "sliding" => $"{limit} at 0:59 + 0 at 1:00",
            _ => $"{GetInt("burst")} in the bucket + {limit} refilled",
        };
        var total = Model.Counters == 1 ? perCounter : $"{Settings.Highlight("nodes")} × ({perCounter})";
        var admitted = Prose.FormatNumber(Model.BoundMinute);

        // Rejecting excess requests is the limiter's job. Only rejections below the limit count as failures.
        var rejectsEarly = FirstBurst < Model.Limit;
        var sentence = (IsKept, rejectsEarly) switch
        {
            (false, _) => $"With a limit of {limit}, {Client.WithArticle} can get "
                + $"{admitted} {Request.Plural} through in a minute.",
            (_, true) => $"At most {admitted} get through in a minute, but a burst is cut off after {FirstBurst}.",
            _ => $"At most {admitted} {Request.Plural} get through in any 60 seconds.",
        };
        return new(
            GetOutcome(rejectsEarly),
            sentence,
            $"{total} = {admitted}",
            new("Admitted at 0:59", Prose.FormatCount(FirstBurst, "request")),
            new("Admitted at 1:00", Prose.FormatCount(Model.Counters * Model.After, "request")),
            CreateFigure($"Most in any {GetInt("span")} s", "bound"));
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var counting = HasSetting("counter", "local") ? "each keep their own count" : "share one count";
        var servers = GetInt("nodes") > 1 ? $", and {GetInt("nodes")} servers {counting}" : "";
        yield return NarrateAt(
            Before - 2, $"The limit is {Prose.FormatNumber(GetInt("limit"))} requests a minute{servers}.", Rule);
        yield return NarrateAt(
            Before + 0.5,
            "At 0:59, the client sends all it can, "
                + $"and {Prose.FormatCount(FirstBurst, "request gets", "requests get")} through.",
            "A second later, it does the same again.");
        yield return NarrateAt(
            End,
            $"Within 60 seconds, up to {Prose.FormatNumber(GetFact("bound-minute"))} get through.",
            $"That's {(IsKept ? "within" : "over")} the limit"
                + (GetInt("tolerance") == 0 ? ". " : $" plus your {GetInt("tolerance")}% tolerance. ")
                + (GetFact("boundary") == GetFact("bound-minute") ? "All" : Prose.FormatNumber(GetFact("boundary")))
                + " of them come within two seconds.");
    }

    private string Rule => Settings.Text("algorithm") switch
    {
        "fixed-window" => "The count starts over at the top of each minute.",
        "sliding" => "The limiter counts the requests in the last 60 seconds.",
        _ => $"Each request costs a token. The bucket holds {GetInt("burst")}, and refills at a steady rate.",
    };
}
