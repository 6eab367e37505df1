namespace Interview.Simulation.Formulas.Detection;

/// <summary>Computes the transition probabilities for one gossip round, by number of informed nodes.</summary>
/// <remarks>
/// A row is built one contact at a time: some of a node's targets are uninformed, and some of those receive the
/// message. Pulls are independent of each other and of pushes. A crashed node can be picked, but never learns.
/// </remarks>
internal sealed class GossipRow
{
    private readonly Gossip _group;
    private readonly double[][] _reached;

    public GossipRow(Gossip group)
    {
        _group = group;
        _reached = [.. Enumerable.Range(0, group.LiveNodes).Select(Reached)];
    }

    /// <summary>Returns one row for each informed count from 0 (an empty row) to n - 1.</summary>
    public double[][] All() => [[], .. Enumerable.Range(1, _group.LiveNodes - 1).Select(GetRow)];

    /// <summary>Returns the distribution of newly informed nodes in a round, given the informed count.</summary>
    private double[] GetRow(int informed)
    {
        var uninformed = _group.LiveNodes - informed;
        var row = new double[uninformed + 1];
        row[0] = 1;
        for (var node = 0; node < informed; node++)
        {
            row = AfterPush(row, uninformed, node * _group.Targets);
        }

        return _group.Pulls ? AfterPulls(row, ReachedByPull(informed)) : row;
    }

    /// <summary>Updates the distribution for one more node's push. Informed targets are unaffected.</summary>
    /// <param name="row">The distribution of nodes informed by earlier pushes.</param>
    /// <param name="uninformed">The number of uninformed nodes at the start of the round.</param>
    /// <param name="max">The maximum number of nodes informed by earlier pushes.</param>
    private double[] AfterPush(double[] row, int uninformed, int max)
    {
        var next = new double[row.Length];
        for (var learned = 0; learned <= Math.Min(max, uninformed); learned++)
        {
            var reached = _reached[uninformed - learned];
            for (var newlyInformed = 0; newlyInformed < reached.Length; newlyInformed++)
            {
                next[learned + newlyInformed] += row[learned] * reached[newlyInformed];
            }
        }

        return next;
    }

    /// <summary>Updates the distribution after each uninformed node pulls with the same success rate.</summary>
    private static double[] AfterPulls(double[] row, double chance)
    {
        var next = new double[row.Length];
        double[] answered = [1];
        for (var learned = row.Length - 1; learned >= 0; learned--)
        {
            for (var newlyInformed = 0; newlyInformed < answered.Length; newlyInformed++)
            {
                next[learned + newlyInformed] += row[learned] * answered[newlyInformed];
            }

            answered = AddTrial(answered, chance);
        }

        return next;
    }

    /// <summary>Extends a distribution of success counts by one Bernoulli trial.</summary>
    private static double[] AddTrial(double[] hits, double chance)
    {
        var next = new double[hits.Length + 1];
        for (var i = 0; i < hits.Length; i++)
        {
            next[i] += hits[i] * (1 - chance);
            next[i + 1] += hits[i] * chance;
        }

        return next;
    }

    /// <summary>Returns the distribution of the number of uninformed nodes that one node reaches.</summary>
    private double[] Reached(int uninformed)
    {
        var max = Math.Min(_group.Targets, uninformed);
        var reached = new double[max + 1];
        double[] arrived = [1];
        for (var contacts = 0; contacts <= max; contacts++)
        {
            var contactsChance = Hypergeometric(_group.Nodes - 1, uninformed, contacts);
            for (var newlyInformed = 0; newlyInformed <= contacts; newlyInformed++)
            {
                reached[newlyInformed] += contactsChance * arrived[newlyInformed];
            }

            arrived = AddTrial(arrived, 1 - _group.Loss);
        }

        return reached;
    }

    private double ReachedByPull(int informed)
    {
        var missed = 0.0;
        for (var contacts = 0; contacts <= Math.Min(_group.Targets, informed); contacts++)
        {
            missed += Hypergeometric(_group.Nodes - 1, informed, contacts) * Math.Pow(_group.Loss, contacts);
        }

        return 1 - missed;
    }

    /// <summary>
    /// Returns the hypergeometric probability that exactly <paramref name="contacts"/> of a node's targets are in a
    /// given subset.
    /// </summary>
    private double Hypergeometric(int others, int subsetSize, int contacts)
    {
        var chance = Choose(_group.Targets, contacts);
        for (var i = 0; i < _group.Targets; i++)
        {
            var left = i < contacts ? subsetSize - i : others - subsetSize - (i - contacts);
            chance *= (double)Math.Max(0, left) / (others - i);
        }

        return chance;
    }

    private static double Choose(int total, int chosen)
    {
        var ways = 1.0;
        for (var i = 1; i <= chosen; i++)
        {
            ways = ways * (total - chosen + i) / i;
        }

        return ways;
    }
}
