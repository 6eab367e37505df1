using System.Collections.Immutable;
using Interview.Playback.Narrators;
using Interview.Playback.Races;
using Interview.Playback.Widgets;
using Interview.Questions;
using Interview.Questions.Checking;
using Interview.Questions.Situations;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Answers;

/// <summary>Creates the pictures of a round of Explain, in its situation's words.</summary>
/// <remarks>A take keeps its script, so a link with a setting that the scenario has lost gets no picture.</remarks>
public sealed class DecisionWidgetFactory(QuestionBank bank, DecisionPrompt prompt)
{
    private NameReplacer Names => field ??= new(prompt.Names);

    private RunWording Wording => new(prompt.Slots, HidesFix: true) { Rename = Names.Replace, HidesCharts = true };

    /// <summary>Creates a decision's run, or returns null. The situation judges it, not the scenario.</summary>
    public WidgetModel? Create(Decision decision)
    {
        if (decision.Run is not { } shown || ScenarioLink.GetRun(shown.Link) is not { } run)
        {
            return null;
        }

        var (scenario, settings) = ScenarioLink.Read(shown.Link);
        var witness = RaceSelection.FindWitness(run, prompt.Requirements[shown.Requirement].Always);
        var widget = new WidgetDefinition(scenario, FindStory(scenario));
        var frame = WidgetFrame.CreateReadOnly(widget, settings, run, Wording, witness) with
        {
            Formula = [],
            Outcome = decision.Holds ? DesignOutcome.Holds : DesignOutcome.Breaks,
        };
        return new WidgetModel(frame.WithHeadline(shown.Headline), pageUrl: "");
    }

    /// <summary>Creates the run of some options, with the scenario's own verdict and sentence.</summary>
    internal WidgetModel CreateUnjudged(ImmutableArray<int> options)
    {
        var (scenario, settings) = ScenarioLink.Read(prompt.GetLink(options));
        var widget = new WidgetDefinition(scenario, FindStory(scenario));
        var run = scenario.Run(settings, seed: 1);
        var frame = WidgetFrame.CreateReadOnly(widget, settings, run, Wording with { HidesFix = false });
        return new WidgetModel(frame, "");
    }

    /// <summary>Creates the system before a decision, or returns null if it would show any control's value.</summary>
    public WidgetModel? CreateOpening()
    {
        ImmutableArray<int> firsts = [.. prompt.Controls.Select(_ => 0)];
        if (prompt.Scenario is null || DrawSystem(firsts) is not { } opening)
        {
            return null;
        }

        var picture = opening.Picture.GetRawText();
        var others = prompt.Controls.SelectMany(
            (control, index) => Enumerable.Range(1, control.Options.Length - 1)
                .Select(option => firsts.SetItem(index, option)));
        var isNeutral = others.All(options => DrawSystem(options)?.Picture.GetRawText() == picture);
        return isNeutral ? new WidgetModel(opening, pageUrl: "") : null;
    }

    private WidgetFrame? DrawSystem(ImmutableArray<int> options)
    {
        var link = prompt.GetLink(options);
        if (ScenarioLink.GetRun(link) is not { } run)
        {
            return null;
        }

        var (scenario, settings) = ScenarioLink.Read(link);
        var scene = Narrator.Create(FindStory(scenario), settings, run, wording: Wording).DrawSystem();
        return scene is null ? null : WidgetFrame.CreateStill(scene, "Before you decide", rename: Names.Replace);
    }

    private ScenarioStory? FindStory(IScenario scenario) =>
        bank.Stories.FirstOrDefault(story => story.Slug == scenario.Id);
}
