using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Races;
using Interview.Playback.Playground.Programs;
using Interview.Playback.Races;
using Interview.Playback.Stage;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Fix;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Runs;
using Interview.Questions.Stories;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Answers;

/// <summary>Creates the widget for an answer's run, in the question's words.</summary>
/// <remarks>The widget is read-only. Its URL is that of the page where the run can be changed, or empty.</remarks>
/// <param name="isFinal">Whether the last try is over. Until then, the widget offers no hint of the fix.</param>
public sealed class AnswerWidgetFactory(QuestionBank bank, Question question, AnswerTab tab, bool isFinal)
{
    private OptionVerdict Verdict => tab.Run!.Verdict;

    private NameReplacer Names => field ??= new(question.Run?.Names ?? ImmutableDictionary<string, string>.Empty);

    private string? Headline => Verdict.Evidence.FormatHeadline(Names.ReplaceValue);

    /// <summary>Returns null if one of the question's formulas has no value for this answer.</summary>
    public WidgetModel? Create()
    {
        try
        {
            return Verdict.Evidence.Setup switch
            {
                ProgramSetup program => CreateForProgram(program, Verdict.Evidence.Race!),
                HistorySetup history => CreateForModel(
                    new HistorySceneBuilder(history).Build(), "This is linearizable.", "This isn't linearizable."),
                ElectionSetup election => CreateForModel(
                    new ElectionSceneBuilder(election.Check).Build(),
                    "No order gives the term two leaders.",
                    "The term can have two leaders."),
                RaftLogSetup logs => CreateForLogs(logs),
                SandboxSetup sandbox => new WidgetModel(ApplyVerdict(CreateFrame(sandbox)), pageUrl: ""),
                ScenarioSetup scenario => CreateForScenario(scenario),
            };
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>Returns null unless the answer is a wrong prediction that other settings would make true.</summary>
    /// <param name="isChosen">Whether the learner gave this answer.</param>
    public RunComparison? CreateComparison(bool isChosen = false)
    {
        var whatIf = tab.Run?.WhatIf;
        if (tab.IsCorrect || whatIf is null || Headline is not { } headline)
        {
            return null;
        }

        var actual = Verdict.Evidence.Setup;
        var hypothetical = whatIf.Cases.First(setup => setup.Case == actual.Case);
        return new RunComparison(
            headline.Split('\n')[0],
            CreateHalf(RunOwner.WhatHappens.Label, actual, hypothetical),
            CreateHalf(isChosen ? "Your answer would need" : "This answer would need", hypothetical, actual),
            (actual as ScenarioSetup)?.Url ?? "");
    }

    /// <summary>Creates one picture of a comparison, labeled with the settings in which it differs.</summary>
    private WidgetModel CreateHalf(string title, RunSetup setup, RunSetup other)
    {
        var (frame, differences) = setup is SandboxSetup sandbox
            ? (CreateFrame(sandbox), ListDifferences(sandbox, (SandboxSetup)other))
            : (CreateFrame((ScenarioSetup)setup), ListDifferences((ScenarioSetup)setup, (ScenarioSetup)other));
        var label = Names.Replace(string.Join(" · ", differences));
        return new WidgetModel(frame.WithHeadline($"{title}\n{label}") with { Hint = "" }, pageUrl: "");
    }

    private IEnumerable<string> ListDifferences(ScenarioSetup setup, ScenarioSetup other)
    {
        var (scenario, settings) = ScenarioLink.Read(setup.Link);
        var otherSettings = ScenarioLink.Read(other.Link).Settings;
        var words = FindStory(scenario).GetSettingWords();
        return scenario.Parameters
            .Where(parameter => settings.Text(parameter.Name) != otherSettings.Text(parameter.Name))
            .Select(parameter => Describe(words, parameter, settings.Text(parameter.Name)));
    }

    private static IEnumerable<string> ListDifferences(SandboxSetup setup, SandboxSetup other)
    {
        if (setup.Servers != other.Servers)
        {
            yield return Prose.FormatCount(setup.Servers, "server");
        }

        if (setup.Rule != other.Rule)
        {
            yield return setup.CreatePlan().System.Rules.First(rule => rule.Id == setup.Rule).Title;
        }

        if (setup.Steps != other.Steps)
        {
            yield return setup.Steps.Trim().ReplaceLineEndings(", and then ");
        }
    }

    private static string Describe(SettingWords words, Parameter parameter, string value)
    {
        var text = words.Describe(parameter, value);
        var unit = (parameter as WholeNumber)?.Unit ?? (parameter as DecimalNumber)?.Unit;
        return unit switch
        {
            "s" or "seconds" => $"{text} s",
            "ms" or "milliseconds" => $"{text} ms",
            _ => text,
        };
    }

    private WidgetModel CreateForModel(StageScene picture, string ifHolds, string ifBroken)
    {
        var frame = Verdict.Evidence.Satisfies(RunResult.Holds)
            ? WidgetFrame.CreateStill(picture, ifHolds, DesignOutcome.Holds, Names.Replace)
            : WidgetFrame.CreateStill(picture, ifBroken, DesignOutcome.Breaks, Names.Replace);
        return new WidgetModel(ApplyVerdict(frame), pageUrl: "");
    }

    private WidgetModel CreateForLogs(RaftLogSetup setup)
    {
        var picture = RaftLogSceneBuilder.Build(setup.Play());
        var frame = WidgetFrame.CreateStill(picture, "The servers' logs", rename: Names.Replace);
        return new WidgetModel(ApplyVerdict(frame with { Hint = RaftLogSceneBuilder.Legend }), pageUrl: "");
    }

    private WidgetFrame CreateFrame(SandboxSetup setup) =>
        WidgetFrame.CreateStill(SandboxScene.Create(setup), "The servers and their logs", rename: Names.Replace);

    private WidgetModel CreateForProgram(ProgramSetup setup, RaceRun run)
    {
        var race = setup.Order is null ? RaceCache.GetOrExplore(setup.Program)! : new Race(run);
        var view = new RaceView(race, new RaceSelection(run.Order));
        var full = WidgetFrame.Create(view);
        var board = Html.RenderWithNames(new RaceBoardWriter(view.Board) { View = view }.Write(), Names.Replace);
        var frame = full with { Query = "", Race = new RaceMarkup(board), Taps = [] };
        if (setup.Order is not null || setup.Headline is not null)
        {
            frame = frame with
            {
                Formula = [],
                Outcome = full.Outcome == DesignOutcome.Lucky
                    ? full.Outcome
                    : view.Summary.ToOutcome(view.Summary.RunOutcome),
            };
        }
        else if (isFinal && tab.Run!.Always is null or RunResult.Holds)
        {
            // The program words each order itself, so the learner can reorder it on its own page.
            return new WidgetModel(frame, $"{ProgramWidget.GetUrl(setup.Program)}&{full.Query}".TrimEnd('&'));
        }

        return new WidgetModel(ApplyVerdict(frame), pageUrl: "");
    }

    private WidgetModel CreateForScenario(ScenarioSetup setup)
    {
        var shown = SelectWitness(setup);
        return new WidgetModel(ApplyVerdict(CreateFrame(shown)), isFinal ? shown.Url : "");
    }

    /// <summary>A race opens on an order whose own ending shows what's asked.</summary>
    private ScenarioSetup SelectWitness(ScenarioSetup setup)
    {
        var (scenario, settings) = ScenarioLink.Read(setup.Link);
        if (!RaceNarrator.Narrates(scenario))
        {
            return setup;
        }

        var run = scenario.Run(settings, SituationRunCache.Seed);
        var asked = (question as PredictQuestion)?.Drill.Asked.Name.Replace('-', '_');
        return setup with { Selection = RaceSelection.FindWitness(run, asked, question.Run?.Answer, setup.Headline) };
    }

    private WidgetFrame CreateFrame(ScenarioSetup setup)
    {
        var (scenario, settings) = ScenarioLink.Read(setup.Link);
        var wording = new RunWording(question.Run?.Slots ?? RunWording.Default.Slots, HidesFix: !isFinal)
        {
            Rename = Names.Replace,
            HidesCharts = question is ChoiceQuestion && Headline is not null,
        };
        var run = scenario.Run(settings, SituationRunCache.Seed);
        var widget = new WidgetDefinition(scenario, FindStory(scenario));
        var frame = WidgetFrame.CreateReadOnly(widget, settings, run, wording, setup.Selection);

        // The scenario's formula would still use its own names.
        if (question.Run is { Names.Count: > 0 })
        {
            return frame with { Formula = [] };
        }

        return frame;
    }

    private ScenarioStory? FindStory(IScenario scenario) =>
        bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id);

    /// <summary>Adds the question's headline. A fix is judged by the question's goal, not the scenario's.</summary>
    private WidgetFrame ApplyVerdict(WidgetFrame frame)
    {
        var outcome = JudgeFix() ?? frame.Outcome;
        if (Headline is { } headline)
        {
            frame = frame.WithHeadline(headline);
        }

        return frame with { Outcome = outcome };
    }

    /// <summary>Returns whether a fix reaches the question's goal, or null if the answer isn't such a fix.</summary>
    private DesignOutcome? JudgeFix()
    {
        if (question is FixQuestion)
        {
            return tab.Grade!.Score > 0 ? DesignOutcome.Holds : DesignOutcome.Breaks;
        }

        if (tab.Run is { Role: OptionRole.Fix, Always: not null })
        {
            return Verdict.IsConfirmed ? DesignOutcome.Holds : DesignOutcome.Breaks;
        }

        return null;
    }
}
