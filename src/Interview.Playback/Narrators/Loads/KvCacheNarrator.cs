using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.KvCache;
using static Interview.Playback.Drawing.LoadScene;

namespace Interview.Playback.Narrators.Loads;

/// <summary>Draws how the cache fills, above the requests that it has room for.</summary>
internal sealed class KvCacheNarrator : Narrator
{
    private const int TimeBuckets = 60;

    private KvCacheModel Model => field ??= new KvCacheModel(Settings);

    private double End => Model.States[^1].Seconds;

    public override StageScene Draw(Situation situation)
    {
        // Each preemption adds two states, and a picture has no room for thousands.
        var states = Model.States.GroupBy(state => (int)(TimeBuckets * state.Seconds / End))
            .SelectMany(ListExtremes)
            .ToList();
        var memory = new Panel(
            "Tokens in the KV cache",
            CreateCurve(CurveKind.Amount, "in use", state => state.Tokens) with { IsSloped = true },
            new Curve(CurveKind.Limit, "fit", [[0, Model.Memory]]));
        var responses = new Panel(
            "Responses",
            CreateCurve(CurveKind.Demand, "have started", state => state.Running + state.Paused),
            CreateCurve(CurveKind.Capacity, "can continue", state => state.Running));
        return new LoadScene("s", memory, responses) { End = End, Phases = [.. ListFreezes()] };

        Curve CreateCurve(CurveKind kind, string name, Func<CacheState, int> getValue) =>
            new(kind, name, [.. states.Select(state => new[] { Math.Round(state.Seconds, 2), getValue(state) })]);
    }

    public override ScenarioResult Summarize()
    {
        var needed = GetFact("running") * (GetInt("prompt") + GetInt("answer"));
        var freezes = Prose.FormatCount(Model.Preempted, "response freezes", "responses freeze");
        return new(
            GetOutcome(),
            InvariantHolds
                ? "The running requests fit in the cache, and no response freezes."
                : $"Responses grow until the cache is full, and {freezes} partway through.",
            $"Needed: {GetFact("running")} × ({Settings.Highlight("prompt", " in")} + "
                + $"{Settings.Highlight("answer", " out")}) "
                + $"{Equation.FormatComparison(needed, Model.Memory)} {Settings.Highlight("memory", " tokens")}",
            CreateFigure("Largest batch", "running"),
            CreateFigure("Longest freeze", "longest-pause"),
            CreateFigure("All done after", "done"))
        {
            Hint = "A running request keeps all of its tokens in the cache. Red: frozen responses.",
            Time = Model.States.MaxBy(state => (state.Paused, state.Tokens))!.Seconds - 1e-6,
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var first = Model.States[0];
        yield return NarrateAt(
            0,
            $"The server starts {first.Running} of {Prose.FormatCount(GetInt("requests"), "request")}, "
            + $"with {Prose.FormatNumber(first.Tokens)} tokens in all.",
            $"The cache holds {Prose.FormatNumber(Model.Memory)}, and each response will add "
            + $"{Prose.FormatNumber(GetInt("answer"))}.");
        if (Model.States.FirstOrDefault(state => state.Paused > 0) is { } full)
        {
            yield return WithVerdict(
                NarrateAt(
                    full.Seconds,
                    $"After {Prose.FormatTime(full.Seconds)}, the cache is full, and the first response freezes.",
                    "The server drops that request's tokens, so that the others can keep growing."));
        }

        yield return NarrateAt(
            Model.States[^1].Seconds,
            $"All responses are complete after {Prose.FormatTime(GetFact("done"))}.",
            ExplainCompletion());
    }

    private static IEnumerable<CacheState> ListExtremes(IEnumerable<CacheState> states)
    {
        CacheState?[] extremes =
            [states.First(), states.MaxBy(state => state.Tokens), states.MinBy(state => state.Tokens), states.Last()];
        return states.Where(extremes.Contains);
    }

    private string ExplainCompletion()
    {
        if (InvariantHolds)
        {
            var peakTokens = Model.States.Max(state => state.Tokens);
            return $"None had to stop: the cache never held more than {Prose.FormatNumber(peakTokens)} tokens.";
        }

        var longestPause = Prose.FormatTime(GetFact("longest-pause"));
        return $"{Prose.FormatCount(Model.Preempted, "response")} froze, for up to {longestPause}.";
    }

    /// <summary>Lists the periods in which at least one response is frozen.</summary>
    private IEnumerable<Phase> ListFreezes()
    {
        double? start = null;
        foreach (var state in Model.States)
        {
            if (state.Paused > 0)
            {
                start ??= state.Seconds;
            }
            else if (start is { } from)
            {
                yield return new Phase(from, state.Seconds, "full: responses freeze|full");
                start = null;
            }
        }
    }
}
