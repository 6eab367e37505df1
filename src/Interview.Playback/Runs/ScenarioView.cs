using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Races;
using Interview.Playback.Races;
using Interview.Playback.Search;
using Interview.Playback.Stage;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Playback.Runs;

/// <summary>The view model of a scenario page for one URL. Its parts are computed lazily.</summary>
public sealed class ScenarioView
{
    private readonly SituationRunCache _runs;

    private ScenarioView(
        ScenarioStory? story, ILookup<string, string> query, SituationRunCache runs, ResolvedRun resolved)
    {
        Story = story;
        Query = query;
        _runs = runs;
        Resolved = resolved;
        Names = new RunRenamer(story);
    }

    public ScenarioStory? Story { get; }

    public ILookup<string, string> Query { get; }

    /// <summary>The run that the URL resolves to.</summary>
    public ResolvedRun Resolved { get; }

    public RunRenamer Names { get; }

    public ScenarioPageUrl Address => Resolved.Address;

    public ScenarioState State => Address.State;

    public IScenario Scenario => State.Scenario;

    /// <summary>The scenario's run for the current settings.</summary>
    public ScenarioRun Run => field ??= _runs.GetRun(State, Story);

    /// <summary>The scenario's run, rewritten with the stage's display names.</summary>
    public ScenarioRun RenamedRun => field ??= Names.RewriteRun(Run);

    /// <summary>The run that was steered or found by a search, or null if the default run is shown.</summary>
    public SteeredRun? Steered =>
        field ??= State.Choices is null ? null : new SteeredRun(State, SteeredStory, Resolved.Search?.Property.Name);

    /// <summary>The run on the stage.</summary>
    public StagedRun Staged => field ??= CreateStagedRun();

    /// <summary>The events of the run on the stage.</summary>
    public Trace Trace => field ??= Steered?.Trace ?? Names.RewriteTrace(Narrator.Trace);

    public bool IsRace => RaceNarrator.Narrates(Scenario);

    /// <summary>What the widget shows. A race widget shows runs and steps itself, without the stage.</summary>
    public ScenarioState WidgetState => field ??= IsRace ? SelectOrder() : State;

    /// <summary>Whether the page plays a run on the stage instead of showing its result.</summary>
    public bool IsPlayback => WidgetState is { Choices: not null } or { At: not null }
        || (!IsRace && (Resolved.Search is not null || Step is not null));

    /// <summary>The moment that the stage opens at.</summary>
    /// <remarks>In the default run, each step is one event, for compatibility with existing URLs.</remarks>
    public int Start
    {
        get
        {
            if (Resolved.Search is { Answer.Choices: null })
            {
                return Staged.Situation.Moments.Length;
            }

            if (Steered is { } steered)
            {
                return steered.Step;
            }

            if (Step is { } step)
            {
                return Math.Min(step, LastStep);
            }

            if (State.At is null or 0)
            {
                return 0;
            }

            var eventNumber = State.At.Value - 1;
            var earlierMoments = Staged.Situation.Moments.TakeWhile(moment => (moment.Event ?? -1) < eventNumber);
            return Math.Min(LastStep, earlierMoments.Count());
        }
    }

    /// <summary>Whether the stage starts playing when the page opens.</summary>
    public bool Autoplays => Resolved.Plays || (Resolved.Search is null && State is { Choices: null, At: 0 });

    public Narrator Narrator => field ??= Narrator.Create(Story, State.Settings, Run, State.Selection);

    private ScenarioStory? SteeredStory =>
        Story is null ? null : Story with { Names = Story.Names.SetItems(Narrator.SteeredNames) };

    private int? Step => ScenarioPageUrl.ParseNumber(Query[ScenarioPageUrl.StepKey].FirstOrDefault());

    private int LastStep => Staged.Situation.Moments.Length - 1;

    /// <summary>Parses a URL without running any search that it requests.</summary>
    /// <param name="story">Its story, or null.</param>
    /// <param name="query">The query string. The story's defaults supply what it omits.</param>
    /// <param name="runs">The cache of computed runs.</param>
    public static ScenarioView Parse(IScenario scenario, ScenarioStory? story, string? query, SituationRunCache runs)
    {
        var given = UrlQuery.Parse(query, defaults: story?.Defaults);
        var words = story.GetSettingWords();
        var address = ScenarioPageUrl.Parse(scenario, given, words);
        address = address with { State = Normalize(address.State) };
        return new(story, given, runs, ResolvedRun.Resolve(address, given, new RunRenamer(story)));
    }

    /// <summary>The query that a page's bare URL stands for: the first preset, with every setting.</summary>
    public static string GetOpeningQuery(IScenario scenario, ScenarioStory? story) =>
        Settings.Read(scenario, story?.Situations[0].Settings ?? "").Settings.Query;

    /// <summary>The same page after a search.</summary>
    public ScenarioView WithSearch(RunSearch search) => new(Story, Query, _runs, Resolved.WithSearch(search));

    private static ScenarioState Normalize(ScenarioState state)
    {
        var (settings, selection) = RaceSelection.Normalize(state.Scenario, state.Settings, state.Selection);
        return state with { Settings = settings, Selection = selection };
    }

    /// <summary>Turns the URL's run and step into the race widget's selection.</summary>
    private ScenarioState SelectOrder()
    {
        if (State is { Choices: null, At: null })
        {
            return State;
        }

        var race = (RaceNarrator)Narrator;
        RaceSelection selection;
        if (State.Choices is { } choices)
        {
            var played = race.Replay(State.ChoicesToMoment!.Value);
            var isPartway = !choices.IsEmpty && !played.IsComplete;
            selection = new(race.Replay(choices).Order, isPartway ? played.Order.Count : null);
        }
        else
        {
            // The step counts events, several of which make up a card.
            var share = (double)State.At!.Value / race.Trace.Events.Length;
            selection = race.View.Selection with { Step = (int)Math.Ceiling(share * race.View.Run.Order.Count) };
        }

        return Normalize(State with { Choices = null, At = null, Selection = selection.ToString() });
    }

    private StagedRun CreateStagedRun()
    {
        if (IsPlayback && Steered is { } steered)
        {
            return steered.ToStagedRun(Run, Resolved.Opening);
        }

        return StagedRun.Build(Scenario, Story, State.Settings, Run, WidgetState.Selection);
    }
}
