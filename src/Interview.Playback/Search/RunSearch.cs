using System.Collections.Immutable;
using Interview.Playback.Narrators;
using Interview.Playback.Runs;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Kernel.Search;

namespace Interview.Playback.Search;

/// <summary>A state-space search requested by a URL, and its result.</summary>
/// <param name="Property">The property that the result is about.</param>
/// <param name="Answer">The answer in full.</param>
/// <param name="From">The step at which it began.</param>
/// <param name="States">How many states it saw.</param>
public sealed record RunSearch(ModelProperty Property, SearchAnswer Answer, int From, long States)
{
    public const string FromKey = "find-from";
    public const string StatesKey = "find-states";
    public const string StepsKey = "find-steps";
    public const string CountKey = "find-count";

    /// <summary>The value that starts the search at a steered run's current step.</summary>
    public const string Here = "here";

    /// <summary>The value that searches for a violation of the invariant shown on the stage.</summary>
    public const string Shortest = "shortest";

    /// <summary>Whether the search proved that no run violates the invariant.</summary>
    public bool IsProof { get; private init; }

    /// <summary>For a lucky design that the search couldn't break, the URL of a run in which it fails.</summary>
    public string? BreakingUrl { get; private init; }

    /// <summary>A short result for the stage's closing card.</summary>
    public string Brief
    {
        get
        {
            if (IsProof && From == 0)
            {
                return "No run breaks it with these settings. "
                    + $"The search proved that by checking all {SearchText.FormatStates(States)}. {Assumptions}";
            }

            return $"{Answer.Verdict}. {Answer.Text}";
        }
    }

    private string? Assumptions { get; init; }

    /// <summary>Parses the bounds in a URL.</summary>
    public static SearchBounds ParseBounds(ILookup<string, string> query) => new()
    {
        States = ScenarioPageUrl.ParseNumber(query[StatesKey].FirstOrDefault()) ?? new SearchBounds().States,
        Steps = ScenarioPageUrl.ParseNumber(query[StepsKey].FirstOrDefault()),
    };

    /// <summary>
    /// With several invariants, the result is the shortest run that violates one, or else the least certain result.
    /// </summary>
    public static RunSearch Execute(ScenarioView view, IModel model, CancellationToken cancel)
    {
        var targets = ListTargetProperties(view, model);
        var bounds = ParseBounds(view.Query);
        if (view.Query.Contains(CountKey))
        {
            var count = model.Count(targets[0].Name, bounds.States, cancel);
            return new(targets[0], SearchText.BuildAnswer(count), From: 0, count.States);
        }

        ImmutableArray<ushort> prefix = [];
        if (view.Query[FromKey].FirstOrDefault() == Here && view.State.ChoicesToMoment is { } choices)
        {
            prefix = choices;
        }

        var assumptions = view.Story?.Assumptions;
        var best = targets.Select(Search)
            .OrderBy(search => search.Answer.Choices?.Length ?? int.MaxValue)
            .ThenBy(search => search.IsProof)
            .First();
        return best.Answer.Choices is null ? best.ExplainLuck(view, targets, cancel) : best;

        RunSearch Search(ModelProperty property)
        {
            var found = model.SearchFrom(prefix, property.Name, bounds.Options, cancel);
            var answer = SearchText.BuildAnswer(property.Kind, found, prefix.Length, bounds, assumptions);
            return new RunSearch(property, answer, prefix.Length, found.States)
            {
                IsProof = found.Outcome == Outcome.Holds,
                Assumptions = assumptions,
            };
        }
    }

    /// <summary>The search never varies the settings, so it proves nothing if the design fails under others.</summary>
    private RunSearch ExplainLuck(ScenarioView view, ImmutableArray<ModelProperty> targets, CancellationToken cancel)
    {
        var invariants = targets.Select(property => property.Name).ToList();
        var shown = view.Story?.Invariant;
        if (shown is not null && !invariants.Contains(shown))
        {
            return this;
        }

        if (view.Narrator.RareFailure is { } rare)
        {
            // With its default settings, the scenario's page shows the failure.
            return this with
            {
                Answer = new SearchAnswer("remark", "Not proved", $"{rare} The search only tries the typical case."),
                IsProof = false,
                BreakingUrl = $"/scenarios/{view.Scenario.Id}?{ScenarioState.AtKey}=0",
            };
        }

        if (view.Narrator.Summarize().Outcome is not (DesignOutcome.Lucky or DesignOutcome.Normal))
        {
            return this;
        }

        // Of a page's several invariants, the user may have picked one that the design does keep.
        var change = BreakingChange.Find(view, invariants, cancel);
        if (change is null && shown is null && view.Query[ScenarioPageUrl.FindKey].First() != Shortest)
        {
            return this;
        }

        var text = $"{change?.Text ?? "This design can fail."} The search found no failure in "
            + $"{SearchText.FormatStates(States)}, but it only tries the faults and timing of your settings.";
        return this with
        {
            Answer = new SearchAnswer("warning", "Lucky", text),
            IsProof = false,
            BreakingUrl = change?.Url,
        };
    }

    private static ImmutableArray<ModelProperty> ListTargetProperties(ScenarioView view, IModel model)
    {
        var named = model.Properties.FirstOrDefault(
            property => property.Name == view.Query[ScenarioPageUrl.FindKey].First())
            ?? model.Properties.FirstOrDefault(property => property.Name == view.Story?.Invariant);
        if (named is not null)
        {
            return [named];
        }

        return [.. model.Properties.Where(property => property.Kind != PropertyKind.Reachable)];
    }
}
