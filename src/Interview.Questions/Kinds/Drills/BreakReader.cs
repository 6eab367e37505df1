using System.Collections.Immutable;
using Interview.Questions.Reading;
using Interview.Simulation.Clusters;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Drills;

/// <summary>Reads the invariant that a drill asks to break, and the allowed faults or settings.</summary>
internal static class BreakReader
{
    public const string MaySet = "may-set";
    public const string Budget = "budget";
    public const string Steps = "steps";

    private const int MaxFaultsOfKind = 99;

    private static readonly ImmutableArray<string> Faults = ["drop", "duplicate", "crash", "partition", "pause"];

    /// <summary>Reads the drill, or reports an error and returns null.</summary>
    /// <param name="key">The key that names the invariant.</param>
    public static BreakDrill? Read(QuestionFile file, string key)
    {
        var name = file.Fields.Text(key);
        var limits = ReadLimits(file);
        var maySet = file.Fields.ReadNames(MaySet);
        var setup = ScenarioReader.Read(file);
        if (setup is null || name.Length == 0)
        {
            return null;
        }

        var (scenario, settings) = setup.Value;
        var promise = Promise.Find(scenario, settings, name);
        if (promise is null)
        {
            var known = Promise.All(scenario, settings).Select(other => other.Name);
            ScenarioReader.ReportUnknown(file, key, name, $"invariant of {scenario.Id}", known);
            return null;
        }

        CheckSteps(file, maySet);
        if (maySet.IsEmpty)
        {
            return CreateRunDrill(file, key, scenario, settings, promise, limits);
        }

        return CreateSettingsDrill(file, scenario, settings, promise, maySet, limits);
    }

    private static RunDrill? CreateRunDrill(
        QuestionFile file, string key, IScenario scenario, Settings settings, Promise promise, DrillLimits limits)
    {
        if (scenario is IPlayableScenario playable && promise.IsSteered)
        {
            return new RunDrill(playable, settings, promise, limits);
        }

        file.Faults.Add(
            file.Fields.LineOf(key),
            $"No run of {scenario.Id} can be steered to show \"{promise.Name}\".",
            $"Specify under {MaySet}: which settings may be changed.");
        return null;
    }

    private static SettingsDrill? CreateSettingsDrill(
        QuestionFile file,
        IScenario scenario,
        Settings settings,
        Promise promise,
        ImmutableArray<string> maySet,
        DrillLimits limits)
    {
        var parameters = scenario.Parameters.Select(parameter => parameter.Name).ToList();
        var isValid = true;
        foreach (var unknown in maySet.Except(parameters, StringComparer.Ordinal))
        {
            ScenarioReader.ReportUnknown(file, MaySet, unknown, $"setting of {scenario.Id}", parameters);
            isValid = false;
        }

        if (!promise.IsInvariant)
        {
            file.Faults.Add(
                file.Fields.LineOf(MaySet),
                $"\"{promise.Name}\" is shown by steered runs only.",
                $"Remove {MaySet}:, or name an invariant of {scenario.Id}.");
            isValid = false;
        }

        return isValid ? new SettingsDrill(scenario, settings, promise, maySet, limits.Faults) : null;
    }

    private static void CheckSteps(QuestionFile file, ImmutableArray<string> maySet)
    {
        if (!maySet.IsEmpty && file.Fields.Has(Steps))
        {
            file.Faults.Add(
                file.Fields.LineOf(Steps), "Settings have no steps.", $"Remove {Steps}:, or {MaySet}:.");
        }
    }

    private static DrillLimits ReadLimits(QuestionFile file)
    {
        int? steps = file.Fields.Has(Steps) ? file.Fields.Integer(Steps, 1, RunDrill.MaxSteps) : null;
        var map = file.Fields.Map(Budget);
        if (map is null)
        {
            return new DrillLimits(FaultBudget.Any, steps);
        }

        var fields = new Fields(map, file.Faults, Faults);
        var budget = new FaultBudget(
            ReadLimit("drop"), ReadLimit("duplicate"), ReadLimit("crash"), ReadLimit("partition"), ReadLimit("pause"));
        return new DrillLimits(budget, steps);

        int ReadLimit(string fault) => fields.Has(fault) ? fields.Integer(fault, 0, MaxFaultsOfKind) : 0;
    }
}
