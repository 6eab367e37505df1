using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.PrimaryBackup;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Tests.Fixtures;
using Interview.Simulation.Traces;
using Monitor = Interview.Simulation.Clusters.Protocols.PrimaryBackup.Monitor;

namespace Interview.Simulation.Tests.Clusters.Protocols;

public sealed class PrimaryBackupTests
{
    private const long Second = 1_000_000;

    private static readonly ReplicationOptions Safe =
        new(3) { Acknowledgement = Acknowledgement.SemiSynchronous, Writes = 2 };

    [Theory]
    [InlineData(Acknowledgement.SemiSynchronous, Promotion.MostAdvanced, true, 2, Outcome.Holds)]
    [InlineData(Acknowledgement.Synchronous, Promotion.LeastAdvanced, true, 1, Outcome.Holds)]
    [InlineData(Acknowledgement.Asynchronous, Promotion.MostAdvanced, true, 2, Outcome.Violated)]
    [InlineData(Acknowledgement.SemiSynchronous, Promotion.LeastAdvanced, true, 2, Outcome.Violated)]
    [InlineData(Acknowledgement.SemiSynchronous, Promotion.MostAdvanced, true, 1, Outcome.Violated)]
    [InlineData(Acknowledgement.SemiSynchronous, Promotion.MostAdvanced, false, 2, Outcome.Violated)]
    [Trait("Category", "Slow")]
    public void Acknowledged_writes_survive_where_the_monitor_hears_from_a_replica_that_acknowledged_and_fences_the_old(
        Acknowledgement acknowledgement, Promotion promotion, bool isFenced, int heard, Outcome outcome)
    {
        var found = Search(
            Safe with { Acknowledgement = acknowledgement, Promotion = promotion, IsFenced = isFenced, Heard = heard });

        Assert.Equal(outcome, found.Verdicts[0].Outcome);
        Assert.Equal(isFenced ? Outcome.Holds : Outcome.Violated, found.Verdicts[1].Outcome);
    }

    [Fact]
    public void A_replica_that_crashes_and_comes_back_takes_no_acknowledged_write_with_it()
    {
        var found = Search(Safe with { Writes = 1 }, crashes: 1);

        Assert.All(found.Verdicts, verdict => Assert.Equal(Outcome.Holds, verdict.Outcome));
    }

    [Fact]
    public void The_shortest_loss_is_an_acknowledgement_before_any_backup_has_the_write()
    {
        // The client writes, S1 acknowledges, the client hears it; M suspects, both backups answer, S2 is promoted.
        var options = Safe with { Acknowledgement = Acknowledgement.Asynchronous };
        var path = Search(options, [ReplicationSafety.Properties[0]]).Verdicts[0].Path!;

        Assert.Equal(3 + 1 + 2 + 2, path.Actions.Length);
    }

    /// <summary>100 writes a second and a lag of 0.8 s: rate x lag = 80.</summary>
    [Theory]
    [InlineData(Acknowledgement.Asynchronous, Promotion.MostAdvanced, 800, 80)]
    [InlineData(Acknowledgement.SemiSynchronous, Promotion.MostAdvanced, 1, 0)]
    [InlineData(Acknowledgement.SemiSynchronous, Promotion.LeastAdvanced, 1, 80)]
    [InlineData(Acknowledgement.Synchronous, Promotion.LeastAdvanced, 1, 0)]
    public void A_failover_loses_what_was_acknowledged_within_the_lag_of_the_promoted_replica(
        Acknowledgement acknowledgement, Promotion promotion, int firstLagMs, int lost)
    {
        var options = new ReplicationOptions(3)
        {
            Acknowledgement = acknowledgement,
            Promotion = promotion,
            Writes = 300,
            HeartbeatMicroseconds = 50_000,
        };
        var run = new TimedRun<ReplicationProcess, ReplicationMessage>(
            new PrimaryBackupNode(options),
            new TimedOptions(options.Processes)
            {
                Links = [new(0, 1, new ConstantLatency(firstLagMs * 1_000)), new(0, 2, new ConstantLatency(800_000))],
                Faults =
                [
                    ScheduledFault.Crash(2_505_000, 0),
                    ScheduledFault.Partition(2_505_000, Partitions.Isolate(options.Processes, 0)),
                ],
            },
            seed: 1);
        run.RunUntil(10 * Second);

        Assert.Equal(1, ((Monitor)run.States[3]).Epoch);
        Assert.Equal(lost, ReplicationSafety.Lost(run.States.ToArray()));
        Assert.Contains(300, ((Replica)run.States[((Monitor)run.States[3]).Primary]).Log);
    }

    [Fact]
    public void However_often_the_monitor_is_wrong_a_fenced_primary_loses_nothing_that_was_acknowledged()
    {
        var lostWithoutFence = 0;
        for (var seed = 0UL; seed < 100; seed++)
        {
            var options = Safe with { Writes = 200, HeartbeatMicroseconds = 50_000, MaxFailovers = 3 };

            Assert.Equal(0, ReplicationSafety.Lost(Troubled(options, seed).States.ToArray()));
            var unfenced = Troubled(options with { IsFenced = false }, seed);
            lostWithoutFence += ReplicationSafety.Lost(unfenced.States.ToArray());
        }

        Assert.True(lostWithoutFence > 0);
    }

    [Theory]
    [InlineData(1), InlineData(2)]
    public void A_traced_run_tells_who_is_promoted_with_what(int writes)
    {
        var options = Safe with { Writes = writes, HeartbeatMicroseconds = 50_000 };
        var run = new TimedRun<ReplicationProcess, ReplicationMessage>(
            new PrimaryBackupNode(options),
            new TimedOptions(options.Processes) { Faults = [ScheduledFault.Crash(500_000, 0)] },
            seed: 1,
            TimedRecordings.Trace);
        run.RunUntil(Second);
        var trace = run.Trace()!;
        var notes = trace.Events.Where(other => other.Kind == TraceEventKind.Local).Select(trace.Line);

        Assert.Equal(["M local: S1 1", $"S2 local: {writes}"], notes.TakeLast(2));
    }

    private static TimedRun<ReplicationProcess, ReplicationMessage> Troubled(ReplicationOptions options, ulong seed)
    {
        var run = new TimedRun<ReplicationProcess, ReplicationMessage>(
            new PrimaryBackupNode(options),
            new TimedOptions(options.Processes)
            {
                Latency = new ExponentialLatency(10_000),
                DropProbability = .02,
                DuplicateProbability = .05,
                Faults = FaultScript.Random(seed, 3, 2 * Second, Second / 2, Second / 4),
            },
            seed);
        run.RunUntil(5 * Second);
        return run;
    }

    private static Exploration<ClusterState<ReplicationProcess, ReplicationMessage>, ClusterAction> Search(
        ReplicationOptions options, int crashes = 0) => Search(options, [.. ReplicationSafety.Properties], crashes);

    private static Exploration<ClusterState<ReplicationProcess, ReplicationMessage>, ClusterAction> Search(
        ReplicationOptions options,
        Property<ClusterState<ReplicationProcess, ReplicationMessage>>[] properties,
        int crashes = 0) => Explorer.Search(
            new ClusterSystem<ReplicationProcess, ReplicationMessage>(
                new PrimaryBackupNode(options),
                new ClusterOptions(options.Processes, Network.Unordered)
                {
                    Faults = new FaultBudget(Crash: crashes),
                    Faulty = options.Replicas,
                }),
            [.. properties],
            new ExploreOptions { StopWhenDecided = true },
            TestContext.Current.CancellationToken);
}
