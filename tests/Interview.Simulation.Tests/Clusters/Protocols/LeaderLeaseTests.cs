using System.Collections.Immutable;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.LeaderLease;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Clusters.Protocols;

public sealed class LeaderLeaseTests
{
    private const long Second = 1_000_000;

    private static readonly LeaseOptions Options = new(3, 2) { DriftPartsPerMillion = 100_000 };

    [Fact]
    public void With_clocks_as_exact_as_assumed_at_most_one_leads_and_somebody_does_most_of_the_time()
    {
        var led = 0;
        for (var seed = 0UL; seed < 50; seed++)
        {
            // The holders' clocks are slow and the grantors' fast, both as much as is allowed.
            var (most, some) = Leaders(Options, Clocks(holder: -100_000), seed);

            Assert.True(most <= 1, $"Seed {seed}");
            led += some;
        }

        Assert.InRange(led, 50 * 40, 50 * 100);
    }

    [Fact]
    public void A_holder_whose_clock_is_slower_than_assumed_leads_beside_another() =>
        Assert.Contains(Enumerable.Range(0, 20), seed =>
            Leaders(Options, Clocks(holder: -500_000), (ulong)seed).Most == 2);

    [Fact]
    public void A_grantor_that_forgets_its_promise_in_a_crash_lets_two_lead() =>
        Assert.Contains(Enumerable.Range(0, 50), seed =>
            Leaders(Options with { WaitsAfterCrash = false }, Clocks(holder: 0), (ulong)seed).Most == 2);

    [Fact]
    public void A_restarted_holder_ignores_grants_for_a_request_from_before_its_crash()
    {
        const int Holder = 1;
        var node = new LeaseNode(new LeaseOptions(1, 1));
        var effects = new Effects<LeaseMessage>();
        var lateGrant = new Input<LeaseMessage> { Kind = InputKind.Deliver, Message = new(IsGrant: true, Round: 1) };
        var restarted = node.Restart(Holder, new LeaseHolder(Round: 1, Grants: 0, IsHolding: false), effects);

        var state = node.On(Holder, restarted, lateGrant, effects);

        Assert.Equal(0, LeaseNode.Holding([state]));
    }

    [Theory]
    [InlineData(1_000, 1_000_000, 998_001)]
    [InlineData(100_000, 1_100_000, 900_000)]
    [InlineData(0, 5_000, 5_000)]
    public void A_holder_counts_on_the_length_times_1_minus_drift_over_1_plus_drift(
        int drift, long length, long usable) =>
        Assert.Equal(
            usable,
            new LeaseOptions(1, 1) { DriftPartsPerMillion = drift, LengthMicroseconds = length }.UsableMicroseconds);

    [Fact]
    public void Without_time_two_can_lead_since_nothing_says_which_clock_is_first()
    {
        var found = Explorer.Search(
            new ClusterSystem<LeaseProcess, LeaseMessage>(
                new LeaseNode(new LeaseOptions(1, 2)), new ClusterOptions(3, Network.Unordered))
            {
                Within = state => state.Nodes.All(node => node is not LeaseHolder { Round: > 1 }),
            },
            [LeaseNode.IsExclusive],
            new ExploreOptions(),
            TestContext.Current.CancellationToken);

        // Request, grant, and acquire (3 steps); the grant expires (1); the other holder does the same (3).
        Assert.Equal(Outcome.Violated, found.Verdicts[0].Outcome);
        Assert.Equal(3 + 1 + 3, found.Verdicts[0].Path!.Actions.Length);
    }

    /// <summary>
    /// Returns the maximum number of simultaneous leaders in 10 s, and the number of 100 ms ticks with a leader.
    /// </summary>
    private static (int Most, int Some) Leaders(LeaseOptions options, ImmutableArray<LocalClock> clocks, ulong seed)
    {
        var run = new TimedRun<LeaseProcess, LeaseMessage>(
            new LeaseNode(options),
            new TimedOptions(options.Processes)
            {
                Latency = new ExponentialLatency(10_000),
                DropProbability = .05,
                DuplicateProbability = .05,
                Clocks = clocks,
                Faults = FaultScript.Random(seed, 3, 10 * Second, Second, Second / 2),
            },
            seed);
        var (most, some) = (0, 0);
        for (var tenth = 1; tenth <= 100; tenth++)
        {
            while (run.Now < tenth * Second / 10 && run.Step())
            {
                most = Math.Max(most, LeaseNode.Holding(run.States.ToArray()));
            }

            some += LeaseNode.Holding(run.States.ToArray()) > 0 ? 1 : 0;
        }

        return (most, some);
    }

    private static ImmutableArray<LocalClock> Clocks(int holder) =>
    [
        new(0, 100_000), new(0, 100_000), new(0, 100_000), new(0, holder), new(0, holder),
    ];
}
