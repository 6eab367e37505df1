using Interview.Questions.Checking;
using Interview.Questions.Kinds.Claim;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Fix;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Schedule;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds;

/// <summary>Translates answers that change settings into links to the question's scenario.</summary>
public static class AnswerSettings
{
    internal const string Key = "answer-sets";

    /// <summary>Marks an option that the scenario can't show.</summary>
    internal const string None = "none";

    /// <summary>The link for a canonical response. Null if it isn't a setting or is out of range.</summary>
    public static string? FindForResponse(Question question, string response) => question switch
    {
        NumericQuestion { AnswerSetting: { } name } numeric =>
            Apply(question, $"{name}={new Quantity(numeric.Value(response), "")}"),
        SingleChoiceQuestion choice => Apply(question, choice.FindOptionSettings(response)),
        FixQuestion fix => fix.ScenarioAfter(response),
        ScheduleQuestion { Drill: SettingsDrill } or ClaimQuestion { Drill.Refutation: SettingsDrill }
            when response != ClaimQuestion.Holds => Apply(question, RunResponse.Run(response).Parameters),
        _ => null,
    };

    /// <summary>The link for a correct answer. Null if it isn't a setting.</summary>
    public static string? FindCorrect(Question question) =>
        FindCorrectResponse(question) is { } response ? FindForResponse(question, response) : null;

    /// <summary>Applies a query to the question's settings. Null if any value would have to be adjusted.</summary>
    internal static string? Apply(Question question, string? changes)
    {
        if (changes is null or None)
        {
            return null;
        }

        var link = question.Scenario;
        if (link is null || !ScenarioLink.FindProblems(link).IsEmpty)
        {
            return null;
        }

        var pairs = changes.Split('&')
            .Select(change => change.Split('=', 2))
            .Select(parts => KeyValuePair.Create(parts[0], parts.ElementAtOrDefault(1) ?? ""));
        var (scenario, settings) = ScenarioLink.Read(link);
        var reading = settings.With([.. pairs]);
        return reading.Notices.IsEmpty ? $"{scenario.Id}?{reading.Settings.Query}" : null;
    }

    public static string? FindCorrectResponse(Question question) => question switch
    {
        NumericQuestion numeric => numeric.Answer.ToString(),
        SingleChoiceQuestion choice => $"{FindRightIndex(choice)}",
        FixQuestion { Drill.Fewest: [{ IsEmpty: false } fixes, ..] } => string.Join(',', fixes),
        ScheduleQuestion { Drill: SettingsDrill { Search.Run: { } run } } => RunLink.Write(run),
        ClaimQuestion { Drill.Refutation: SettingsDrill { Search.Run: { } run } } => RunLink.Write(run),
        _ => null,
    };

    private static int FindRightIndex(SingleChoiceQuestion choice) =>
        choice.Options.TakeWhile(option => !option.IsRight).Count();
}
