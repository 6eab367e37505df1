using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.ErrorBudget;

/// <summary>A scenario that shows an SLO's error budget, and how incidents and dependencies consume it.</summary>
internal sealed class ErrorBudgetScenario : IScenario
{
    internal const string Objective = "objective";
    internal const string Window = "window";
    internal const string Incident = "incident";
    internal const string ErrorShare = "errors";
    internal const string Dependencies = "dependencies";
    internal const string Available = "available";
    internal const string Copies = "copies";

    internal const string Budget = "budget";
    internal const string Used = "used";
    internal const string UsedShare = "used-share";
    internal const string UsedByDependencies = "used-by-dependencies";
    internal const string Left = "left";
    internal const string BurnRate = "burn-rate";
    internal const string HoursToEmpty = "hours-to-empty";
    internal const string Series = "series";
    internal const string OneDependency = "one-dependency";

    internal const string IncidentFits = "incident-fits";
    internal const string DependenciesFit = "dependencies-fit";

    /// <inheritdoc/>
    public string Id => "error-budget";

    /// <inheritdoc/>
    public int Version => 2;

    /// <inheritdoc/>
    public string Title => "How much downtime does your SLO allow?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new DecimalNumber(
            Objective, "Objective", "The share of requests that must succeed.", "%", 99, 99.999m, 99.9m),
        new WholeNumber(Window, "Window", "The period that the SLO covers.", "days", 7, 90, 30),
        new WholeNumber(Incident, "Incident duration", "How long requests fail.", "minutes", 0, 600, 30),
        new DecimalNumber(
            ErrorShare,
            "Incident error rate",
            "The share of requests that fail during the incident.",
            "%",
            0,
            100,
            100),
        new WholeNumber(
            Dependencies, "Dependencies in series", "How many other services every request needs.", "services", 1, 20,
            5),
        new DecimalNumber(
            Available, "Availability of one copy", "How often one copy of a dependency is up, independently.", "%", 90,
            100,
            99.9m),
        new WholeNumber(
            Copies, "Copies of each", "How many copies of a dependency there are; one of them is enough.", "copies", 1,
            3, 1),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
    [
        new(IncidentFits, "The incident and the dependencies together stay within the error budget."),
        new(DependenciesFit, "The dependencies' combined availability meets the SLO."),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Run two copies of each dependency",
            "Both must be down at the same time: 99.9% becomes 99.9999%. You pay for twice the machines, and a shared "
            + "cause, such as a bad release, still takes down both copies.",
            "copies=2"),
        new(
            "Degrade gracefully when dependencies fail",
            "If you can serve a degraded response without a dependency, its outage no longer counts as a failure. "
            + "You have to plan the fallback ahead and exercise it, or it fails along with the primary.",
            "dependencies=1",
            "incident=0"),
        new(
            "Roll out gradually",
            "A release that reaches a tenth of the users first can fail only for them. In exchange, releases take "
            + "longer.",
            "errors=10",
            "incident=60&copies=2"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Budget, "Budget", "The minutes of full outage that the window allows.", "minutes"),
        new(Used, "Used by the incident", "The incident's length times its error rate.", "minutes"),
        new(
            UsedByDependencies, "Used by dependencies", "The minutes in the window when any dependency is down.",
            "minutes"),
        new(Left, "Left", "The budget that's left. It's negative if you overspent.", "minutes"),
        new(UsedShare, "Share used", "The share of the budget that the incident uses.", string.Empty),
        new(
            BurnRate, "Burn rate", "How fast the incident burns the budget. At 1, it lasts exactly the window.",
            string.Empty),
        new(HoursToEmpty, "Hours to exhaustion", "How long this incident takes to burn the whole budget.",
            "hours"),
        new(OneDependency, "One dependency", "How often a dependency is up, with all its copies.", string.Empty),
        new(Series, "All dependencies", "How often all of them are up at the same time.", string.Empty),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("How many minutes of full outage does the objective allow in the window?", Budget, []),
        new("How often are all dependencies up at the same time?", Series, []),
        new("After how many hours would an incident like this have used the whole budget?", HoursToEmpty, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new ErrorBudgetModel(settings);
        var run = new RunBuilder(this, settings, seed);
        model.AddFacts(run, seed);
        return run.Build(ErrorBudgetTrace.Build(model));
    }
}
