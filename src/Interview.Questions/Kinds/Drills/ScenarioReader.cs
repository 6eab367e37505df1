using System.Collections.Immutable;
using Interview.Questions.Checking;
using Interview.Questions.Reading;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Kinds.Drills;

/// <summary>Reads a drill's scenario, which is required for grading.</summary>
internal static class ScenarioReader
{
    /// <summary>Returns the scenario and its settings, or reports an error and returns null.</summary>
    public static (IScenario Scenario, Settings Settings)? Read(QuestionFile file)
    {
        var link = file.Fields.Text("scenario");
        var line = file.Fields.LineOf("scenario");
        if (link.Length == 0)
        {
            return null;
        }

        var problems = ScenarioLink.FindProblems(link);
        foreach (var problem in problems)
        {
            file.Faults.Add(line, $"The scenario cannot be set up: {problem}", "Correct the line scenario:.");
        }

        return problems.IsEmpty ? ScenarioLink.Read(link) : null;
    }

    /// <summary>Reports a name that the scenario doesn't have, and lists the valid names.</summary>
    public static void ReportUnknown(
        QuestionFile file, string key, string name, string what, IEnumerable<string> known) =>
        file.Faults.Add(
            file.Fields.LineOf(key), $"There is no {what} \"{name}\".", $"There are {string.Join("; ", known)}.");

    /// <summary>The values of a list that are not empty.</summary>
    public static ImmutableArray<string> ReadNames(this Fields fields, string key) =>
        [.. fields.Texts(key).Select(text => text.Value)];
}
