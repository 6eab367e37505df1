using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Reports;
using Interview.Playback.Answers;
using Interview.Playback.Narrators;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Kinds.Claim;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Fix;
using Interview.Questions.Kinds.Schedule;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Drills;
using Interview.Web.Hiring.Interviewing;

namespace Interview.Web.Tests.Hiring;

/// <summary>What an interviewer asks about each of the bank's drills whose answer is a setting.</summary>
public sealed class SettingsDrillProbeTests
{
    private static QuestionBank Bank => TestContent.Bank;

    [Fact]
    [Trait("Category", "Slow")]
    public void The_follow_up_and_its_key_start_from_the_candidates_settings()
    {
        var answers = (
            from question in Bank.Questions.OfType<DrillQuestion>()
            from answer in ListAnswers(question)
            select (question, answer.Response, answer.Settings)).ToList();

        Assert.NotEmpty(answers);
        Assert.All(answers, answer => Check(answer.question, answer.Response, answer.Settings));
    }

    [Theory]
    [InlineData("consensus/drill-figure-eight")]
    [InlineData("concurrency/fix-paused-holder")]
    public void A_drill_has_no_setup_picture_that_could_show_a_part_of_its_solution(string id)
    {
        var question = Bank.Find(id)!;

        Assert.Null(new InterviewWidgetFactory(Bank, question).CreateSetup(question.Scenario!));
    }

    [Fact]
    public void A_setup_that_the_author_wrote_is_not_marked_as_working()
    {
        var question = Bank.Find("concurrency/fencing-stale-holder")!;

        var setup = new InterviewWidgetFactory(Bank, question).CreateSetup(question.Scenario!);

        Assert.Equal(DesignOutcome.Normal, setup!.Frame.Outcome);
    }

    [Theory]
    [InlineData("transactions/in-doubt-one-crash")]
    [InlineData("consensus/drill-two-values")]
    public void A_drill_that_is_answered_with_steps_gets_no_changed_run(string id)
    {
        var question = Bank.Find(id)!;

        Assert.Null(RunChange.Find(question, question.Scenario));
    }

    [Fact]
    public void Without_a_changed_run_the_key_of_another_correct_setting_is_its_own_result()
    {
        var question = (ScheduleQuestion)Bank.Find("concurrency/break-lease-by-pause")!;
        var response = WriteAnswer(question.Drill, question.Drill.Settings.With("pause", "19").Settings);

        var (run, probe) = Ask(question, response, change: null);

        Assert.Contains("pause=19", run.Link, StringComparison.Ordinal);
        Assert.Equal(
            "Start from the settings that you chose (A's pause lasts: 19). What happens in the run, and why?",
            probe.Ask);
        Assert.DoesNotContain(question.RightAnswer, probe.GoodAnswer);
        Assert.Contains(question.GradeAnswer(response).Findings[0], probe.GoodAnswer);
    }

    private static void Check(DrillQuestion question, string? response, Settings chosen)
    {
        var (scenario, given) = ScenarioLink.Read(question.Scenario!);
        var (run, probe) = Ask(question, response, RunChange.Find(question, question.Scenario));

        Assert.Equal(chosen, ScenarioLink.Read(run.Start).Settings);
        Assert.NotNull(new InterviewWidgetFactory(Bank, question).CreatePlayed(run.Link, run.Change?.Question));
        foreach (var parameter in scenario.Parameters.Where(each => chosen.Text(each.Name) != given.Text(each.Name)))
        {
            var setting = Bank.WordsOf(scenario).Describe(parameter, chosen.Text(parameter.Name));
            Assert.Contains(setting, probe.Ask, StringComparison.Ordinal);
        }

        if (run.Change is { } change)
        {
            var fact = scenario.Predictions.Single(prediction => prediction.Question == change.Question).Fact;
            var changed = ScenarioLink.Read(change.Link).Settings;
            Assert.Equal(chosen.With(change.Setting, changed.Text(change.Setting)).Settings, changed);
            Assert.Equal(scenario.Run(chosen, seed: 1).Find(fact)?.Value.Text, change.Before);
            Assert.Equal(scenario.Run(changed, seed: 1).Find(fact)?.Value.Text, change.After);
        }
    }

    private static (InterviewRun Run, AnswerProbe Probe) Ask(Question question, string? response, RunChange? change)
    {
        var item = new LiveInterviewItem("Core", question.Id, question.ContentHash, question.Seed, question.Title, 1, 1)
        {
            RunChange = change,
        };
        var score = response is null ? 0 : question.GradeAnswer(response).Score;
        var answer = new AttemptItem(0, "Core", question, question.ContentHash, 1, response, score, TimeSpan.Zero)
        {
            Scoring = new AnswerScoring(Result: null!, Correction: null),
        };
        var run = InterviewRun.Find(item, question, response)!;
        return (run, AnswerProbe.Create(run, question, new TestAnswer(answer, MissedPoint: null), Bank));
    }

    /// <summary>Lists a blank answer, and right and wrong ones, each with the settings that it stands for.</summary>
    private static IEnumerable<(string? Response, Settings Settings)> ListAnswers(DrillQuestion question) =>
        question switch
        {
            FixQuestion fix => ListFixes(fix.Drill).Append((null, fix.Drill.Settings)),
            ScheduleQuestion { Drill: SettingsDrill drill } => ListSettings(drill).Append((null, drill.Settings)),
            ClaimQuestion { Drill.Refutation: SettingsDrill drill } =>
                ListSettings(drill).Append((ClaimQuestion.Holds, drill.Settings)),
            _ => [],
        };

    private static IEnumerable<(string?, Settings)> ListFixes(FixDrill drill) =>
        from picked in drill.Fewest.Concat(drill.Offered.Select((_, index) => ImmutableArray.Create(index)))
        select (string.Join(',', picked), drill.Judge(picked).Settings);

    private static IEnumerable<(string?, Settings)> ListSettings(SettingsDrill drill)
    {
        var found = Settings.Read(drill.Scenario, drill.Search.Run?.Parameters ?? drill.Settings.Query).Settings;
        var others =
            from name in drill.MaySet
            where int.TryParse(found.Text(name), CultureInfo.InvariantCulture, out _)
            from step in new[] { -1, 1 }
            let reading = found.With(name, $"{int.Parse(found.Text(name), CultureInfo.InvariantCulture) + step}")
            where reading.Notices.IsEmpty
            select reading.Settings;
        return others.Prepend(found).Select(settings => ((string?)WriteAnswer(drill, settings), settings));
    }

    private static string WriteAnswer(BreakDrill drill, Settings settings) =>
        RunLink.Write(new RunId(drill.Scenario.Id, drill.Scenario.Version, settings.Query, Seed: 1, []));
}
