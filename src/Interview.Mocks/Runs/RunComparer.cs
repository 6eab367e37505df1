using System.Collections.Concurrent;
using System.Collections.Immutable;
using Interview.Playback.Narrators;
using Interview.Playback.Stage;
using Interview.Playback.Widgets;

namespace Interview.Mocks.Runs;

/// <summary>Compares runs by what a candidate sees: the sentence, the formula, and the picture.</summary>
internal static class RunComparer
{
    // The addresses come from content, so there are only a few hundred.
    private static readonly ConcurrentDictionary<(string First, string Second), bool> Results = new();

    public static bool LookTheSame(string first, string second) =>
        Results.GetOrAdd((first, second), pair => Render(pair.First) == Render(pair.Second));

    private static string? Render(string address)
    {
        if (RunUrlParser.Parse(address) is not (var scenario, var settings))
        {
            return null;
        }

        var run = scenario.Run(settings, SituationRunCache.Seed);
        var wording = new RunWording(ImmutableDictionary<string, string>.Empty, HidesFix: false);
        return WidgetFrame.CreateReadOnly(new WidgetDefinition(scenario, null), settings, run, wording).ToJson();
    }
}
