using System.Collections.Immutable;

namespace Interview.Simulation.Formulas.Hashing;

/// <summary>Statistics on the keys that move when a node is added or removed.</summary>
/// <param name="Keys">The total number of keys; at least 1.</param>
/// <param name="Moved">The number of keys that changed owner.</param>
/// <param name="Needless">The number of keys that moved between nodes other than the added or removed node.</param>
/// <param name="Given">The number of keys that each node lost, by node index.</param>
/// <param name="Received">The number of keys that each node gained, by node index.</param>
internal sealed record KeyMovement(
    int Keys, int Moved, int Needless, ImmutableArray<int> Given, ImmutableArray<int> Received)
{
    /// <summary>The share of keys that moved, from 0 to 1.</summary>
    public Fraction Share => Fraction.Of(Moved, Keys);

    /// <summary>The number of nodes that lost keys.</summary>
    public int Donors => Given.Count(keys => keys > 0);

    /// <summary>The number of nodes that gained keys.</summary>
    public int Receivers => Received.Count(keys => keys > 0);

    /// <summary>Compares key owners before and after a node is added or removed.</summary>
    /// <param name="before">The owner of each key before; at least one key.</param>
    /// <param name="after">The owner of each key after, in the same order.</param>
    /// <param name="changed">The index of the added or removed node, which must be the highest index.</param>
    /// <exception cref="ArgumentOutOfRangeException">There is no key, or the lengths differ.</exception>
    public static KeyMovement Between(ImmutableArray<int> before, ImmutableArray<int> after, int changed)
    {
        Required.Within(before.Length, 1, int.MaxValue);
        Required.Within(after.Length, before.Length, before.Length);
        var given = new int[changed + 1];
        var received = new int[changed + 1];
        var needless = 0;
        for (var key = 0; key < before.Length; key++)
        {
            if (before[key] != after[key])
            {
                given[before[key]]++;
                received[after[key]]++;
                if (before[key] != changed && after[key] != changed)
                {
                    needless++;
                }
            }
        }

        return new(before.Length, given.Sum(), needless, [.. given], [.. received]);
    }

    /// <summary>Formats the totals, and the keys that each node gave and received.</summary>
    public override string ToString() =>
        $"{Moved} of {Keys} keys moved, {Needless} needlessly "
        + $"[given: {string.Join(", ", Given)}; received: {string.Join(", ", Received)}]";
}
