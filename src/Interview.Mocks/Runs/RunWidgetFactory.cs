using Interview.Playback.Narrators;
using Interview.Playback.Races;
using Interview.Playback.Stage;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;
using Interview.Simulation.Scenarios;

namespace Interview.Mocks.Runs;

/// <summary>Creates the widgets that show runs in a session's conversation.</summary>
public sealed class RunWidgetFactory(QuestionBank bank, SituationRunCache runs)
{
    /// <summary>Creates the widget for a run, or returns null if the scenario doesn't exist.</summary>
    /// <param name="address">The scenario and its settings, such as <c>hot-key?k=10</c>.</param>
    /// <param name="mock">The mock, or null for a counterexample to a claim.</param>
    /// <param name="drill">The index of the drill that the run, or its fix, belongs to.</param>
    public WidgetModel? Create(string address, MockInterview? mock, int? drill)
    {
        if (mock is null || drill is not { } index)
        {
            return Create(address, new MockDrill(), isFix: false);
        }

        var script = bank.Scripts.GetScript(mock).Drills.ElementAtOrDefault(index) ?? new MockDrill();
        return Create(address, script, isFix: address != mock.Stages[^1].Prompts.ElementAtOrDefault(index)?.Run);
    }

    /// <summary>Creates a prediction's run, headed by its answer, or returns null if it can't be run.</summary>
    public WidgetModel? Create(DrillPrediction prediction, MockDrill drill)
    {
        if (RunUrlParser.Parse(prediction.Run) is not (var scenario, var settings))
        {
            return null;
        }

        var run = runs.GetRun(scenario, settings);
        var widget = CreateDefinition(scenario);
        var wording = new RunWording(drill.Slots, HidesFix: true);
        var witness = RaceSelection.FindWitness(run, prediction.Answer);
        var frame = WidgetFrame.CreateReadOnly(widget, settings, run, wording, witness);

        // A race's count of orders isn't what was asked, and a stored script may count them differently.
        if (frame.Race is not null)
        {
            frame = frame with { Formula = [] };
        }

        try
        {
            if (new PredictionProof(prediction, run).FormatHeadline() is { } headline)
            {
                frame = frame.WithHeadline(headline);
            }
        }
        catch (FormatException)
        {
            // A mock keeps the script that it started with, which may name a result that the scenario has since lost.
            return null;
        }

        return new WidgetModel(widget, settings, frame, presets: []);
    }

    /// <summary>Creates the first frame of a drill's run, or returns null unless that shows the setup.</summary>
    public WidgetModel? CreateOpening(string address, MockDrill drill)
    {
        if (RunUrlParser.Parse(address) is not (var scenario, var settings))
        {
            return null;
        }

        var widget = CreateDefinition(scenario);
        var wording = new RunWording(drill.Slots, HidesFix: true);
        var frame = WidgetFrame.CreateOpening(widget, settings, runs.GetRun(scenario, settings), wording);
        return frame is null ? null : new WidgetModel(frame, pageUrl: "");
    }

    private WidgetModel? Create(string address, MockDrill drill, bool isFix)
    {
        if (RunUrlParser.Parse(address) is not (var scenario, var settings))
        {
            return null;
        }

        var widget = CreateDefinition(scenario);
        var wording = new RunWording(drill.Slots, HidesFix: !isFix);
        var frame = WidgetFrame.CreateReadOnly(widget, settings, runs.GetRun(scenario, settings), wording);

        // Whether a safe but degraded run is acceptable depends on the mock's requirements.
        var isFailure = !isFix || drill.Options.Any(option => option.Run == address && !option.Holds);
        if (isFailure && frame.Outcome == DesignOutcome.Unavailable)
        {
            frame = frame with { Outcome = DesignOutcome.Breaks };
        }

        return new WidgetModel(widget, settings, frame, presets: []);
    }

    private WidgetDefinition CreateDefinition(IScenario scenario) =>
        new(scenario, bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id));
}
