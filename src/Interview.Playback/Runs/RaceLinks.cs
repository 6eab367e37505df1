using Interview.Playback.Narrators.Races;
using Interview.Playback.Races;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.RowLockReaders;

namespace Interview.Playback.Runs;

/// <summary>Translates a URL's run and step into what the race widget selects.</summary>
internal static class RaceLinks
{
    /// <summary>Returns the state unchanged unless the race widget can show it.</summary>
    public static ScenarioState Resolve(ScenarioState state) =>
        state is { Choices: null, At: null } ? state : Normalize(SelectRun(state));

    public static ScenarioState Normalize(ScenarioState state)
    {
        var (settings, selection) = Normalize(state.Scenario, state.Settings, state.Selection);
        return state with { Settings = settings, Selection = selection };
    }

    /// <summary>In <c>row-lock-readers</c>, the start times decide the order, so choosing an order sets them.</summary>
    public static (Settings Settings, string Selection) Normalize(
        IScenario scenario, Settings settings, string selection)
    {
        if (scenario is not RowLockReadersScenario)
        {
            return (settings, selection);
        }

        var chosen = RaceSelection.Parse(selection);
        if (chosen.Order.Count == 0)
        {
            return (settings, selection);
        }

        // The reader is client 1. The writer's steps lock the row, write after 2 seconds, and commit after 5.
        var writerStepsBeforeRead = chosen.Order.IndexOf(1);
        var (writerStart, readerStart) = writerStepsBeforeRead switch
        {
            0 => ("1", "0"),
            1 => ("0", "1"),
            2 => ("0", "3"),
            _ => ("0", "5"),
        };
        var timed = settings.With([new("writer", writerStart), new("reader", readerStart)]).Settings;
        return (timed, $"{chosen with { Order = [] }}");
    }

    private static ScenarioState SelectRun(ScenarioState state)
    {
        var narrator = RaceNarrator.Find(state.Scenario, state.Settings);
        if (narrator is null)
        {
            return state;
        }

        var selection = FindSelection(state, narrator);
        return selection is null ? state : state with { Choices = null, At = null, Selection = selection.ToString() };
    }

    private static RaceSelection? FindSelection(ScenarioState state, RaceNarrator narrator)
    {
        if (state.Choices is not { } choices)
        {
            // The step counts events, several of which make up a card.
            var share = (double)state.At!.Value / narrator.Trace.Events.Length;
            var cards = (int)Math.Ceiling(share * narrator.View.Run.Order.Count);
            return RaceSelection.Parse(state.Selection) with { Step = cards };
        }

        if (choices.IsEmpty)
        {
            return new RaceSelection([]);
        }

        var played = narrator.Replay(state.ChoicesToMoment!.Value);
        if (played is null)
        {
            return null;
        }

        return new RaceSelection(narrator.Replay(choices)!.Order, played.IsComplete ? null : played.Order.Count);
    }
}
