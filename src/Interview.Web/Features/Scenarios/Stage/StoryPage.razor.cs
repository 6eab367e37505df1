using Interview.Questions;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;

namespace Interview.Web.Features.Scenarios.Stage;

/// <summary>Which run the page shows; it's run only where a part is rendered that depends on it.</summary>
public sealed partial class StoryPage
{
    [Parameter, EditorRequired] public required IScenario Scenario { get; set; }
    [Parameter, EditorRequired] public required string Title { get; set; }
    [Parameter] public ScenarioStory? Story { get; set; }

    /// <summary>The article about the scenario.</summary>
    [Parameter] public ScenarioText? Words { get; set; }

    [Inject] private QuestionBank Bank { get; set; } = null!;
    [Inject] private NamedRuns Runs { get; set; } = null!;
    [CascadingParameter] private HttpContext Context { get; set; } = null!;

    /// <summary>Whether the address sets nothing: then all see the same.</summary>
    private bool IsPlain => Context.Request.Query.Count == 0;

    private ScenarioState State => field ??= ReadState();

    private ScenarioRun Run => field ??= Runs.Of(State, Story);

    private StagedRun Shown => field ??= StagedRun.Of(Scenario, Story, State.Settings, Run);

    private ScenarioState ReadState()
    {
        // The page opens with the first situation, whatever the scenario's defaults are.
        var query = IsPlain && Story is { Situations: [var first, ..] }
            ? QueryHelpers.ParseQuery(first.Settings)
            : Context.Request.Query.ToDictionary();
        var given = query.SelectMany(pair => pair.Value.Select(value => KeyValuePair.Create(pair.Key, value ?? "")));
        return ScenarioState.Read(Scenario, given, Bank.WordsOf(Scenario));
    }
}
