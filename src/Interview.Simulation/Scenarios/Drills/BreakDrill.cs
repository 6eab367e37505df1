using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.Drills;

/// <summary>An exercise in violating a guarantee. Any violating run that the simulator confirms counts.</summary>
/// <remarks>
/// The learner chooses the steps in a <see cref="RunDrill"/>, and the settings in a <see cref="SettingsDrill"/>.
/// </remarks>
public closed class BreakDrill
{
    private readonly Lazy<BreakSearch> _search;

    private protected BreakDrill(IScenario scenario, Settings settings, Promise promise, DrillLimits limits)
    {
        Scenario = scenario;
        Settings = settings;
        Promise = promise;
        Limits = limits;
        _search = new Lazy<BreakSearch>(Find);
    }

    /// <summary>The scenario that the drill uses.</summary>
    public IScenario Scenario { get; }

    /// <summary>The initial settings.</summary>
    public Settings Settings { get; }

    /// <summary>The guarantee to violate.</summary>
    public Promise Promise { get; }

    /// <summary>The limits on faults and steps in a submitted run.</summary>
    public DrillLimits Limits { get; }

    /// <summary>
    /// The result of searching for the shortest violation. Computed once, on first access, within a machine-independent
    /// budget of states or runs.
    /// </summary>
    public BreakSearch Search => _search.Value;

    /// <summary>
    /// Returns a message that explains why a run isn't a valid submission, or null if it can be graded.
    /// </summary>
    public string? Refuse(RunId run)
    {
        if (!string.Equals(run.Scenario, Scenario.Id, StringComparison.Ordinal))
        {
            return $"This is a run of {run.Scenario}, not of {Scenario.Id}.";
        }

        if (run.Version != Scenario.Version)
        {
            return $"This run uses version {run.Version} of the rules, but the current version is {Scenario.Version}.";
        }

        var (settings, notices) = Settings.Read(Scenario, run.Parameters);
        return notices.IsEmpty ? Refuse(run, settings) : $"This run cannot be set up. {notices[0]}";
    }

    /// <summary>Grades a run on whether it violates the guarantee within the drill's limits.</summary>
    /// <param name="run">A run for which <see cref="Refuse(RunId)"/> returns null.</param>
    /// <exception cref="ArgumentException">The run isn't a valid submission.</exception>
    public BreakJudgement Judge(RunId run)
    {
        if (Refuse(run) is { } reason)
        {
            throw new ArgumentException(reason, nameof(run));
        }

        return Judge(run, Settings.Read(Scenario, run.Parameters).Settings);
    }

    private protected abstract string? Refuse(RunId run, Settings settings);

    private protected abstract BreakJudgement Judge(RunId run, Settings settings);

    private protected abstract BreakSearch Find();

    /// <summary>Returns the ID of this scenario's run with the given settings and choices.</summary>
    private protected RunId GetId(Settings settings, params ReadOnlySpan<ushort> choices) =>
        new(Scenario.Id, Scenario.Version, settings.Query, Seed: 1, [.. choices]);
}

/// <summary>The limits on the faults and steps that a run may use to violate a guarantee.</summary>
/// <param name="Faults">
/// The maximum number of faults of each kind, or <see cref="FaultBudget.Any"/> for no limit.
/// </param>
/// <param name="Steps">The maximum number of steps in a manual run (at least 1), or null for no limit.</param>
public sealed record DrillLimits(FaultBudget Faults, int? Steps)
{
    /// <summary>No limits.</summary>
    public static DrillLimits None { get; } = new(FaultBudget.Any, Steps: null);
}

/// <summary>The result of grading a run that was submitted to violate a guarantee.</summary>
/// <param name="Breaks">Whether the run violates the guarantee.</param>
/// <param name="IsWithin">Whether the run stays within the limits.</param>
/// <param name="Length">
/// The number of steps up to the violation, or in the whole run if there is none. For a settings drill, the number of
/// changed settings.
/// </param>
/// <param name="Faults">The faults that the run used.</param>
/// <param name="Reason">A sentence that explains the result.</param>
public sealed record BreakJudgement(bool Breaks, bool IsWithin, int Length, FaultBudget Faults, string Reason)
{
    /// <summary>Whether the run is a correct answer: it violates the guarantee within the limits.</summary>
    public bool IsAccepted => Breaks && IsWithin;
}

/// <summary>The result of searching for the shortest run that violates a guarantee.</summary>
/// <param name="CanBreak">Whether such a run exists, or null if the search budget ran out.</param>
/// <param name="Run">A violating run, or null if none was found.</param>
/// <param name="Least">The length of the shortest violating run, or null if it's unknown.</param>
/// <param name="Tried">The number of states or settings examined.</param>
public sealed record BreakSearch(bool? CanBreak, RunId? Run, int? Least, long Tried);
