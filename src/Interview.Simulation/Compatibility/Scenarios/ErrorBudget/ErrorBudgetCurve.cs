using System.Collections.Immutable;
using System.ComponentModel;

namespace Interview.Simulation.Scenarios.ErrorBudget;

/// <summary>
/// Chart data for <c>error-budget</c>: the remaining error budget during an incident. Superseded by the facts and the
/// trace of <see cref="IScenario.Run"/>.
/// </summary>
/// <param name="Minutes">The sample times since the incident began. The budget is linear between them.</param>
/// <param name="Left">
/// The minutes of budget left at each sample time, after deducting dependency downtime. Negative if overspent.
/// </param>
/// <param name="IncidentMinutes">How long the incident lasts.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ErrorBudgetCurve(
    ImmutableArray<double> Minutes, ImmutableArray<double> Left, int IncidentMinutes)
{
    private const int MinMinutesShown = 10;

    /// <summary>The factor that extends the time axis 20% past the end of the incident.</summary>
    private const double AxisPadding = 1.2;

    /// <summary>The total error budget, in minutes.</summary>
    public double Budget => Whole ?? Left[0];

    /// <summary>The budget before deducting dependency downtime, or null if none was deducted.</summary>
    private double? Whole { get; init; }

    /// <summary>Computes the remaining error budget over the course of the incident.</summary>
    /// <param name="settings">Settings of the scenario <c>error-budget</c>.</param>
    public static ErrorBudgetCurve Of(Settings settings)
    {
        var model = new ErrorBudgetModel(settings);
        var budget = model.LeftByDependencies.ToDouble();
        var errors = model.Errors.ToDouble();
        var incident = model.IncidentMinutes;
        var runsOut = errors > 0 && budget > 0 && budget / errors < incident;
        var emptyAt = runsOut ? budget / errors : 0;
        var end = Math.Max(MinMinutesShown, Math.Ceiling(incident * AxisPadding));
        ImmutableArray<double> minutes = [.. new[] { 0, emptyAt, incident, end }.Distinct()];
        var left = minutes.Select(minute => budget - (errors * Math.Min(minute, incident)));
        return new(minutes, [.. left], incident)
        {
            Whole = model.Minutes.Value.ToDouble(),
        };
    }
}
