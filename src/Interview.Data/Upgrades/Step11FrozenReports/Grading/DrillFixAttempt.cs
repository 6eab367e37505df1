using System.Collections.Immutable;
using Interview.Mocks.Runs;
using Interview.Mocks.Sessions;
using Interview.Questions.Mocks;
using Interview.Simulation.Scenarios;

namespace Interview.Data.Upgrades.FrozenReports.Grading;

/// <summary>A fix made by editing the settings of a drill, as sessions up to data format 3 store it.</summary>
/// <param name="Place">The drill.</param>
/// <param name="Scenario">What it runs.</param>
/// <param name="Broken">The settings of its run.</param>
/// <param name="Settings">The settings that the candidate chose.</param>
internal sealed record DrillFixAttempt(MockPlace Place, IScenario Scenario, Settings Broken, Settings Settings)
{
    /// <summary>
    /// The parameters that the candidate can change: those that the scenario's fixes change. The others describe
    /// faults, such as a crash, and removing a fault isn't a fix.
    /// </summary>
    public ImmutableArray<Parameter> Choices => [.. Scenario.Parameters.Where(IsChangedByAnyFix)];

    /// <summary>What the candidate changed.</summary>
    public ImmutableArray<Parameter> Changed =>
        [.. Choices.Where(choice => Settings.Text(choice.Name) != Broken.Text(choice.Name))];

    /// <summary>
    /// Creates an attempt with a drill's original settings, or returns null if none can be changed.
    /// </summary>
    public static DrillFixAttempt? Of(MockInterview mock, MockPlace? place)
    {
        if (place is null || mock.FindPrompt(place)?.Run is not { } run)
        {
            return null;
        }

        if (RunUrlParser.Parse(run) is not (var scenario, var settings))
        {
            return null;
        }

        var original = new DrillFixAttempt(place, scenario, settings, settings);
        return original.Choices.IsEmpty ? null : original;
    }

    /// <summary>Parses a drill's place and a run. Returns null if the bank no longer has the drill.</summary>
    public static DrillFixAttempt? Parse(MockInterview mock, string text)
    {
        if (text.Split(' ', 2) is not [var place, var run])
        {
            return null;
        }

        var original = Of(mock, MockPlace.Read(place));
        if (original is null || RunUrlParser.Parse(run) is not (var scenario, var settings))
        {
            return null;
        }

        return scenario.Id == original.Scenario.Id ? original with { Settings = settings } : null;
    }

    /// <summary>What the candidate tried after a drill, in order.</summary>
    public static IEnumerable<DrillFixAttempt> ListAttempts(
        MockInterview mock, IEnumerable<StoredMockEvent> events, MockPlace place) => events
        .Where(mockEvent => mockEvent.Kind == MockEventKind.Repaired)
        .Select(mockEvent => Parse(mock, mockEvent.Text))
        .OfType<DrillFixAttempt>()
        .Where(repair => repair.Place == place);

    private bool IsChangedByAnyFix(Parameter parameter) => Scenario.Fixes
        .SelectMany(fix => SplitQuery(fix.Change))
        .Any(pair => pair.Split('=')[0] == parameter.Name);

    private static HashSet<string> SplitQuery(string query) =>
        query.Split('&').ToHashSet(StringComparer.Ordinal);
}
