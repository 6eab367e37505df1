namespace Interview.Simulation.Designs;

/// <summary>The load on a box in the best or the worst case, against its capacity in that case.</summary>
/// <param name="copies">The copies of each shard that are up.</param>
public sealed class BoxLoad(DesignBox box, double copies, Demand[] demands, Func<LoadUnit, double> getCapacity)
{
    /// <summary>The limit that the box is closest to.</summary>
    public Limit Tightest => field ??=
        ListLimits(box.Shards ?? double.PositiveInfinity, Math.Max(1, copies)).MaxBy(limit => limit.Utilization)!;

    public double Utilization => Tightest.Utilization;

    public bool IsBatched => Tightest.Rule == DesignRule.Rate && demands.Any(demand => demand.IsBatched);

    /// <summary>The shards that a store needs, or the copies that a service needs.</summary>
    public double Need
    {
        get
        {
            var copiesPerShard = box.Kind == BoxKind.Service ? 1 : (box.Copies ?? 1);
            return ListLimits(shards: 1, copiesPerShard)
                .Where(limit => limit.Rule != DesignRule.HotKey)
                .Max(limit => Math.Max(1, Math.Ceiling(limit.Utilization)));
        }
    }

    private Limit[] ListLimits(double shards, double copiesPerShard)
    {
        var machines = shards * copiesPerShard;

        // Every copy of a service takes writes, but only the leader of a store's shard does.
        var writers = box.Kind == BoxKind.Service ? machines : shards;
        return
        [
            CreateLimit(
                DesignRule.Rate,
                CreateTerm(LoadUnit.Write, writers, demand => demand.IsRead ? 0 : demand.Rate),
                CreateTerm(LoadUnit.Read, machines, demand => demand.IsRead ? demand.Rate : 0)),
            CreateLimit(
                DesignRule.HotKey,
                CreateTerm(LoadUnit.Key, machines: 1, demand => demand.IsRead ? 0 : demand.HotKeyRate),
                CreateTerm(LoadUnit.Read, copiesPerShard, demand => demand.IsRead ? demand.HotKeyRate : 0)),
            CreateLimit(DesignRule.Space, CreateTerm(LoadUnit.Bytes, shards, demand => demand.Bytes)),
            CreateLimit(
                DesignRule.Connections, CreateTerm(LoadUnit.Connections, machines, demand => demand.Connections)),
            CreateLimit(DesignRule.Bandwidth, CreateTerm(LoadUnit.Bandwidth, machines, demand => demand.BitRate)),
        ];
    }

    private static Limit CreateLimit(DesignRule rule, params LimitTerm[] terms) =>
        new(rule, Array.FindAll(terms, term => term is { Load: > 0, Capacity: > 0 }));

    private LimitTerm CreateTerm(LoadUnit unit, double machines, Func<Demand, double> getLoad) =>
        new(unit, demands.Sum(getLoad), machines, getCapacity(unit));
}

public sealed record Limit(DesignRule Rule, IReadOnlyList<LimitTerm> Terms)
{
    public double Utilization { get; } = Terms.Sum(term => term.Utilization);
}

public sealed record LimitTerm(LoadUnit Unit, double Load, double Machines, double Capacity)
{
    public double Utilization => Load / (Machines * Capacity);
}

public sealed record BoxResult(DesignBox Box, BoxLoad Best, BoxLoad Worst)
{
    private const int SpareCopies = 1;

    /// <summary>
    /// The machines that the box counts against the budget. A missing count is taken as the fewest that could carry the
    /// load, plus a spare copy.
    /// </summary>
    public double Machines
    {
        get
        {
            if (Box.Kind == BoxKind.Service)
            {
                return Box.Copies ?? (Best.Need + SpareCopies);
            }

            var shards = Box.Shards ?? Best.Need;
            if (Box.Kind == BoxKind.Queue)
            {
                // A queue's shards are partitions, and many of them share a broker.
                shards = Math.Min(shards, Worst.Need);
            }

            return shards * (Box.Copies ?? (1 + SpareCopies));
        }
    }
}
