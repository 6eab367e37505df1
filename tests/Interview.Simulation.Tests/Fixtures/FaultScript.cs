using System.Collections.Immutable;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Creates random or periodic fault schedules.</summary>
public static class FaultScript
{
    /// <summary>Creates a schedule of random crashes and partitions, all of which recover by the end time.</summary>
    /// <param name="seed">The random seed. The same seed gives the same schedule.</param>
    /// <param name="servers">The number of affected processes, starting at index 0; from 2 to 64.</param>
    /// <param name="untilMicroseconds">The time by which all faults have ended.</param>
    /// <param name="meanBetweenMicroseconds">The mean time between faults of the same kind; at least 1.</param>
    /// <param name="meanLengthMicroseconds">How long a fault lasts on average; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is out of range.</exception>
    public static ImmutableArray<ScheduledFault> Random(
        ulong seed, int servers, long untilMicroseconds, long meanBetweenMicroseconds, long meanLengthMicroseconds)
    {
        Cluster.CheckRange(servers, 2, 64, nameof(servers));
        ArgumentOutOfRangeException.ThrowIfLessThan(meanBetweenMicroseconds, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(meanLengthMicroseconds, 1);
        var random = new Xoshiro256(seed);
        var faults = new List<ScheduledFault>();
        foreach (var (from, to) in Spans(random, untilMicroseconds, meanBetweenMicroseconds, meanLengthMicroseconds))
        {
            var process = random.Below(servers);
            faults.Add(ScheduledFault.Crash(from, process));
            faults.Add(ScheduledFault.Restart(to, process));
        }

        foreach (var (from, to) in Spans(random, untilMicroseconds, meanBetweenMicroseconds, meanLengthMicroseconds))
        {
            faults.Add(ScheduledFault.Partition(from, DrawPartition(servers, random)));
            faults.Add(ScheduledFault.Heal(to));
        }

        return InOrder(faults);
    }

    /// <summary>Creates a schedule that repeatedly cuts and heals the same links.</summary>
    /// <param name="cuts">The links.</param>
    /// <param name="fromMicroseconds">The time of the first cut.</param>
    /// <param name="untilMicroseconds">The time by which all faults have ended.</param>
    /// <param name="periodMicroseconds">The time between cuts; at least 2. Each cut lasts half a period.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is out of range.</exception>
    public static ImmutableArray<ScheduledFault> Flapping(
        Cuts cuts, long fromMicroseconds, long untilMicroseconds, long periodMicroseconds)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(periodMicroseconds, 2);
        var faults = new List<ScheduledFault>();
        for (var at = fromMicroseconds; at < untilMicroseconds; at += periodMicroseconds)
        {
            faults.Add(ScheduledFault.Partition(at, cuts));
            faults.Add(ScheduledFault.Heal(Math.Min(at + (periodMicroseconds / 2), untilMicroseconds)));
        }

        return [.. faults];
    }

    /// <summary>Sorts faults chronologically, for example to merge several schedules.</summary>
    /// <param name="faults">The faults; at equal times they keep their order.</param>
    public static ImmutableArray<ScheduledFault> InOrder(IEnumerable<ScheduledFault> faults) =>
        [.. faults.OrderBy(fault => fault.AtMicroseconds)];

    /// <summary>Samples non-overlapping time intervals.</summary>
    private static List<(long From, long To)> Spans(Xoshiro256 random, long until, long meanBetween, long meanLength)
    {
        var spans = new List<(long From, long To)>();
        var between = new ExponentialLatency(meanBetween);
        var length = new ExponentialLatency(meanLength);
        var from = between.Draw(random);
        while (from < until)
        {
            var to = Math.Min(from + length.Draw(random), until);
            spans.Add((from, to));
            from = to + between.Draw(random) + 1;
        }

        return spans;
    }

    private static Cuts DrawPartition(int servers, Xoshiro256 random)
    {
        var order = Enumerable.Range(0, servers).ToArray();
        random.Shuffle<int>(order);
        var first = order[0];
        var second = order[1];
        return random.Below(4) switch
        {
            0 => Partitions.Isolate(servers, first),
            1 => Partitions.Split(servers, order[..(servers / 2)]),
            2 => PartitionPatterns.OneWay(servers, first, second),
            _ => PartitionPatterns.MajoritiesRing(servers),
        };
    }
}
