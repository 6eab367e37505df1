using Interview.Simulation.Scenarios.Quorum;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.Quorum;

public sealed class QuorumRunTests
{
    [Fact]
    public void A_sloppy_write_is_missed_by_a_read_after_the_return()
    {
        var run = QuorumScenarioTests.Run("n=3&w=2&r=2&down=2&sloppy=on", 1);

        Assert.Equal(["writer", "S1", "S2", "S3", "H1", "reader"], run.Trace.Lanes.Select(lane => lane.Id));
        Assert.Equal(
            [
                "S2 crash",
                "S3 crash",
                "writer send: new S1",
                "S1 receive from writer: new",
                "S1 send",
                "writer receive from S1",
                "writer send: new H1",
                "H1 receive from writer: new",
                "H1 send",
                "writer receive from H1",
                "writer local: W 2",
                "S2 local: new",
                "S3 local: new",
                "reader send: S2",
                "S2 receive from reader",
                "S2 send: old",
                "reader receive from S2: old",
                "reader send: S3",
                "S3 receive from reader",
                "S3 send: old",
                "reader receive from S3: old",
                "reader violation: old",
            ],
            run.Lines());
    }

    [Theory]
    [InlineData("n=3&w=2&r=2", "reader local: new")]
    [InlineData("n=3&w=2&r=2&down=2", "writer local: 2 1")]
    [InlineData("n=3&w=1&r=3&down=1", "reader local: 3 2")]
    public void A_run_that_breaks_nothing_ends_with_what_happened(string query, string end) =>
        Assert.Equal(end, QuorumScenarioTests.Run(query, 1).Lines()[^1]);

    [Fact]
    public void A_run_ends_with_a_violation_exactly_when_the_promise_does_not_hold()
    {
        foreach (var run in QuorumScenarioTests.EveryRun)
        {
            var broken = run.Trace.Events.Count(happened => happened.Kind == TraceEventKind.Violation);

            Assert.Equal(run.Verdicts.Single().Holds ? 0 : 1, broken);
        }
    }

    [Fact]
    public void Causes_come_before_effects_and_are_within_their_stamps()
    {
        foreach (var trace in QuorumScenarioTests.EveryRun.Select(run => run.Trace))
        {
            var own = new int[trace.Lanes.Length];
            for (var i = 0; i < trace.Events.Length; i++)
            {
                var happened = trace.Events[i];
                Assert.Equal(++own[happened.Lane], happened.Stamp[happened.Lane]);
                Assert.Equal(happened.Kind == TraceEventKind.Receive, happened.Cause is not null);
                if (happened.Cause is { } cause)
                {
                    Assert.InRange(cause, 0, i - 1);
                    var sending = trace.Events[cause];
                    Assert.Equal(TraceEventKind.Send, sending.Kind);
                    Assert.NotEqual(happened.Lane, sending.Lane);
                    Assert.All(sending.Stamp.Zip(happened.Stamp), pair => Assert.True(pair.First <= pair.Second));
                }
            }

            var sent =
                trace.Events.Index().Where(item => item.Item.Kind == TraceEventKind.Send).Select(item => item.Index);
            Assert.Equal(sent, trace.Events.Select(happened => happened.Cause).OfType<int>());
        }
    }

    [Fact]
    public void The_placement_shows_what_the_run_does()
    {
        foreach (var query in QuorumScenarioTests.EverySetting())
        {
            var placement = QuorumModel.Place(QuorumScenarioTests.Read(query), 3);
            var (n, w, r) = (placement.System.Replicas, placement.System.WriteQuorum, placement.System.ReadQuorum);
            var reads = placement.Outcome is QuorumOutcome.Sees or QuorumOutcome.Misses;
            var asked = placement.Replicas.Where(replica => replica.IsAsked).ToArray();

            Assert.Equal(n, placement.Replicas.Length);
            Assert.Equal(placement.WriteWorks ? w : 0, placement.Holders + placement.StandIns);
            Assert.Equal(reads ? r : 0, asked.Length);
            Assert.DoesNotContain(placement.Replicas, replica => replica.IsDown && replica.HoldsWrite);
            Assert.True(placement.HaveReturned || asked.All(replica => !replica.IsDown));
            Assert.Equal(placement.Outcome == QuorumOutcome.Sees, asked.Any(replica => replica.HoldsWrite));
        }
    }

    [Fact]
    public void Equal_settings_and_seed_give_an_equal_run()
    {
        foreach (var run in QuorumScenarioTests.EveryRun)
        {
            var again = QuorumScenarioTests.Run(run.Id.Parameters, run.Id.Seed);

            Assert.Equal(run.Trace.Digest, again.Trace.Digest);
            Assert.Equal(run.Facts.Select(fact => fact.Value), again.Facts.Select(fact => fact.Value));
            Assert.Equal(run.Find("miss")!.Sampled, again.Find("miss")!.Sampled);
        }
    }

    [Fact]
    public void The_seed_chooses_among_the_read_sets_that_miss()
    {
        var asked = Enumerable.Range(0, 50)
            .Select(seed => QuorumModel.Place(QuorumScenarioTests.Read("n=5&w=2&r=2"), (ulong)seed).Replicas)
            .Select(replicas => replicas.Where(replica => replica.IsAsked).Select(replica => replica.Name))
            .Select(names => string.Join(' ', names));

        Assert.Equal(["S3 S4", "S3 S5", "S4 S5"], asked.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));
    }
}
