using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Detection;

/// <summary>
/// A round-based gossip model: every node that is informed at the start of a round sends the rumor to random peers.
/// </summary>
/// <remarks>
/// A. Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", PODC 1987, section 1.3. Rounds are
/// synchronous. A node picks distinct peers, never itself, and never stops gossiping. With push-pull, uninformed nodes
/// also query peers, and learn from any that were informed at the start of the round. Each contact fails independently.
/// </remarks>
internal sealed record Gossip
{
    /// <summary>The maximum number of nodes. The exact computation takes cubic time.</summary>
    public const int MaxNodes = 512;

    /// <summary>The maximum number of peers that a node contacts per round.</summary>
    public const int MaxTargets = 16;

    /// <summary>Creates a gossip model.</summary>
    /// <param name="nodes">The number of nodes (n), one of which starts out informed; from 2 to 512.</param>
    /// <param name="targets">
    /// The fan-out per node per round; from 1 to 16, and less than <paramref name="nodes"/>.
    /// </param>
    /// <param name="loss">The chance that a contact is lost; from 0 to 0.99.</param>
    /// <param name="pulls">Whether uninformed nodes also query their peers (push-pull).</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public Gossip(int nodes, int targets = 1, double loss = 0, bool pulls = false)
    {
        Nodes = Required.Within(nodes, 2, MaxNodes);
        Targets = Required.Within(targets, 1, Math.Min(MaxTargets, nodes - 1));
        Loss = Required.Within(loss, 0, 0.99);
        Pulls = pulls;
    }

    /// <summary>The number of nodes (n).</summary>
    public int Nodes { get; }

    /// <summary>The number of peers that each node contacts per round.</summary>
    public int Targets { get; }

    /// <summary>The chance that a contact is lost, from 0 to 0.99.</summary>
    public double Loss { get; }

    /// <summary>Whether uninformed nodes also query their peers (push-pull).</summary>
    public bool Pulls { get; }

    /// <summary>The nodes that have crashed, which the others still pick. Node 0 isn't one of them.</summary>
    internal Sequence<int> Down { get; init; }

    internal int LiveNodes => Nodes - Down.Count;

    /// <summary>The exact distribution of the number of rounds needed to inform every node.</summary>
    public GossipRounds Rounds => new(this);

    /// <summary>Simulates one spread of the rumor.</summary>
    /// <param name="maxRounds">The maximum number of rounds; at least 1.</param>
    /// <returns>
    /// For each round, the newly informed nodes and their sources, in order. Node 0 starts the rumor.
    /// </returns>
    public ImmutableArray<ImmutableArray<Learning>> Spread(Xoshiro256 random, int maxRounds) =>
        [.. Simulate(random, maxRounds, listsWasted: false).Select(round => round.Learned)];

    /// <summary>Simulates one spread and returns whether it reaches every node within the given rounds.</summary>
    /// <param name="rounds">The rounds allowed; at least 1.</param>
    public bool SpreadsWithin(int rounds, Xoshiro256 random) =>
        1 + Spread(random, rounds).Sum(round => round.Length) == LiveNodes;

    /// <summary>Like <see cref="Spread"/>, with the same random draws, but can list the other contacts, too.</summary>
    internal ImmutableArray<GossipRound> Simulate(Xoshiro256 random, int maxRounds, bool listsWasted)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(maxRounds, 1);
        var knows = new bool[Nodes];
        knows[0] = true;
        var isDown = new bool[Nodes];
        foreach (var node in Down)
        {
            isDown[node] = true;
        }

        var known = 1;
        var rounds = ImmutableArray.CreateBuilder<GossipRound>();
        while (known < LiveNodes && rounds.Count < maxRounds)
        {
            var round = Round(knows, isDown, random, listsWasted);
            known += round.Learned.Length;
            rounds.Add(round);
        }

        return rounds.ToImmutable();
    }

    private GossipRound Round(bool[] knows, bool[] isDown, Xoshiro256 random, bool listsWasted)
    {
        var wasted = ImmutableArray.CreateBuilder<(int Caller, int Peer)>(initialCapacity: 0);
        var knewAtStart = (bool[])knows.Clone();
        var order = Enumerable.Range(0, Nodes).ToArray();
        var transfers = ImmutableArray.CreateBuilder<Learning>();
        for (var node = 0; node < Nodes; node++)
        {
            if (isDown[node] || (!knewAtStart[node] && !Pulls))
            {
                continue;
            }

            // Exclude the node itself, then pick its peers with a partial Fisher-Yates shuffle.
            var self = Array.IndexOf(order, node);
            (order[self], order[^1]) = (order[^1], order[self]);
            for (var i = 0; i < Targets; i++)
            {
                var drawn = i + random.Below(Nodes - 1 - i);
                (order[i], order[drawn]) = (order[drawn], order[i]);
                var (from, to) = knewAtStart[node] ? (node, order[i]) : (order[i], node);
                var isLost = random.Happens(Loss);
                if (!isLost && knewAtStart[from] && !knows[to] && !isDown[to])
                {
                    knows[to] = true;
                    transfers.Add(new Learning(from, to, IsPull: to == node));
                }
                else if (listsWasted)
                {
                    wasted.Add((node, order[i]));
                }
            }
        }

        return new(transfers.ToImmutable(), wasted.ToImmutable());
    }
}

/// <summary>The contacts of one round: those that informed a node, and those that brought no news.</summary>
public sealed record GossipRound(ImmutableArray<Learning> Learned, ImmutableArray<(int Caller, int Peer)> Wasted);

/// <summary>A transfer of the rumor to a previously uninformed node.</summary>
/// <param name="From">The zero-based index of the source node.</param>
/// <param name="To">The zero-based index of the newly informed node.</param>
/// <param name="IsPull">Whether the newly informed node initiated the contact.</param>
public sealed record Learning(int From, int To, bool IsPull);
