using Interview.Playback.Narrators;
using Interview.Playback.Races;
using Interview.Playback.Stage;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Fix;
using Interview.Questions.Runs;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Answers;

/// <summary>Creates the pictures of a question's run in a live interview, in the question's words.</summary>
/// <remarks>They have no controls, whose values can be the answer, and no link, which leads to the verdict.</remarks>
public sealed class InterviewWidgetFactory(QuestionBank bank, Question question)
{
    private NameReplacer Names =>
        field ??= new(question.Run?.Names ?? new Dictionary<string, string>(StringComparer.Ordinal));

    private RunWording Wording => new(question.Run?.Slots ?? RunWording.Default.Slots, HidesFix: true)
    {
        Rename = Names.Replace,
        HidesCharts = true,
    };

    /// <summary>Draws the system before its run is decided, or returns null if that may reveal the answer.</summary>
    /// <param name="link">The question's scenario, or that scenario with settings that the interviewer states.</param>
    public WidgetModel? CreateSetup(string link)
    {
        if (link != question.Scenario)
        {
            return DrawSystem(link);
        }

        // For the other drills, the scenario's own run can start with the solution's steps, or show a part of the fix.
        if (question is DrillQuestion { IsAnsweredWithSteps: false } and not FixQuestion)
        {
            return DrawSystem(link);
        }

        if (new SituationFactory(bank, question).Create() is { } situation)
        {
            return new WidgetModel(situation.Frame with { Outcome = DesignOutcome.Normal }, pageUrl: "");
        }

        return DrawSystemOfEveryOption(link);
    }

    /// <summary>Creates the run with its verdict, which is for interviewers.</summary>
    /// <param name="asked">The question of the scenario's prediction that the run answers, if any.</param>
    public WidgetModel CreateResult(string link, string? asked)
    {
        var (scenario, settings) = ScenarioLink.Read(link);
        var run = scenario.Run(settings, SituationRunCache.Seed);
        var fact = scenario.Predictions.FirstOrDefault(prediction => prediction.Question == asked)?.Fact;
        var witness = RaceSelection.FindWitness(run, fact?.Replace('-', '_'), question.Run?.Answer);
        var widget = new WidgetDefinition(scenario, FindStory(scenario));
        var frame = WidgetFrame.CreateReadOnly(widget, settings, run, Wording, witness);
        if (FindOwnHeadline(link) is { } headline)
        {
            // The scenario's promise can hold while the thing that the question asks about is lost.
            var outcome = frame.Outcome == DesignOutcome.Holds ? DesignOutcome.Normal : frame.Outcome;
            frame = frame.WithHeadline(headline) with { Outcome = outcome };
        }

        return new WidgetModel(frame with { Formula = [] }, pageUrl: "");
    }

    /// <summary>Creates the run without the verdict above its picture, which is for the candidate.</summary>
    /// <inheritdoc cref="CreateResult" path="/param"/>
    public WidgetModel CreatePlayed(string link, string? asked)
    {
        var frame = CreateResult(link, asked).Frame with
        {
            Outcome = DesignOutcome.Normal,
            Sentence = [new("The run")],
            Hint = "",
        };
        return new WidgetModel(frame, pageUrl: "");
    }

    /// <summary>Returns what the question's author says about exactly this run, if anything.</summary>
    private string? FindOwnHeadline(string link)
    {
        if (question.Run?.Original.Cases is not [ScenarioSetup { Selection: "" } setup] || setup.Link != link)
        {
            return null;
        }

        try
        {
            return setup.Run()[0].FormatHeadline(Names.ReplaceValue);
        }
        catch (FormatException)
        {
            return null; // A team's headline can have a formula without a value.
        }
    }

    /// <summary>A choice's scenario has the correct option's settings, so its picture has to fit them all.</summary>
    private WidgetModel? DrawSystemOfEveryOption(string link)
    {
        if (question is not ChoiceQuestion || question.Run is not { HasOptionBlocks: true } run)
        {
            return null;
        }

        var system = DrawSystem(link);
        var picture = system?.Frame.Picture.GetRawText();
        var setups = run.Options.OfType<OptionRun>().SelectMany(option => option.Cases);
        var fitsEveryOption = setups.All(
            setup => setup is ScenarioSetup other && DrawSystem(other.Link)?.Frame.Picture.GetRawText() == picture);
        return fitsEveryOption ? system : null;
    }

    private WidgetModel? DrawSystem(string link)
    {
        if (ScenarioLink.GetRun(link) is not { } run)
        {
            return null;
        }

        var (scenario, settings) = ScenarioLink.Read(link);
        if (Narrator.Create(FindStory(scenario), settings, run, wording: Wording).DrawSystem() is not { } scene)
        {
            return null;
        }

        var frame = WidgetFrame.CreateStill(scene, "The setup", DesignOutcome.Normal, Names.Replace);
        return new WidgetModel(frame, pageUrl: "");
    }

    private ScenarioStory? FindStory(IScenario scenario) =>
        bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id);
}
