using System.Collections.Concurrent;
using System.Globalization;
using Interview.Simulation.Programs;
using Interview.Simulation.Races;

namespace Interview.Playback.Races;

/// <summary>Remembers recently explored programs, so that moving a statement replays just one order.</summary>
public static class RaceCache
{
    private const int MaxEntries = 500;

    private static readonly ConcurrentDictionary<string, Race?> Races = new(StringComparer.Ordinal);

    public static string TooLargeMessage => string.Create(
        CultureInfo.InvariantCulture,
        $"This program has more than {Race.MaxStates:N0} states, the most we draw. Try fewer threads or steps.");

    /// <summary>Returns a program's orders, or null if it has too many states.</summary>
    /// <exception cref="FormatException">The text isn't a valid program.</exception>
    internal static Race? GetOrExplore(string program)
    {
        if (Races.Count >= MaxEntries)
        {
            Races.Clear();
        }

        return Races.GetOrAdd(program, static text => Race.Explore(ProgramText.Parse(text)));
    }
}
