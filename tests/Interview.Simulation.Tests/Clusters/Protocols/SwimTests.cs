using System.Collections.Immutable;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Swim;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Tests.Clusters.Protocols;

public sealed class SwimTests
{
    private const long Second = 1_000_000;

    [Fact]
    public void A_member_that_crashes_is_called_dead_by_all_and_nobody_else_is()
    {
        // A member is suspected within 4 + 1 probe periods and declared dead 3 s later. All know within 4 more.
        for (var seed = 0UL; seed < 30; seed++)
        {
            var run = Run(new SwimOptions(5), seed, [ScheduledFault.Crash(10 * Second, 4)]);
            run.RunUntil((10 + 5 + 3 + 4) * Second);

            Assert.All(run.States[..4].ToArray(), member => Assert.Equal(SwimStatus.Dead, member.Views[4].Status));
            Assert.All(run.States[..4].ToArray(), member => Assert.DoesNotContain(member.Views.Take(4), IsNotAlive));
        }
    }

    [Theory]
    [InlineData(0, true), InlineData(1, false)]
    public void A_member_that_one_other_cannot_reach_is_suspected_unless_a_proxy_reaches_it(
        int proxies, bool isSuspected)
    {
        var cuts = Cuts.Where(4, (from, to) => from + to == 1);
        var run = Run(new SwimOptions(4) { Proxies = proxies }, 1, [ScheduledFault.Partition(0, cuts)]);
        var seen = false;
        while (run.Now < 30 * Second && run.Step())
        {
            seen |= run.States.ToArray().Any(member => member.Views.Any(IsNotAlive));
        }

        Assert.Equal(isSuspected, seen);
    }

    [Theory]
    [InlineData(6 * Second, true), InlineData(0, false)]
    public void A_member_that_pauses_refutes_its_suspicion_if_it_is_given_the_time(long suspicion, bool survives)
    {
        for (var seed = 0UL; seed < 10; seed++)
        {
            // The 3 s pause outlasts a probe cycle over three targets, so it's always detected.
            var run = Run(
                new SwimOptions(4) { SuspicionMicroseconds = suspicion },
                seed,
                [ScheduledFault.Pause(10 * Second, 2), ScheduledFault.Resume(13 * Second, 2)]);
            run.RunUntil(60 * Second);

            Assert.Equal(survives, run.States[0].Views[2] is { Status: SwimStatus.Alive, Incarnation: > 0 });
            Assert.Equal(!survives, run.States[0].Views[2].Status == SwimStatus.Dead);
        }
    }

    [Theory]
    [InlineData(SwimStatus.Alive, 1, SwimStatus.Suspected, 0, true)]
    [InlineData(SwimStatus.Alive, 1, SwimStatus.Suspected, 1, false)]
    [InlineData(SwimStatus.Suspected, 1, SwimStatus.Alive, 1, true)]
    [InlineData(SwimStatus.Suspected, 1, SwimStatus.Suspected, 1, false)]
    [InlineData(SwimStatus.Suspected, 0, SwimStatus.Alive, 1, false)]
    [InlineData(SwimStatus.Dead, 0, SwimStatus.Alive, 9, true)]
    [InlineData(SwimStatus.Alive, 9, SwimStatus.Dead, 0, false)]
    public void Beliefs_override_each_other_as_the_paper_says(
        SwimStatus news, int incarnation, SwimStatus old, int oldIncarnation, bool overrides) =>
        Assert.Equal(overrides, new SwimView(news, incarnation).Overrides(new(old, oldIncarnation)));

    [Fact]
    public void In_every_run_of_two_periods_of_two_members_only_a_member_itself_begins_an_incarnation()
    {
        var found = Explorer.Search(
            new ClusterSystem<SwimMember, SwimMessage>(
                new SwimNode(new SwimOptions(2)), new ClusterOptions(2, Network.Unordered))
            {
                Within = state => state.Nodes.All(node => node.Period <= 2),
            },
            [SwimNode.KnowsOnlyWhatIs, new("somebody refutes", PropertyKind.Reachable, state =>
                state.Nodes[0].Views[0].Incarnation > 0)],
            new ExploreOptions(),
            TestContext.Current.CancellationToken);

        Assert.Equal(Outcome.Holds, found.Verdicts[0].Outcome);
        Assert.Equal(Outcome.Witness, found.Verdicts[1].Outcome);
    }

    private static TimedRun<SwimMember, SwimMessage> Run(
        SwimOptions options, ulong seed, ImmutableArray<ScheduledFault> faults) => new(
            new SwimNode(options),
            new TimedOptions(options.Members) { Latency = new UniformLatency(1_000, 20_000), Faults = faults },
            seed);

    private static bool IsNotAlive(SwimView view) => view.Status != SwimStatus.Alive;
}
