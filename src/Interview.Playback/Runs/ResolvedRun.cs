using Interview.Playback.Drawing;
using Interview.Playback.Search;
using Interview.Playback.Steering;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Runs;

/// <summary>
/// What a URL resolves to. It may request a run that still has to be randomly generated, finished, or found.
/// </summary>
/// <param name="Address">The address of the result.</param>
public sealed record ResolvedRun(ScenarioPageUrl Address)
{
    private const int RandomSteps = 60;

    /// <summary>Whether playback starts automatically from the initial step.</summary>
    public bool Plays { get; private init; }

    /// <summary>The opening narration for a run that the user didn't steer.</summary>
    public (string Happens, string Why)? Opening { get; private init; }

    /// <summary>A message about replaying the user's run under new settings, or null if they're unchanged.</summary>
    public string? Followed { get; private init; }

    /// <summary>The search that was made, or null.</summary>
    public RunSearch? Search { get; private init; }

    internal static ResolvedRun Resolve(ScenarioPageUrl address, ILookup<string, string> query, RunRenamer names)
    {
        if (address.State.Scenario is not IPlayableScenario playable)
        {
            return new(address);
        }

        if (ScenarioPageUrl.ParseNumber(query[ScenarioPageUrl.RandomKey].FirstOrDefault()) is { } seed)
        {
            var randomRun = playable.Model(address.State.Settings).Run(new SeededChooser((ulong)seed), RandomSteps);
            return new(address with { State = address.State.WithChoices(randomRun.Choices, at: 0) })
            {
                Plays = true,
                Opening = ("Each step of this run is chosen at random.", "Pause at any step to take over from there."),
            };
        }

        if (query.Contains(ScenarioPageUrl.FinishKey) && address.State.Choices is not null)
        {
            return FinishRun(address);
        }

        if (query.Contains(ScenarioPageUrl.ReplayKey) && address.PreviousRuns is [var previousRun, ..])
        {
            return ReplayRun(address, playable, previousRun, names);
        }

        return new(address);
    }

    /// <summary>Plays the search result from the step where the search started.</summary>
    internal ResolvedRun WithSearch(RunSearch search)
    {
        if (search.Answer.Choices is not { } choices)
        {
            return this with { Search = search };
        }

        return new(Address.WithRunInHistory() with { State = Address.State.WithChoices(choices, search.From) })
        {
            Search = search,
            Plays = true,
            Opening = DescribeShortestRun(search, choices.Length),
        };
    }

    private static (string Happens, string Why)? DescribeShortestRun(RunSearch search, int stepCount)
    {
        if (search.From > 0 || search.Property.Kind == PropertyKind.Reachable)
        {
            return null;
        }

        var states = SearchText.FormatStates(search.States);
        return (
            $"The shortest way to break it takes {Prose.FormatCount(stepCount, "step")}.",
            $"No run does it in fewer: the search checked {states}, shortest runs first.");
    }

    private static ResolvedRun FinishRun(ScenarioPageUrl address)
    {
        var run = address.State.CreatePlayback();
        var from = run.Step;
        SteeringChoices.ContinueWithoutFaults(run, address.DelayedMessages);
        var extendsRun = address.State.Choices is { } choices && run.Choices.AsSpan().StartsWith(choices.AsSpan());
        var finished = extendsRun ? address : address.WithRunInHistory();
        var state = address.State.WithChoices(run.Choices, Math.Min(from + 1, run.Length));
        return new(finished with { State = state }) { Plays = true };
    }

    private static ResolvedRun ReplayRun(
        ScenarioPageUrl address, IPlayableScenario scenario, RunId previousRun, RunRenamer names)
    {
        try
        {
            var previousSettings = Settings.Read(scenario, previousRun.Parameters).Settings;
            var leader = scenario.Steered(previousSettings, previousRun.Choices);
            var followed = new ReplayedRun(leader, scenario.Model(address.State.Settings).Start(), names);
            return new(address with { State = address.State.WithChoices(followed.Playback.Choices) })
            {
                Followed = $"Your run is replayed with the new settings. {followed.Divergence}".TrimEnd(),
            };
        }
        catch (ArgumentOutOfRangeException)
        {
            // The URL was edited by hand and refers to an impossible run.
            return new(address with { PreviousRuns = address.PreviousRuns[1..] });
        }
    }
}
