using System.Collections.Immutable;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Tests.Fixtures;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Clusters.Timed;

public sealed class TimedRunTests
{
    private const long Second = 1_000_000;

    [Fact]
    public void Every_run_with_time_is_a_run_without_time()
    {
        for (var seed = 0UL; seed < 60; seed++)
        {
            var run = new TimedRun<Rumour, int>(
                new RumourNode(4), Troubled(seed), seed, TimedRecordings.Choices);
            run.RunUntil(Second / 2);
            var system = run.Untimed();
            var state = system.Initial;
            foreach (var choice in run.Choices!.Value)
            {
                Assert.True(system.TryApply(state, choice, out state), $"Seed {seed}: {choice} is no step.");
            }

            Assert.Equal(run.ToClusterState(), state);
            Assert.True(run.Choices.Value.Length > 300);
        }
    }

    [Fact]
    public void Equal_seeds_give_equal_traces_and_other_seeds_others()
    {
        Assert.Equal(Digest(seed: 1), Digest(seed: 1));
        Assert.NotEqual(Digest(seed: 1), Digest(seed: 2));
    }

    [Fact]
    public void What_is_written_down_does_not_change_the_run()
    {
        var (plain, told) = (Start(3, TimedRecordings.None), Start(3, TimedRecordings.Trace | TimedRecordings.Choices));
        plain.RunUntil(Second);
        told.RunUntil(Second);

        Assert.Equal(plain.States.ToArray(), told.States.ToArray());
        Assert.Equal(plain.Events, told.Events);
        Assert.Equal(plain.Operations, told.Operations);
    }

    [Fact]
    public void A_copy_goes_on_as_the_run_does()
    {
        var run = Start(5, TimedRecordings.Trace);
        run.RunUntil(Second / 3);
        var copy = run.Copy();
        run.RunUntil(Second);
        copy.RunUntil(Second);

        Assert.Equal(run.Trace()!.Digest, copy.Trace()!.Digest);
    }

    [Fact]
    public void A_fork_has_the_same_past_and_the_faults_it_is_given()
    {
        var run = Start(5, TimedRecordings.Trace);
        run.RunUntil(Second / 3);
        var past = run.Trace()!.Events;
        var up = Enumerable.Range(0, 4).First(i => !run.IsDown(i));
        var fork = run.Fork(99, [ScheduledFault.Crash(0, up), ScheduledFault.Crash(Second / 2, up)]);
        fork.RunUntil(Second);

        Assert.Equal(
            past.Select(other => other.Text), fork.Trace()!.Events.Take(past.Length).Select(other => other.Text));
        Assert.Equal(
            [up],
            fork.Trace()!.Events.Skip(past.Length)
                .Where(other => other.Kind == TraceEventKind.Crash).Select(other => other.Lane));
    }

    [Fact]
    public void A_message_takes_as_long_as_its_link_says()
    {
        var run = new TimedRun<int, Ball>(
            new PingPongNode(),
            new TimedOptions(2) { Latency = new ConstantLatency(100), Links = [new(1, 0, new ConstantLatency(300))] },
            seed: 1);

        run.RunUntil(899);
        Assert.Equal([2, 2], run.States.ToArray());
        run.RunUntil(1_200);
        Assert.Equal([3, 3], run.States.ToArray());
    }

    [Fact]
    public void On_an_ordered_network_nothing_overtakes()
    {
        var latency = new ExponentialLatency(5_000);
        var overtaken = Arrivals(Network.Unordered, latency);
        var ordered = Arrivals(Network.Ordered, latency);

        Assert.NotEqual(overtaken.Order(), overtaken);
        Assert.Equal(ordered.Order(), ordered);
    }

    [Fact]
    public void What_reaches_a_paused_process_waits_and_what_reaches_a_crashed_one_is_lost()
    {
        int CountAfter(params ImmutableArray<ScheduledFault> faults)
        {
            var run = new TimedRun<int, Ball>(new PingPongNode(), new TimedOptions(2) { Faults = faults }, seed: 1);
            run.RunUntil(Second);
            return run.States[0];
        }

        Assert.Equal(500, CountAfter());
        Assert.Equal(450, CountAfter(ScheduledFault.Pause(100_000, 1), ScheduledFault.Resume(200_000, 1)));
        Assert.Equal(50, CountAfter(ScheduledFault.Crash(100_001, 1), ScheduledFault.Restart(200_000, 1)));
        Assert.Equal(50, CountAfter(
            ScheduledFault.Partition(100_001, PartitionPatterns.Halves(2)), ScheduledFault.Heal(200_000)));
        Assert.Equal(50, CountAfter(
            ScheduledFault.Partition(100_001, PartitionPatterns.OneWay(2, 1, 0)), ScheduledFault.Heal(200_000)));
    }

    [Fact]
    public void Messages_that_are_lost_with_confidence_never_arrive()
    {
        var run = new TimedRun<int, Ball>(new PingPongNode(), new TimedOptions(2) { DropProbability = 1 }, seed: 1);
        run.RunUntil(Second);

        Assert.Equal([0, 0], run.States.ToArray());
        Assert.False(run.Step());
    }

    internal static TimedOptions Troubled(ulong seed) => new(4)
    {
        Network = seed % 2 == 0 ? Network.Ordered : Network.Unordered,
        Latency = new MixedLatency([new(.8, new UniformLatency(200, 2_000)), new(.2, new ParetoLatency(500, 1.2))]),
        DropProbability = .1,
        DuplicateProbability = .1,
        Faults = FaultScript.InOrder(
        [
            .. FaultScript.Random(seed, 4, Second / 2, meanBetweenMicroseconds: 60_000, meanLengthMicroseconds: 30_000),
            ScheduledFault.Pause(40_000, 2), ScheduledFault.Resume(70_000, 2),
            ScheduledFault.Pause(80_000, 1), ScheduledFault.Crash(90_000, 1), ScheduledFault.Restart(95_000, 1),
            ScheduledFault.ClockJump(100_000, 3, 5_000),
            .. FaultScript.Flapping(PartitionPatterns.Bridge(4), 200_000, 260_000, 20_000),
        ]),
    };

    private static ulong Digest(ulong seed)
    {
        var run = Start(seed, TimedRecordings.Trace);
        run.RunUntil(Second / 2);
        return run.Trace()!.Digest;
    }

    private static TimedRun<Rumour, int> Start(ulong seed, TimedRecordings kept) =>
        new(new RumourNode(4), Troubled(seed), seed, kept);

    /// <summary>Returns the order in which process 1 receives the numbers that process 0 sent in sequence.</summary>
    private static List<int> Arrivals(Network network, Latency latency)
    {
        var node = new RowNode();
        var run = new TimedRun<int, int>(node, new TimedOptions(2) { Network = network, Latency = latency }, seed: 3);
        run.RunUntil(Second);
        return node.Arrived;
    }
}
