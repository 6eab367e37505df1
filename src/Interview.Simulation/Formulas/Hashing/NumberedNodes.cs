using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Hashing;

/// <summary>Creates functions that map a key to a zero-based node index.</summary>
internal static class NumberedNodes
{
    /// <summary>A prime that allows about 100 entries per node, as section 3.4 of the Maglev paper advises.</summary>
    private const int MaglevEntries = 10_007;

    private const ulong FnvOffsetBasis = 0xCBF29CE484222325;
    private const ulong FnvPrime = 0x100000001B3;

    /// <summary>Returns a function that maps keys to nodes with <see cref="JumpHash"/>.</summary>
    /// <param name="nodes">The number of nodes; at least 1.</param>
    public static Func<string, int> ByJump(int nodes) => key => JumpHash.GetBucket(HashOf(key), nodes);

    /// <summary>Returns a function that maps keys to nodes by rendezvous hashing: the highest score wins.</summary>
    /// <param name="nodes">The number of nodes; at least 1.</param>
    public static Func<string, int> ByRendezvous(int nodes)
    {
        var nodeHashes = Names(Required.Within(nodes, 1, int.MaxValue)).Select(HashOf).ToArray();
        return key =>
        {
            var keyHash = HashOf(key);
            var winner = 0;
            var highestScore = 0UL;
            for (var node = 0; node < nodeHashes.Length; node++)
            {
                var score = SplitMix64.Mix(nodeHashes[node] ^ keyHash);
                if (score > highestScore)
                {
                    winner = node;
                    highestScore = score;
                }
            }

            return winner;
        };
    }

    /// <summary>Returns a function that maps keys to nodes with a 10,007-entry <see cref="MaglevTable"/>.</summary>
    /// <param name="nodes">The number of nodes; at least 1.</param>
    public static Func<string, int> ByMaglev(int nodes)
    {
        var table = GetMaglevTable(nodes);
        return key => table[(int)(HashOf(key) % MaglevEntries)];
    }

    internal static ImmutableArray<int> GetMaglevTable(int nodes) => MaglevTable.PopulateFromHashes(
        [.. Names(nodes).Select(HashOf).Select(hash => (hash, SplitMix64.Mix(hash)))], MaglevEntries);

    private static IEnumerable<string> Names(int nodes) => Enumerable.Range(0, nodes).Select(node => $"n{node}");

    /// <summary>FNV-1a, then mixed. Rendezvous hashing needs millions of hashes, which is too many for MD5.</summary>
    private static ulong HashOf(string text)
    {
        var hash = FnvOffsetBasis;
        foreach (var letter in text)
        {
            hash = unchecked((hash ^ letter) * FnvPrime);
        }

        return SplitMix64.Mix(hash);
    }
}
