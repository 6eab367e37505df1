using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Kernel;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Clusters.Timed;

/// <summary>Generates timed clusters with random networks, latencies, clocks, and faults.</summary>
internal static class RandomClusters
{
    public static TimedOptions Options(ulong seed, int processes)
    {
        var random = new Xoshiro256(seed);
        return new TimedOptions(processes)
        {
            Network = random.Below(2) == 0 ? Network.Ordered : Network.Unordered,
            Latency = DrawLatency(random),
            Links = [new LinkLatency(random.Below(processes), random.Below(processes), DrawLatency(random))],
            DropProbability = random.Below(3) * .1,
            DuplicateProbability = random.Below(3) * .1,
            Clocks = random.Below(2) == 0 ? [] : [.. Enumerable.Range(0, processes).Select(_ => DrawClock(random))],
            Faults = FaultScript.InOrder(Enumerable.Range(0, random.Below(30)).Select(_ => Draw(processes, random))),
        };
    }

    private static Latency DrawLatency(Xoshiro256 random) => random.Below(5) switch
    {
        0 => new ConstantLatency(100 + random.Below(2_000)),
        1 => new UniformLatency(100, 100 + random.Below(3_000)),
        2 => new ExponentialLatency(1_000),
        3 => new ParetoLatency(300, 1.1),
        _ => MixedLatency.LinkedInSolidState,
    };

    private static LocalClock DrawClock(Xoshiro256 random) =>
        new(random.Below(2_000) - 1_000, (random.Below(5) - 2) * 500_000);

    private static ScheduledFault Draw(int processes, Xoshiro256 random)
    {
        var (at, process) = (random.Below(60_000), random.Below(processes));
        return random.Below(8) switch
        {
            0 => ScheduledFault.Crash(at, process),
            1 or 2 => ScheduledFault.Restart(at, process),
            3 => ScheduledFault.Pause(at, process),
            4 => ScheduledFault.Resume(at, process),
            5 => ScheduledFault.ClockJump(at, process, random.Below(9_000) - 4_000),
            6 => ScheduledFault.Partition(at, Cuts.Where(processes, (_, _) => random.Below(3) == 0)),
            _ => ScheduledFault.Heal(at),
        };
    }
}
