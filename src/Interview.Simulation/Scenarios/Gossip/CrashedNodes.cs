using System.Globalization;

namespace Interview.Simulation.Scenarios.Gossip;

/// <summary>Reads and writes a list of crashed nodes, such as <c>4.7.10</c>. The text counts from 1.</summary>
public static class CrashedNodes
{
    internal const string None = "none";

    /// <summary>The node that has the news, and one other, stay up.</summary>
    public const int MinLiveNodes = 2;

    /// <summary>Whether the text lists distinct nodes other than the first, which has the news.</summary>
    internal static bool IsValid(string text, int maxNodes)
    {
        var nodes = Split(text).ToList();
        return nodes.TrueForAll(node => node > 0 && node < maxNodes) && nodes.Distinct().Count() == nodes.Count;
    }

    /// <summary>Returns the zero-based nodes of a valid text, without those that a smaller cluster lacks.</summary>
    public static Sequence<int> Parse(string text, int nodes) =>
        [.. Split(text).Where(node => node > 0 && node < nodes).Order().Take(nodes - MinLiveNodes)];

    public static string Format(IEnumerable<int> nodes)
    {
        var text = string.Join('.', nodes.Order().Select(node => node + 1));
        return text.Length == 0 ? None : text;
    }

    private static IEnumerable<int> Split(string text) => text.Split('.', StringSplitOptions.RemoveEmptyEntries)
        .Select(part => int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out var node) ? node : 0)
        .Select(node => node - 1);
}
