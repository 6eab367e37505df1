using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using static Interview.Playback.Drawing.LoadScene;

namespace Interview.Playback.Narrators.Loads;

/// <summary>Narrates an error budget: an incident by the minute, or else the dependencies by the day.</summary>
internal sealed class ErrorBudgetNarrator : Narrator
{
    private bool HasIncident => GetInt("incident") > 0;

    private double Span => HasIncident ? GetInt("incident") : GetInt("window");

    private double UsedByDependencies => GetFact("used-by-dependencies");

    public override double GetTime(int number) => base.GetTime(number) / 60;

    public override StageScene Draw(Situation situation) => new LoadScene(
        HasIncident ? "min" : "days",
        new Panel(
            "Minutes of full outage, including dependencies",
            new Curve(
                CurveKind.Amount,
                "used",
                [[0, HasIncident ? UsedByDependencies : 0], [Span, UsedByDependencies + GetFact("used")]])
            { IsSloped = true, Hue = 1 },
            new Curve(CurveKind.Limit, "in the budget", [[0, GetFact("budget")]]) { Known = 0, Hue = 0 }))
    {
        Begin = HasIncident ? -0.15 * Span : 0,
        End = Span,
        Parts =
        [
            new Subsystem(
                $"{GetInt("window")} days", new PartState(0, $"{Prose.FormatNumber(GetInt("window") * 1440)} minutes")),
            new Subsystem(
                "May be down",
                new PartState(-Span, $"{Prose.FormatPercent(1 - (GetDouble("objective") / 100))} of them"),
                new PartState(0, "{1} minutes")),
            new Subsystem(
                "Was down",
                new PartState(-Span, "not yet", Way: SceneStyle.Faint),
                new PartState(0, "{0} minutes", SceneStyle.Paused, SceneStyle.Faint)),
        ],
        Phases =
        [
            new Phase(
                0, Span, HasIncident
                    ? $"{Prose.FormatNumber(GetDouble("errors"))}% of requests fail"
                    : "only dependencies fail"),
        ],
    };

    public override ScenarioResult Summarize() => new(
        GetOutcome(GetFact("used") > 0),
        Balance,
        $"Budget: (100% − {Settings.Highlight("objective", "%")}) × {GetInt("window")} days "
            + $"{Equation.FormatResult(GetFact("budget"))} min",
        new("Used by incident", FormatMinutes(GetFact("used"))),
        new("Used by dependencies", FormatMinutes(UsedByDependencies)),
        HasIncident
            ? new("Burn rate", $"{Prose.FormatNumber(GetFact("burn-rate"))}×")
            : new("All dependencies up", Prose.FormatPercent(GetFact("series"))));

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            -0.07 * Span,
            $"Over {GetInt("window")} days, {Prose.FormatPercent(GetDouble("objective") / 100)} of the requests "
                + "have to succeed.",
            $"That's a budget of {Prose.FormatTime(60 * GetFact("budget"))} of full outage.");
        yield return NarrateAt(
            0,
            $"A request needs {Prose.FormatCount(GetInt("dependencies"), "other service")}, "
            + $"{(GetInt("dependencies") == 1 ? "which has" : "each with")} "
            + $"{Prose.FormatCount(GetInt("copies"), "copy", "copies")}.",
            $"A copy is up {Prose.FormatPercent(GetDouble("available") / 100)} of the time."
            + (HasIncident && GetDouble("errors") > 0
                ? $" On top of that, {Prose.FormatNumber(GetDouble("errors"))}% of requests fail for "
                    + $"{Prose.FormatTime(60 * GetInt("incident"))}."
                : ""));
        var incident = GetFact("used") > 0 ? $", and the incident uses {Prose.FormatTime(60 * GetFact("used"))}" : "";
        yield return NarrateAt(
            Span,
            Balance,
            "Dependency failures use "
                + (60 * UsedByDependencies < 1
                    ? "less than a second"
                    : Prose.FormatTime(Math.Round(60 * UsedByDependencies)))
                + $"{incident}.");
    }

    private string Balance => GetFact("left") switch
    {
        var left when !IsKept => $"You miss the SLO: you're {Prose.FormatTime(-60 * left)} over your error budget.",
        < 0.0001 => "You use up your whole error budget, but no more.",
        var left when GetFact("used") > 0 =>
            $"Requests fail, but you meet the SLO with {Prose.FormatTime(60 * left)} of budget left.",
        var left => $"You meet the SLO, with {Prose.FormatTime(60 * left)} of error budget left.",
    };

    private static string FormatMinutes(double minutes) =>
        60 * minutes is > 0 and < 1 ? "Under 1 second" : Prose.FormatTime(60 * minutes);
}
