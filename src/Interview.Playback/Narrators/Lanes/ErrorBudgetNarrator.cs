using Interview.Playback.Drawing;
using Interview.Questions.Stories;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>Draws the budget as one bar that downtime fills. Its clock counts minutes of budget.</summary>
internal sealed class ErrorBudgetNarrator : Narrator
{
    private const int MaxDependencyParts = 5;
    private const double NegligibleMinutes = 0.0001;

    private bool HasIncident => GetInt("incident") > 0;

    private double Budget => GetFact("budget");

    private double UsedByDependencies => GetFact("used-by-dependencies");

    private double Used => UsedByDependencies + GetFact("used");

    /// <summary>Converts an event's time to minutes of budget, by the percentage of requests that fail.</summary>
    public override double GetTime(int number) => base.GetTime(number) / 60 * GetDouble("errors") / 100;

    public override StageScene Draw(Situation situation)
    {
        var allowed = $"{Prose.FormatPercent(1 - (GetDouble("objective") / 100))} of {GetInt("window")} days";
        var balance = $"{FormatMinutes(Math.Abs(GetFact("left")))} {(InvariantHolds ? "left" : "over")}";
        return new MeterScene(
            Budget, $"Error budget: {FormatMinutes(Budget)} ({allowed})", balance, !InvariantHolds, [.. ListCauses()])
        {
            End = Math.Max(Budget, Used),
        };
    }

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        DescribeBalance(),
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
            0,
            $"Over {GetInt("window")} days, {Prose.FormatPercent(GetDouble("objective") / 100)} of the requests "
                + "have to succeed.",
            $"That's a budget of {Prose.FormatTime(60 * GetFact("budget"))} of full outage.");
        yield return NarrateAt(Used / 2, DescribeDependencies(), DescribeFailures());
        yield return NarrateAt(Math.Max(Budget, Used), DescribeBalance(), DescribeUsage());
    }

    private string DescribeDependencies()
    {
        var count = GetInt("dependencies");
        var connector = count == 1 ? "which has" : "each with";
        return $"A request needs {Prose.FormatCount(count, "other service")}, "
            + $"{connector} {Prose.FormatCount(GetInt("copies"), "copy", "copies")}.";
    }

    private string DescribeFailures()
    {
        var text = $"A copy is up {Prose.FormatPercent(GetDouble("available") / 100)} of the time.";
        if (HasIncident && GetDouble("errors") > 0)
        {
            text += $" On top of that, {Prose.FormatNumber(GetDouble("errors"))}% of requests fail for "
                + $"{Prose.FormatTime(60 * GetInt("incident"))}.";
        }

        return text;
    }

    private string DescribeUsage()
    {
        var seconds = 60 * UsedByDependencies;
        var duration = seconds < 1 ? "less than a second" : Prose.FormatTime(Math.Round(seconds));
        var text = $"Dependency failures use {duration}";
        if (GetFact("used") > 0)
        {
            text += $", and the incident uses {Prose.FormatTime(60 * GetFact("used"))}";
        }

        return $"{text}.";
    }

    private string DescribeBalance()
    {
        var minutesLeft = GetFact("left");
        if (!InvariantHolds)
        {
            return $"You miss the SLO: you're {Prose.FormatTime(-60 * minutesLeft)} over your error budget.";
        }

        if (minutesLeft < NegligibleMinutes)
        {
            return "You use up your whole error budget, but no more.";
        }

        var timeLeft = Prose.FormatTime(60 * minutesLeft);
        return GetFact("used") > 0
            ? $"Requests fail, but you meet the SLO with {timeLeft} of budget left."
            : $"You meet the SLO, with {timeLeft} of error budget left.";
    }

    private IEnumerable<MeterScene.Part> ListCauses()
    {
        var count = GetInt("dependencies");
        string[] names = count > MaxDependencyParts
            ? [$"{count} dependencies"]
            : [.. Enumerable.Range(1, count).Select(number => $"Dependency {number}")];
        foreach (var name in UsedByDependencies > NegligibleMinutes ? names : [])
        {
            var minutes = UsedByDependencies / names.Length;
            var state = GetInt("copies") > 1 ? "all copies down" : "down";
            yield return new(minutes, name, $"{name}: {state} for {FormatMinutes(minutes).ToLowerInvariant()}", Hue: 2);
        }

        if (HasIncident)
        {
            var text = $"{Prose.FormatNumber(GetDouble("errors"))}% of requests fail for {GetInt("incident")} min";
            var minutes = GetFact("used");
            yield return new(minutes, $"Incident: {FormatMinutes(minutes)}", $"Incident: {text}", Hue: 1);
        }
    }

    private static string FormatMinutes(double minutes)
    {
        var seconds = 60 * minutes;
        return seconds is > 0 and < 1 ? "Under 1 second" : Prose.FormatTime(seconds);
    }
}
