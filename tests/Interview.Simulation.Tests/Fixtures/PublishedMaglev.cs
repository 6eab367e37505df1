using System.Collections.Immutable;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Maglev's table as section 3.4 of its paper fills it, from full lists of preferences.</summary>
internal static class PublishedMaglev
{
    private const int FreeSlot = -1;

    /// <summary>Returns a backend's slot preference order: <c>(offset + j * skip) mod size</c>.</summary>
    /// <param name="offset">The first slot; from 0 to <paramref name="size"/> - 1.</param>
    /// <param name="skip">The stride; from 1 to <paramref name="size"/> - 1.</param>
    /// <param name="size">The number of slots, a prime from 2 to 65,537, so that every stride meets every slot.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is out of range, or the size isn't prime.</exception>
    public static ImmutableArray<int> Permutation(int offset, int skip, int size)
    {
        Required.Within(size, 2, 65_537);
        Required.Within(offset, 0, size - 1);
        Required.Within(skip, 1, size - 1);
        if (!IsPrime(size))
        {
            throw new ArgumentOutOfRangeException(nameof(size), size, "Must be a prime from 2 to 65537.");
        }

        return [.. Enumerable.Range(0, size).Select(j => (int)((offset + ((long)j * skip)) % size))];
    }

    /// <summary>Returns a backend's slot preference order, given two hashes of its name.</summary>
    /// <param name="first">The hash that gives the offset.</param>
    /// <param name="second">The hash that gives the stride.</param>
    /// <param name="size">The number of slots, a prime from 2 to 65,537.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is out of range, or the size isn't prime.</exception>
    public static ImmutableArray<int> Preferences(ulong first, ulong second, int size)
    {
        Required.Within(size, 2, 65_537);
        return Permutation((int)(first % (uint)size), (int)(second % (uint)(size - 1)) + 1, size);
    }

    /// <summary>Fills the table: in turn, each backend takes the free slot that it prefers.</summary>
    /// <param name="permutations">Each backend's preference order, all the same length; at least one.</param>
    /// <returns>For each slot the index of its backend.</returns>
    /// <exception cref="ArgumentOutOfRangeException">There is no backend, or the lengths differ.</exception>
    public static ImmutableArray<int> Populate(ImmutableArray<ImmutableArray<int>> permutations)
    {
        Required.Within(permutations.Length, 1, int.MaxValue);
        var size = permutations[0].Length;
        var table = new int[size];
        Array.Fill(table, FreeSlot);
        var next = new int[permutations.Length];
        for (var filled = 0; filled < size; filled++)
        {
            var backend = filled % permutations.Length;
            var preferences = permutations[backend];
            Required.Within(preferences.Length, size, size);
            while (table[preferences[next[backend]]] != FreeSlot)
            {
                next[backend]++;
            }

            table[preferences[next[backend]]] = backend;
        }

        return [.. table];
    }

    private static bool IsPrime(int number)
    {
        for (var divisor = 2; divisor * divisor <= number; divisor++)
        {
            if (number % divisor == 0)
            {
                return false;
            }
        }

        return true;
    }
}
