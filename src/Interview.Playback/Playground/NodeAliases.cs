using System.Collections.Immutable;

namespace Interview.Playback.Playground;

/// <summary>Maps pasted names to short stage names. If there are too many, the least active share a node.</summary>
internal sealed class NodeAliases
{
    public const int MaxLanes = 10;

    private const int MaxNameLength = 16;
    private const int PrefixLength = 6;
    private const int SuffixLength = MaxNameLength - PrefixLength - 1;

    private readonly Dictionary<string, string> _names = [with(StringComparer.Ordinal)];

    /// <summary>Names the nodes.</summary>
    /// <param name="names">The pasted names, repeated once per action.</param>
    /// <param name="maxNodes">The maximum number of nodes.</param>
    /// <param name="others">The name of the node shared by the least active names.</param>
    /// <param name="taken">Names that other nodes have.</param>
    public NodeAliases(IEnumerable<string> names, int maxNodes, string others, params ImmutableArray<string> taken)
    {
        var counted = names.CountBy(name => name, StringComparer.Ordinal).ToArray();
        var hasOthers = counted.Length > maxNodes;
        var ownNodeCount = hasOthers ? maxNodes - 1 : maxNodes;
        var mostActive = counted.OrderByDescending(pair => pair.Value).Take(ownNodeCount).ToHashSet();
        var used = taken.ToHashSet(StringComparer.Ordinal);
        List<string> nodes = [];
        foreach (var pair in counted.Where(mostActive.Contains))
        {
            var alias = MakeUnique(Shorten(pair.Key), used);
            _names[pair.Key] = alias;
            nodes.Add(alias);
        }

        Others = MakeUnique(others, used);
        if (hasOthers)
        {
            nodes.Add(Others);
        }

        Nodes = [.. nodes];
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
            : $"{string.Concat(letters[..PrefixLength])}…{string.Concat(letters[^SuffixLength..])}";
    }

    private static string MakeUnique(string name, HashSet<string> used)
    {
        var unique = name;
        for (var number = 2; used.Contains(unique); number++)
        {
            unique = $"{name} {number}";
        }

        used.Add(unique);
        return unique;
    }
}
