namespace Interview.Simulation.Formulas.Detection;

/// <summary>The chances of a round of gossip, by how many know at its start.</summary>
/// <remarks>
/// A row is built contact by contact: of the targets of one node some do not know, and of these some are reached. Nodes
/// that ask do so independently of each other and of those that tell.
/// </remarks>
internal sealed class GossipRow
{
    private readonly Gossip _group;
    private readonly double[][] _reached;

    public GossipRow(Gossip group)
    {
        _group = group;
        _reached = [.. Enumerable.Range(0, group.Nodes).Select(Reached)];
    }

    /// <summary>A row for each number of nodes that know, from 0, which has none, to n - 1.</summary>
    public double[][] All() => [[], .. Enumerable.Range(1, _group.Nodes - 1).Select(RowOf)];

    /// <summary>The chances that 0, 1, 2, ... nodes learn in a round that begins with some knowing.</summary>
    private double[] RowOf(int knowing)
    {
        var ignorant = _group.Nodes - knowing;
        var row = new double[ignorant + 1];
        row[0] = 1;
        for (var node = 0; node < knowing; node++)
        {
            row = AfterPush(row, ignorant, node * _group.Targets);
        }

        return _group.Pulls ? AfterPulls(row, ReachedByPull(knowing)) : row;
    }

    /// <summary>One more node contacts its targets; those among them that know already change nothing.</summary>
    /// <param name="row">The chances that 0, 1, 2, ... have learnt from the nodes before.</param>
    /// <param name="ignorant">How many did not know at the start of the round.</param>
    /// <param name="most">How many can have learnt, at most.</param>
    private double[] AfterPush(double[] row, int ignorant, int most)
    {
        var next = new double[row.Length];
        for (var learnt = 0; learnt <= Math.Min(most, ignorant); learnt++)
        {
            var reached = _reached[ignorant - learnt];
            for (var news = 0; news < reached.Length; news++)
            {
                next[learnt + news] += row[learnt] * reached[news];
            }
        }

        return next;
    }

    /// <summary>Every node that still does not know has asked others, each with the same chance of an answer.</summary>
    private static double[] AfterPulls(double[] row, double chance)
    {
        var next = new double[row.Length];
        double[] answered = [1];
        for (var learnt = row.Length - 1; learnt >= 0; learnt--)
        {
            for (var news = 0; news < answered.Length; news++)
            {
                next[learnt + news] += row[learnt] * answered[news];
            }

            answered = WithOneMore(answered, chance);
        }

        return next;
    }

    /// <summary>The chances of 0, 1, 2, ... hits with one more try.</summary>
    private static double[] WithOneMore(double[] hits, double chance)
    {
        var next = new double[hits.Length + 1];
        for (var i = 0; i < hits.Length; i++)
        {
            next[i] += hits[i] * (1 - chance);
            next[i + 1] += hits[i] * chance;
        }

        return next;
    }

    /// <summary>The chances that one node reaches 0, 1, 2, ... of those that do not know.</summary>
    private double[] Reached(int ignorant)
    {
        var most = Math.Min(_group.Targets, ignorant);
        var reached = new double[most + 1];
        double[] arrived = [1];
        for (var met = 0; met <= most; met++)
        {
            var meets = Meets(_group.Nodes - 1, ignorant, met);
            for (var news = 0; news <= met; news++)
            {
                reached[news] += meets * arrived[news];
            }

            arrived = WithOneMore(arrived, 1 - _group.Loss);
        }

        return reached;
    }

    private double ReachedByPull(int knowing)
    {
        var missed = 0.0;
        for (var met = 0; met <= Math.Min(_group.Targets, knowing); met++)
        {
            missed += Meets(_group.Nodes - 1, knowing, met) * Math.Pow(_group.Loss, met);
        }

        return 1 - missed;
    }

    /// <summary>The chance that of the targets of a node, all different, so many are of a kind.</summary>
    private double Meets(int others, int ofKind, int met)
    {
        var chance = Choose(_group.Targets, met);
        for (var i = 0; i < _group.Targets; i++)
        {
            var left = i < met ? ofKind - i : others - ofKind - (i - met);
            chance *= (double)Math.Max(0, left) / (others - i);
        }

        return chance;
    }

    private static double Choose(int of, int chosen)
    {
        var ways = 1.0;
        for (var i = 1; i <= chosen; i++)
        {
            ways = ways * (of - chosen + i) / i;
        }

        return ways;
    }
}
