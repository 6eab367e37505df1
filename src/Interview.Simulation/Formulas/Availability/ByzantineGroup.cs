namespace Interview.Simulation.Formulas.Availability;

/// <summary>Quorum math for a group whose faulty nodes can lie as well as crash.</summary>
/// <remarks>
/// M. Castro, B. Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, section 3. On asynchronous links 3f + 1
/// nodes are needed even if messages are signed: G. Bracha, S. Toueg, "Asynchronous Consensus and Broadcast
/// Protocols", JACM 32(4), 1985.
/// </remarks>
internal sealed record ByzantineGroup
{
    /// <summary>The maximum supported number of nodes.</summary>
    public const int MaxNodes = 1000;

    /// <summary>Creates a group with the given number of voting nodes.</summary>
    /// <param name="nodes">The number of voting nodes; from 1 to 1000.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="nodes"/> is outside its range.</exception>
    public ByzantineGroup(int nodes)
    {
        Nodes = Required.Within(nodes, 1, MaxNodes);
    }

    /// <summary>The number of voting nodes; from 1 to 1000.</summary>
    public int Nodes { get; }

    /// <summary>The maximum number of Byzantine nodes that the group can tolerate.</summary>
    public Explained<int> LiarsTolerated
    {
        get
        {
            var liars = (Nodes - 1) / 3;
            return new(liars,
            [
                new(
                    "There must be at least 3f + 1 nodes.",
                    $"f = floor((N - 1) / 3) = floor(({Nodes} - 1) / 3) = {liars}"),
            ]);
        }
    }

    /// <summary>The votes needed so that any two quorums share an honest node.</summary>
    public Explained<int> Quorum
    {
        get
        {
            var liars = LiarsTolerated;
            var quorum = (Nodes + liars.Value + 2) / 2;
            return new(quorum,
            [
                .. liars.Steps,
                new(
                    "Two quorums must share at least f + 1 nodes: f of them may lie.",
                    $"ceil((N + f + 1) / 2) = ceil(({Nodes} + {liars.Value} + 1) / 2) = {quorum}"),
            ]);
        }
    }

    /// <summary>Returns the smallest group (3f + 1 nodes) that tolerates f Byzantine nodes.</summary>
    /// <param name="liars">The number of Byzantine nodes (f); from 0 to 333.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="liars"/> is outside its range.</exception>
    public static ByzantineGroup Tolerating(int liars) =>
        new((3 * Required.Within(liars, 0, (MaxNodes - 1) / 3)) + 1);
}
