using System.Collections.Immutable;

namespace Interview.Simulation.Formulas.Hashing;

/// <summary>
/// An assignment of hash slots to nodes that rebalances with minimal moves, keeping the nodes' slot counts within one
/// of each other.
/// </summary>
/// <param name="Owners">For each slot the index of its node.</param>
/// <param name="Nodes">The number of nodes; at least 1.</param>
internal sealed record SlotTable(ImmutableArray<int> Owners, int Nodes)
{
    /// <summary>Creates a table of contiguous slot ranges whose sizes differ by at most one.</summary>
    /// <param name="slots">How many slots; from 1 to 65,536.</param>
    /// <param name="nodes">How many nodes; from 1 to <paramref name="slots"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static SlotTable Even(int slots, int nodes)
    {
        Required.Within(slots, 1, 65_536);
        Required.Within(nodes, 1, slots);
        return new([.. Enumerable.Range(0, slots).Select(slot => (int)((long)slot * nodes / slots))], nodes);
    }

    /// <summary>The number of slots that each node owns.</summary>
    public ImmutableArray<int> Sizes
    {
        get
        {
            var sizes = new int[Nodes];
            foreach (var owner in Owners)
            {
                sizes[owner]++;
            }

            return [.. sizes];
        }
    }

    /// <summary>
    /// Returns a table with an added node, which takes its fair share of slots from the fullest nodes.
    /// </summary>
    public SlotTable WithNode()
    {
        var sizes = Sizes.ToArray();
        var slotsToGive = new int[Nodes];
        for (var taken = 0; taken < Owners.Length / (Nodes + 1); taken++)
        {
            var fullest = Array.IndexOf(sizes, sizes.Max());
            sizes[fullest]--;
            slotsToGive[fullest]++;
        }

        var newNode = Nodes;
        var owners = Owners.ToArray();
        for (var slot = 0; slot < owners.Length; slot++)
        {
            var owner = owners[slot];
            if (slotsToGive[owner] > 0)
            {
                slotsToGive[owner]--;
                owners[slot] = newNode;
            }
        }

        return new([.. owners], Nodes + 1);
    }

    /// <summary>Returns a table without the last node, moving each of its slots to the emptiest node.</summary>
    /// <exception cref="InvalidOperationException">There is only one node.</exception>
    public SlotTable WithoutLastNode()
    {
        if (Nodes == 1)
        {
            throw new InvalidOperationException("The only remaining node can't be removed.");
        }

        var sizes = Sizes[..^1].ToArray();
        var lastNode = Nodes - 1;
        var owners = Owners.ToArray();
        for (var slot = 0; slot < owners.Length; slot++)
        {
            if (owners[slot] == lastNode)
            {
                var emptiest = Array.IndexOf(sizes, sizes.Min());
                sizes[emptiest]++;
                owners[slot] = emptiest;
            }
        }

        return new([.. owners], Nodes - 1);
    }
}
