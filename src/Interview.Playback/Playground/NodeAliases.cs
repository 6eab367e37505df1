using System.Collections.Immutable;

namespace Interview.Playback.Playground;

/// <summary>Maps pasted names to short stage names. If there are too many, the least active share a node.</summary>
internal sealed class NodeAliases
{
    public const int MaxLanes = 10;

    private const int MaxNameLength = 16;

    private readonly Dictionary<string, string> _names = new(StringComparer.Ordinal);

    /// <summary>Names the nodes.</summary>
    /// <param name="names">The pasted names, repeated once per action.</param>
    /// <param name="maxNodes">The maximum number of nodes.</param>
    /// <param name="others">The name of the node shared by the least active names.</param>
    /// <param name="taken">Names that other nodes have.</param>
    public NodeAliases(IEnumerable<string> names, int maxNodes, string others, params ImmutableArray<string> taken)
    {
        var counted = names.CountBy(name => name, StringComparer.Ordinal).ToArray();
        var own =
            counted.OrderByDescending(pair => pair.Value).Take(counted.Length > maxNodes ? maxNodes - 1 : maxNodes)
                .ToHashSet();
        var used = taken.ToHashSet(StringComparer.Ordinal);
        List<string> nodes = [];
        foreach (var pair in counted.Where(own.Contains))
        {
            nodes.Add(_names[pair.Key] = MakeUnique(Shorten(pair.Key), used));
        }

        Others = MakeUnique(others, used);
        Nodes = counted.Length > maxNodes ? [.. nodes, Others] : [.. nodes];
    }

    /// <summary>The names on the stage.</summary>
    public ImmutableArray<string> Nodes { get; }

    private string Others { get; }

    /// <summary>The index of the node for a pasted name.</summary>
    public int GetIndex(string name) => Nodes.IndexOf(_names.GetValueOrDefault(name, Others), StringComparer.Ordinal);

    /// <summary>Long names from the same system tend to differ at the end.</summary>
    private static string Shorten(string name)
    {
        var letters = name.EnumerateRunes().ToArray();
        return letters.Length <= MaxNameLength
            ? name
            : $"{string.Concat(letters[..6])}…{string.Concat(letters[^(MaxNameLength - 7)..])}";
    }

    private static string MakeUnique(string name, HashSet<string> used) =>
        Enumerable.Range(1, used.Count + 1).Select(number => number == 1 ? name : $"{name} {number}").First(used.Add);
}
