using Interview.Data.Hiring.Interviewing;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Kinds.Claim;
using Interview.Questions.Kinds.Fix;
using Interview.Questions.Kinds.Schedule;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Web.Hiring.Interviewing;

/// <summary>What a candidate is told about a run's settings. It never includes a result.</summary>
internal static class InterviewRunText
{
    /// <summary>States the settings that a run starts from, and any change to ask about. It may be empty.</summary>
    public static string Describe(InterviewRun run, Question question, QuestionBank bank)
    {
        var start = DescribeStart(run, question, bank);
        if (run.Change is not { } change)
        {
            return start;
        }

        var (scenario, settings) = ScenarioLink.Read(change.Link);
        var words = bank.WordsOf(scenario);
        var setting = scenario.Parameters.First(parameter => parameter.Name == change.Setting);
        var from = words.ValueOf(setting, change.From);
        var to = words.ValueOf(setting, settings.Text(setting.Name));
        return $"{start} Suppose we change “{words.GetName(setting)}” from {from} to {to}. {change.Question}".Trim();
    }

    /// <summary>A prompt has its settings, except for those that it asks the candidate to choose.</summary>
    private static string DescribeStart(InterviewRun run, Question question, QuestionBank bank)
    {
        var (scenario, settings) = ScenarioLink.Read(run.Start);
        var given = ScenarioLink.Read(question.Scenario!).Settings;
        var open = FindSettingsDrill(question)?.MaySet ?? [];
        var stated = scenario.Parameters
            .Where(parameter => open.Contains(parameter.Name, StringComparer.Ordinal)
                || settings.Text(parameter.Name) != given.Text(parameter.Name))
            .Select(parameter => bank.WordsOf(scenario).Describe(parameter, settings.Text(parameter.Name)))
            .ToList();
        if (stated.Count == 0)
        {
            return question is FixQuestion ? "Start from the question's settings, without any fix." : "";
        }

        var source = run.IsAnswer ? "the settings that you chose" : "the question's settings";
        return $"Start from {source} ({string.Join("; ", stated)}).";
    }

    private static SettingsDrill? FindSettingsDrill(Question question) => question switch
    {
        ScheduleQuestion schedule => schedule.Drill as SettingsDrill,
        ClaimQuestion claim => claim.Drill.Refutation as SettingsDrill,
        _ => null,
    };
}
