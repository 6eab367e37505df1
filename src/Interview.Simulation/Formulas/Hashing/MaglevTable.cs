using System.Collections.Immutable;

namespace Interview.Simulation.Formulas.Hashing;

/// <summary>Builds Maglev lookup tables, in which backends take turns claiming their preferred slots.</summary>
/// <remarks>
/// D. Eisenbud et al., "Maglev: A Fast and Reliable Software Network Load Balancer", NSDI 2016, section 3.4. Shares
/// differ by at most one slot; a lost backend moves its own slots and, unlike on a ring, a few others.
/// </remarks>
internal static class MaglevTable
{
    private const int FreeSlot = -1;

    /// <summary>
    /// Fills the table, and returns each slot's backend. It steps through each backend's preferences instead of listing
    /// them, because a backend among a hundred needs only a few.
    /// </summary>
    internal static ImmutableArray<int> PopulateFromHashes((ulong First, ulong Second)[] backends, int size)
    {
        Required.Within(backends.Length, 1, int.MaxValue);
        var preferred = Array.ConvertAll(backends, hashes => GetOffset(hashes.First, size));
        var skips = Array.ConvertAll(backends, hashes => GetSkip(hashes.Second, size));
        var table = new int[size];
        Array.Fill(table, FreeSlot);
        for (var filled = 0; filled < size; filled++)
        {
            var backend = filled % backends.Length;
            while (table[preferred[backend]] != FreeSlot)
            {
                preferred[backend] = (preferred[backend] + skips[backend]) % size;
            }

            table[preferred[backend]] = backend;
        }

        return [.. table];
    }

    private static int GetOffset(ulong hash, int size) => (int)(hash % (uint)size);

    private static int GetSkip(ulong hash, int size) => (int)(hash % (uint)(size - 1)) + 1;
}
