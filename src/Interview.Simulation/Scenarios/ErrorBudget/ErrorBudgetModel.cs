using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Reliability;
using Interview.Simulation.Kernel;
using Budget = Interview.Simulation.Formulas.Reliability.ErrorBudget;

namespace Interview.Simulation.Scenarios.ErrorBudget;

/// <summary>A service's SLO, an incident, and its dependencies, computed in exact fractions.</summary>
internal sealed class ErrorBudgetModel
{
    private const int Trials = 20_000;
    private const int MinutesPerDay = 1440;

    private readonly Budget _budget;

    public ErrorBudgetModel(Settings settings)
    {
        IncidentMinutes = settings.Whole(ErrorBudgetScenario.Incident);
        Errors = Number.FromPercent(settings.Number(ErrorBudgetScenario.ErrorShare));
        Dependencies = settings.Whole(ErrorBudgetScenario.Dependencies);
        Copies = settings.Whole(ErrorBudgetScenario.Copies);
        _budget = new Budget(
            Number.FromPercent(settings.Number(ErrorBudgetScenario.Objective)),
            settings.Whole(ErrorBudgetScenario.Window));
        Used = Budget.Used(IncidentMinutes, Errors);
        One = ComposedAvailability.Parallel(Number.FromPercent(settings.Number(ErrorBudgetScenario.Available)), Copies);
        All = ComposedAvailability.Series(One.Value, Dependencies);
        UsedByDependencies = Budget.Used(
            _budget.WindowDays * MinutesPerDay, ComposedAvailability.OneMinus(All.Value));
    }

    public int IncidentMinutes { get; }

    /// <summary>The share of requests that fail in the incident.</summary>
    public Fraction Errors { get; }

    public int Dependencies { get; }

    public int Copies { get; }

    public Explained<Fraction> Minutes => _budget.Minutes;

    public Explained<Fraction> Used { get; }

    /// <summary>The minutes of budget that dependency downtime consumes in the window.</summary>
    public Explained<Fraction> UsedByDependencies { get; }

    /// <summary>The minutes of budget left for incidents. Negative if dependencies alone exceed it.</summary>
    public Fraction LeftByDependencies => Minus(Minutes.Value, UsedByDependencies.Value);

    /// <summary>The minutes of budget left after both dependency downtime and the incident.</summary>
    public Fraction Left => Minus(LeftByDependencies, Used.Value);

    public int WindowDays => _budget.WindowDays;

    /// <summary>The availability of one dependency, with all its copies.</summary>
    public Explained<Fraction> One { get; }

    /// <summary>The combined availability of all dependencies.</summary>
    public Explained<Fraction> All { get; }

    public Fraction UsedShare => Fraction.Of(
        Used.Value.Numerator * Minutes.Value.Denominator, Used.Value.Denominator * Minutes.Value.Numerator);

    public bool IncidentFits => Left.Numerator.Sign >= 0;

    public bool DependenciesFit =>
        All.Value.Numerator * _budget.Objective.Denominator >= _budget.Objective.Numerator * All.Value.Denominator;

    /// <summary>The combined availability of all dependencies, formatted as a percentage.</summary>
    public string UpTogether => ProseNumber.RoundedPercent(All.Value.ToDouble(), _budget.Objective.ToDouble());

    /// <summary>The dependency downtime, formatted for comparison with the budget and the incident.</summary>
    public string MinutesOfDependencies => ProseNumber.Rounded(
        UsedByDependencies.Value.ToDouble(), Minutes.Value.ToDouble(), Minus(Minutes.Value, Used.Value).ToDouble());

    public void AddFacts(RunBuilder run, ulong seed)
    {
        var rate = _budget.BurnRate(Errors);
        var hours = _budget.HoursToEmpty(Errors);
        run.Fact(ErrorBudgetScenario.Budget, Number.ToFactValue(Minutes.Value, 3), Minutes.Steps);
        run.Fact(ErrorBudgetScenario.Used, Number.ToFactValue(Used.Value, 3), Used.Steps);
        run.Fact(
            ErrorBudgetScenario.UsedShare,
            Number.ToFactValue(UsedShare, 4),
            new FormulaStep(
                "The minutes used, divided by the budget.",
                $"{Figure.Format(Used.Value)} / {Figure.Format(Minutes.Value)} = {Figure.Format(UsedShare)}"));
        run.Fact(ErrorBudgetScenario.BurnRate, Number.ToFactValue(rate.Value, 2), rate.Steps);
        run.Fact(
            ErrorBudgetScenario.HoursToEmpty,
            hours.Value is { } empty ? Number.ToFactValue(empty, 2) : new WordValue("never"),
            hours.Steps);
        run.Fact(ErrorBudgetScenario.OneDependency, Number.ToFactValue(One.Value, 6), One.Steps);
        run.Fact(
            ErrorBudgetScenario.Series,
            Number.ToFactValue(All.Value, 6),
            [.. One.Steps, .. All.Steps],
            ComposedAvailability.Sample(
                One.Value.ToDouble(), Dependencies, needed: Dependencies, Trials, new Xoshiro256(seed)));
        AddRemainingBudget(run);
        AddVerdicts(run);
    }

    private void AddRemainingBudget(RunBuilder run)
    {
        run.Fact(
            ErrorBudgetScenario.UsedByDependencies,
            Number.ToFactValue(UsedByDependencies.Value, 3),
            [.. All.Steps, .. UsedByDependencies.Steps]);
        run.Fact(
            ErrorBudgetScenario.Left,
            Number.ToFactValue(Left, 3),
            new FormulaStep(
                "The budget minus what the incident and the dependencies use.",
                $"{Figure.Format(Minutes.Value)} - {Figure.Format(Used.Value)} - "
                + $"{Figure.Format(UsedByDependencies.Value)} = "
                + Figure.Format(Left)));
    }

    private void AddVerdicts(RunBuilder run)
    {
        run.Verdict(
            ErrorBudgetScenario.IncidentFits, IncidentFits,
            $"{Percent(_budget.Objective)} allows {ProseNumber.Count(FormatMinutes(Minutes.Value), "minute")} in "
            + $"{WindowDays} days. The incident uses {ProseNumber.Count(FormatMinutes(Used.Value), "minute")}, and the "
            + $"dependencies use {MinutesOfDependencies}.");
        var subject = Dependencies == 1 ? "The dependency is" : $"All {Dependencies} dependencies are";
        var comparison = DependenciesFit ? "which meets" : "less than";
        run.Verdict(
            ErrorBudgetScenario.DependenciesFit, DependenciesFit,
            $"{subject} up {UpTogether} of the time, {comparison} the objective of {Percent(_budget.Objective)}.");
    }

    public static string Percent(Fraction share) => ProseNumber.Percent(share.ToDouble(), 6);

    /// <summary>Formats a number of minutes for use in a sentence.</summary>
    public static string FormatMinutes(Fraction minutes) => ProseNumber.Of(minutes.ToDouble(), 3);

    private static Fraction Minus(Fraction from, Fraction taken) => Fraction.Of(
        (from.Numerator * taken.Denominator) - (taken.Numerator * from.Denominator),
        from.Denominator * taken.Denominator);
}
