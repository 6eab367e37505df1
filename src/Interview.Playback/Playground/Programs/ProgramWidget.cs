using Interview.Playback.Races;
using Interview.Playback.Widgets;
using Interview.Simulation.Programs;

namespace Interview.Playback.Playground.Programs;

/// <summary>Creates the race widget for any program. Its URL carries the program, so no server stores it.</summary>
public static class ProgramWidget
{
    public const string Route = "/try/programs";

    /// <summary>Leaves room for a request's other parameters within the usual limit of 8 KB.</summary>
    public const int MaxEncodedLength = 5_600;

    /// <summary>Returns null if the program has too many states.</summary>
    /// <exception cref="FormatException">The text isn't a valid program, or doesn't fit in a URL.</exception>
    public static WidgetModel? Create(string program, string selection = "", Counting counting = default)
    {
        var url = GetUrl(program, counting);
        return CreateFrame(program, selection) is { } frame ? new(frame, url) : null;
    }

    internal static string GetUrl(string program, Counting counting = default)
    {
        var encoded = UrlTextCodec.Encode(program, MaxEncodedLength) ?? throw new FormatException(
            $"The program's link would be longer than {MaxEncodedLength} characters. Shorten its comments or labels.");
        var option = counting == Counting.Executions ? "counting=executions&" : "";
        return $"{Route}?{option}shared={encoded}";
    }

    public static WidgetFrame? CreateFrame(string program, string selection)
    {
        var race = RaceCache.GetOrExplore(program);
        if (race is null)
        {
            return null;
        }

        var example = RaceSelection.Parse(race.Program.Labels.Example).Order;
        var opening = example.Count > 0 ? example : race.Example;
        return WidgetFrame.Create(new RaceView(race, RaceSelection.Parse(selection), opening));
    }
}
