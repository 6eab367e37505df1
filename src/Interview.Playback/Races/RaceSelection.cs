using Interview.Playback.Runs;
using Interview.Simulation;

namespace Interview.Playback.Races;

/// <summary>What a race widget shows, as in <c>selected=ABAB-3</c>. A is the first client, whatever its name.</summary>
/// <param name="Order">The client that sends each step. Empty for the order that the widget opens on.</param>
/// <param name="Step">How many steps have been played, or null to show the result.</param>
public sealed record RaceSelection(Sequence<int> Order, int? Step = null)
{
    private const int MaxTurns = 400;

    /// <summary>Parses a value from a URL, ignoring whatever is invalid.</summary>
    public static RaceSelection Parse(string text)
    {
        var parts = text.ToUpperInvariant().Split('-', 2);
        return new RaceSelection(
            [.. parts[0].Where(letter => letter is >= 'A' and <= 'D').Take(MaxTurns).Select(letter => letter - 'A')],
            ScenarioPageUrl.ParseNumber(parts.ElementAtOrDefault(1)));
    }

    internal static char GetLetter(int client) => (char)('A' + client);

    public override string ToString()
    {
        var letters = string.Concat(Order.Select(GetLetter));
        return Step is null ? letters : $"{letters}-{Step}";
    }
}
