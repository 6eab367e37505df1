using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace Interview.Simulation.Formulas.Hashing;

/// <summary>
/// Consistent hashing: nodes have points on a ring, and a key belongs to the first point at or after it.
/// </summary>
/// <remarks>
/// D. Karger et al., "Consistent Hashing and Random Trees", STOC 1997; virtual nodes as in I. Stoica et al., "Chord",
/// SIGCOMM 2001, section 6.1. The ring has 2^128 positions and wraps around.
/// </remarks>
public sealed class HashRing
{
    private readonly Func<string, UInt128> _hash;
    private readonly UInt128[] _positions;
    private readonly int[] _owners;

    /// <summary>Creates a ring and places each node's points on it.</summary>
    /// <param name="nodes">The unique node names; at least one.</param>
    /// <param name="pointsPerNode">
    /// The virtual nodes per node; from 1 to 10,000. Point r of n0 is the hash of "n0#r".
    /// </param>
    /// <param name="hash">Maps a point's name or a key to a ring position.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// There are no nodes, or the point count is out of range.
    /// </exception>
    /// <exception cref="ArgumentException">A node is named twice.</exception>
    public HashRing(ImmutableArray<string> nodes, int pointsPerNode, Func<string, UInt128> hash)
    {
        Required.Within(nodes.Length, 1, int.MaxValue);
        Required.Within(pointsPerNode, 1, 10_000);
        var duplicate = nodes
            .GroupBy(node => node, StringComparer.Ordinal)
            .FirstOrDefault(group => group.Skip(1).Any());
        if (duplicate is not null)
        {
            throw new ArgumentException($"The node \"{duplicate.Key}\" is listed twice.", nameof(nodes));
        }

        Nodes = nodes;
        _hash = hash;
        var points = new (UInt128 Position, int Owner)[nodes.Length * pointsPerNode];
        for (var i = 0; i < points.Length; i++)
        {
            var (node, point) = Math.DivRem(i, pointsPerNode);
            points[i] = (hash($"{nodes[node]}#{point}"), node);
        }

        // Ties are broken by node index, so the order is the same on every machine.
        Array.Sort(points);
        _positions = [.. points.Select(point => point.Position)];
        _owners = [.. points.Select(point => point.Owner)];
    }

    /// <summary>The names of the nodes, in the order given.</summary>
    public ImmutableArray<string> Nodes { get; }

    /// <summary>
    /// The points in ring order. Each owns the range after the previous point, up to and including itself.
    /// </summary>
    public ImmutableArray<RingPoint> Points =>
        [.. _positions.Zip(_owners, (position, owner) => new RingPoint(position, owner))];

    /// <summary>Returns the index of the node that owns a key.</summary>
    /// <param name="key">The key, which is hashed.</param>
    public int GetOwner(string key) => GetOwner(_hash(key));

    /// <summary>Returns the index of the node that owns a ring position.</summary>
    /// <param name="position">The position on the ring.</param>
    public int GetOwner(UInt128 position) => _owners[FirstAtOrAfter(position)];

    /// <summary>Returns the replicas for a position: the next distinct nodes along the ring.</summary>
    /// <param name="position">The position on the ring.</param>
    /// <param name="copies">The replication factor; from 1 to the number of nodes.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="copies"/> is outside its range.</exception>
    public ImmutableArray<int> GetOwners(UInt128 position, int copies)
    {
        Required.Within(copies, 1, Nodes.Length);
        return [.. OwnersFrom(position).Distinct().Take(copies)];
    }

    /// <summary>
    /// Assigns keys with bounded loads: each goes to the first node along the ring that holds less than 1 + e times its
    /// fair share.
    /// </summary>
    /// <param name="positions">The ring position of each key.</param>
    /// <param name="slack">
    /// The capacity above the fair share (e); from 0 to 1000. Lower values displace more keys.
    /// </param>
    /// <returns>The index of the node of each key.</returns>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="slack"/> is outside its range.</exception>
    /// <remarks>
    /// V. Mirrokni, M. Thorup, M. Zadimoghaddam, "Consistent Hashing with Bounded Loads", SODA 2018: a node has room
    /// for (1 + e) times the mean, rounded up.
    /// </remarks>
    public ImmutableArray<int> Place(ImmutableArray<UInt128> positions, double slack)
    {
        Required.Within(slack, 0, 1000);
        var capacity = (int)Math.Min(positions.Length, Math.Ceiling((1 + slack) * positions.Length / Nodes.Length));
        var loads = new int[Nodes.Length];
        var owners = ImmutableArray.CreateBuilder<int>(positions.Length);
        foreach (var position in positions)
        {
            var owner = OwnersFrom(position).First(node => loads[node] < capacity);
            loads[owner]++;
            owners.Add(owner);
        }

        return owners.MoveToImmutable();
    }

    /// <summary>The share of the ring that each node owns, from 0 to 1, in the order of the nodes.</summary>
    public ImmutableArray<double> Shares
    {
        get
        {
            var shares = new double[Nodes.Length];
            for (var i = 0; i < _positions.Length; i++)
            {
                // The subtraction wraps at the first point, as the ring does; a lone point owns all of it.
                var previous = i == 0 ? _positions[^1] : _positions[i - 1];
                var arc = unchecked(_positions[i] - previous);
                shares[_owners[i]] += _positions.Length == 1 ? 1 : (double)arc / Math.Pow(2, 128);
            }

            return [.. shares];
        }
    }

    /// <summary>Enumerates point owners in ring order, starting at or after a position.</summary>
    private IEnumerable<int> OwnersFrom(UInt128 position)
    {
        var first = FirstAtOrAfter(position);
        return _owners.Skip(first).Concat(_owners.Take(first));
    }

    private int FirstAtOrAfter(UInt128 position)
    {
        var low = 0;
        var high = _positions.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (_positions[middle] < position)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return low % _positions.Length;
    }
}

/// <summary>A virtual node on a consistent hash ring.</summary>
/// <param name="Position">The position on the ring.</param>
/// <param name="Owner">The index of its node.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct RingPoint(UInt128 Position, int Owner);
