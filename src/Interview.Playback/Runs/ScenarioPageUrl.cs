using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Runs;

/// <summary>The URL of a scenario page: what it shows, and the state preserved across links.</summary>
/// <param name="State">What it shows.</param>
public sealed record ScenarioPageUrl(ScenarioState State)
{
    /// <summary>The query key that replays the previous run with the URL's settings.</summary>
    internal const string ReplayKey = "follow";

    /// <summary>The query key for the seed of a random run.</summary>
    public const string RandomKey = "random";

    /// <summary>The query key that continues the run without faults.</summary>
    public const string FinishKey = "finish";

    /// <summary>The prefix of the search query keys.</summary>
    public const string FindKey = "find";

    /// <summary>The query key that opens the player at one of its steps, and waits there.</summary>
    internal const string StepKey = "step";

    private const string PreviousRunKey = "was";
    private const string DelayedKey = "late";
    private const string ClocksKey = "vector-clocks";
    private const int MaxPreviousRuns = 3;
    private const int MaxDelayedMessages = 20;

    /// <summary>The user's previous runs, most recent first.</summary>
    public ImmutableArray<RunId> PreviousRuns { get; init; } = [];

    /// <summary>The send event numbers of the messages that the user delayed.</summary>
    public ImmutableArray<int> DelayedMessages { get; init; } = [];

    /// <summary>Whether the diagram shows vector clocks.</summary>
    public bool HasClocks { get; init; }

    public string Url => UrlQuery.Append(State.Address, PreservedQuery);

    /// <summary>The query parameters that every link on the page preserves.</summary>
    public IEnumerable<KeyValuePair<string, string?>> PreservedQuery =>
    [
        .. PreviousRuns.Select(run => KeyValuePair.Create(PreviousRunKey, (string?)RunLink.Write(run))),
        new(DelayedKey, DelayedMessages.IsEmpty || State.Choices is null ? null : string.Join('.', DelayedMessages)),
        new(ClocksKey, HasClocks ? Switch.On : null),
    ];

    /// <summary>Parses a URL, ignoring any invalid preserved state.</summary>
    internal static ScenarioPageUrl Parse(IScenario scenario, ILookup<string, string> query, SettingWords words)
    {
        var stateParameters = query.Where(group => !IsPageKey(group.Key))
            .SelectMany(group => group.Select(value => KeyValuePair.Create(group.Key, value)));
        return new ScenarioPageUrl(ScenarioState.Parse(scenario, stateParameters, words))
        {
            PreviousRuns = [.. query[PreviousRunKey].Take(MaxPreviousRuns)
                .Select(text => ParseRunId(scenario, text)).OfType<RunId>()],
            DelayedMessages = [.. query[DelayedKey].SelectMany(text => text.Split('.')).Take(MaxDelayedMessages)
                .Select(ParseNumber).OfType<int>()],
            HasClocks = query.Contains(ClocksKey),
        };
    }

    /// <summary>A non-negative integer, or null.</summary>
    public static int? ParseNumber(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>The same URL, remembering the current run if the user steered it.</summary>
    internal ScenarioPageUrl WithRunInHistory()
    {
        if (State.Choices is not { IsEmpty: false })
        {
            return this;
        }

        var runs = PreviousRuns.Prepend(State.Id).DistinctBy(RunLink.Write, StringComparer.Ordinal);
        return this with { PreviousRuns = [.. runs.Take(MaxPreviousRuns)], DelayedMessages = [] };
    }

    /// <summary>The URL of another state, with a way back to the current run.</summary>
    public string BuildUrl(ScenarioState next) => (WithRunInHistory() with { State = next }).Url;

    /// <summary>Adds a way back to the current run to any URL of the scenario.</summary>
    internal string BuildUrl(string address) =>
        UrlQuery.Append(address, (WithRunInHistory() with { DelayedMessages = [] }).PreservedQuery);

    /// <summary>The URL that returns to a previous run.</summary>
    public string BuildBackUrl(RunId run) => (this with { PreviousRuns = PreviousRuns.Remove(run) })
        .BuildUrl($"/scenarios/{State.Scenario.Id}?{ScenarioState.RunKey}={RunLink.Write(run)}");

    private static bool IsPageKey(string key) =>
        key is ReplayKey or RandomKey or FinishKey or PreviousRunKey or DelayedKey or ClocksKey or StepKey
        || key.StartsWith(FindKey, StringComparison.Ordinal);

    private static RunId? ParseRunId(IScenario scenario, string text)
    {
        try
        {
            var run = RunLink.Read(text);
            return run.Scenario == scenario.Id && run.Version == scenario.Version && !run.Choices.IsEmpty ? run : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }
}
