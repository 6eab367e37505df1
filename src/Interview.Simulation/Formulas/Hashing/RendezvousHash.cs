using System.Collections.Immutable;

namespace Interview.Simulation.Formulas.Hashing;

/// <summary>Rendezvous (highest random weight) hashing: a key belongs to its highest-scoring node.</summary>
/// <param name="Nodes">The names of the nodes; at least one for a key to have an owner.</param>
/// <param name="Score">Returns a node's score for a key. Ties go to the earlier node.</param>
/// <remarks>
/// D. Thaler, C. Ravishankar, "Using Name-Based Mappings to Increase Hit Rates", IEEE/ACM ToN 6(1), 1998. A removed
/// node's keys go to their runners-up, so they spread across all other nodes. Each lookup scores every node.
/// </remarks>
public sealed record RendezvousHash(ImmutableArray<string> Nodes, Func<string, string, UInt128> Score)
{
    /// <summary>Returns the index of the node that owns a key.</summary>
    /// <exception cref="ArgumentOutOfRangeException">There is no node.</exception>
    public int OwnerOf(string key)
    {
        Required.Within(Nodes.Length, 1, int.MaxValue, nameof(Nodes));
        var owner = 0;
        var highest = UInt128.Zero;
        for (var node = 0; node < Nodes.Length; node++)
        {
            var score = Score(Nodes[node], key);
            if (score > highest)
            {
                owner = node;
                highest = score;
            }
        }

        return owner;
    }

    /// <summary>Returns node indexes by descending score for a key. The first k hold its k replicas.</summary>
    public ImmutableArray<int> Ranking(string key) =>
        [.. Enumerable.Range(0, Nodes.Length).OrderByDescending(node => Score(Nodes[node], key))];
}
