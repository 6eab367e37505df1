using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using static Interview.Playback.Drawing.LoadScene;

namespace Interview.Playback.Narrators.Loads;

internal sealed class StampedeNarrator : Narrator
{
    private double RecomputeTime => GetInt("recompute");

    private double Load => GetFact("store-load");

    /// <summary>Without a lock, each request that misses adds a computation.</summary>
    private bool IsUnprotected => HasSetting("policy", "none");

    public override IReadOnlyList<Slot> Slots => [Item, Store, Request, Verb, Cause];

    private Slot Item => GetSlot("item", "page");

    private Slot Store => GetSlot("store", "database");

    private Slot Request => GetSlot("request", "query");

    private Slot Verb => GetSlot("verb", "compute");

    private Slot Cause => GetSlot("cause", "expired");

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var events = RunEvent.CreateAll(run.Raw);
        var load = ListChanges("computing").Select(change => (GetStep(change), change.GetNumber("computing")));
        var cache = ListChanges("value").Select(change => change["value"] switch
        {
            "expired" => new PartState(GetStep(change), "expired", SceneStyle.Paused),
            "fresh" => Filled with { From = GetStep(change) },
            _ => new PartState(GetStep(change), $"has the {Item}"),
        });
        var example = (LoadScene)Draw(steps);
        var curves = example.Panels[0].Curves;
        var computing = curves[0] with { Points = Curve.ToStepPoints(load.Prepend((0, 0))), IsSloped = null };
        return new LoadScene("steps", example.Panels[0] with { Curves = [computing, .. curves.Skip(1)] })
        {
            End = Math.Max(10, run.Length),
            Parts =
            [
                example.Parts[0],
                new Subsystem("Cache", [new PartState(0, $"has the {Item}"), .. cache]),
                new Subsystem(Store.Label, new PartState(0, "computes {0} at once")),
            ],
        };

        IEnumerable<RunEvent> ListChanges(string variable) => events.Where(change => change[variable] is not null);

        double GetStep(RunEvent change) => run.Ends.Count(end => end <= change.Number);
    }

    public override double GetTime(int number) => 1000 * base.GetTime(number);

    public override StageScene Draw(Situation situation)
    {
        var last = Math.Max(0, RecomputeTime - (1000.0 / GetInt("rate")));
        double[][] computed =
            IsUnprotected ? [[0, 0], [0, Load / GetFact("recomputes")], [last, Load]] : [[0, 0], [0, Load]];
        return new LoadScene(
            "ms",
            new Panel(
                $"{Item.PluralLabel} that the {Store} {Verb.ThirdPerson} at the same time",
                new Curve(CurveKind.Amount, "at once", computed) { IsSloped = true },
                new Curve(CurveKind.Limit, "is its limit", [[0, GetInt("store")]])))
        {
            Begin = -0.15 * RecomputeTime,
            End = RecomputeTime,
            Parts =
            [
                new Subsystem("Clients", new PartState(0, $"{Prose.FormatNumber(GetInt("rate"))} a second")),
                new Subsystem("Cache", Initial, Expired, Filled),
                new Subsystem(
                    Store.Label,
                    new PartState(-RecomputeTime, "idle", Way: SceneStyle.Faint),
                    new PartState(0, $"{Verb.ThirdPerson} {{0}}", Way: IsKept ? null : SceneStyle.Wrong),
                    new PartState(
                        RecomputeTime, "peaked at {0}", IsKept ? null : SceneStyle.Wrong, SceneStyle.Faint)),
            ],
        };
    }

    private PartState Initial => Cause.IsDefault
        ? new(-RecomputeTime, $"has the {Item}", SceneStyle.Right)
        : new(-RecomputeTime, Cause.Text);

    private PartState Expired => Settings.Text("policy") switch
    {
        "none" => new(-0.004 * RecomputeTime, $"{Cause}: all miss", IsKept ? SceneStyle.Paused : SceneStyle.Wrong),
        "single-flight" => new(-0.004 * RecomputeTime, $"{Cause}: all wait", SceneStyle.Paused),
        "stale-while-refresh" => new(-0.004 * RecomputeTime, $"serves the old {Item}", SceneStyle.Paused),
        _ => new(0, "refreshes it early", SceneStyle.Right),
    };

    private PartState Filled => new(RecomputeTime, $"has the new {Item}", SceneStyle.Right);

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        $"The {Store} has to run {(double.IsInteger(Load) ? "" : "about ")}"
            + $"{Prose.FormatCount(Load, Request.Text, $"{Request.Plural} at once")}, "
            + (GetOutcome() == Outcome.Unavailable
                ? "and wastes work on duplicates."
                : $"{(IsKept ? "within" : "over")} its limit of {Prose.FormatNumber(GetInt("store"))}."),
        FormatLoad(),
        new("Queries per page", Prose.FormatNumber(GetFact("recomputes"))),
        new("Waiting per page", Prose.FormatCount(Waiting, "request")),
        new("Pages expiring", Prose.FormatNumber(GetInt("keys"))))
    {
        Time = RecomputeTime - 1e-6, // Just before the cache is filled again.
    };

    protected override IEnumerable<Moment> BuildMoments()
    {
        var when =
            GetInt("jitter") > 0 ? $", spread over {Prose.FormatTime(GetFact("spread"))}" : " at the same moment";
        yield return NarrateAt(
            -0.08 * RecomputeTime,
            $"A cached page gets {Prose.FormatCount(GetInt("rate"), "request")} a second.",
            $"The database can compute {Prose.FormatCount(GetInt("store"), "page")} at a time, "
            + $"and one takes {Prose.FormatTime(RecomputeTime / 1000)}.");
        yield return NarrateAt(
            -0.005 * RecomputeTime,
            GetInt("keys") == 1
                ? "The entry is about to expire."
                : $"{Prose.FormatNumber(GetInt("keys"))} entries like it are about to expire{when}.",
            Rule);
        yield return NarrateAt(
            RecomputeTime,
            $"At the peak, the database is computing {Prose.FormatCount(Load, "page")}.",
            $"That's {(IsKept ? "within" : "over")} its limit. Each expiry causes "
            + $"{Prose.FormatCount(GetFact("recomputes"), "computation")}, "
            + "and "
            + $"{(Waiting == 0 ? "no request waits" : Prose.FormatCount(Waiting, "request waits", "requests wait"))}.");
    }

    private double Waiting => Math.Round(GetFact("waiting"));

    private string Rule => Settings.Text("policy") switch
    {
        "none" => "Every request that misses computes the page.",
        "single-flight" => "One request computes the page, and the others wait for it.",
        "stale-while-refresh" => "One request computes the page, and the others get the old one.",
        _ => "Each request may refresh it early, with odds that rise as it gets closer to expiring.",
    };

    private string FormatLoad()
    {
        var queries = Request.FormatCount(GetFact("recomputes"));
        if (GetInt("keys") > 1)
        {
            var pages = Item.FormatCount(Load / GetFact("recomputes"));
            return $"[jitter|{pages} {(GetInt("jitter") > 0 ? "at the peak (p99)" : "at once")}] × [policy|{queries}] "
                + Equation.FormatResult(Load);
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
