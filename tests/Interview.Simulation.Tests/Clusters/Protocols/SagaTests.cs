using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Saga;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Clusters.Protocols;

public sealed class SagaTests
{
    private const long Second = 1_000_000;

    [Theory]
    [InlineData(0), InlineData(1), InlineData(2), InlineData(3)]
    public void Every_run_ends_with_all_done_or_all_compensated_also_when_the_orchestrator_crashes(int failing)
    {
        var found = Search(new SagaOptions(3) { FailingStep = failing, FailureChance = .5, MaxFailures = 2 });

        Assert.Equal(Outcome.Holds, found.Verdicts[0].Outcome);
    }

    [Fact]
    public void A_compensation_that_is_not_tried_again_breaks_the_promise()
    {
        var found = Search(new SagaOptions(2) { FailingStep = 2, FailureChance = .5, Retries = false });

        Assert.Equal(Outcome.Violated, found.Verdicts[0].Outcome);
        Assert.Equal(SagaStage.GaveUp, ((SagaOrchestrator)found.Verdicts[0].Path!.Last.Nodes[0]).Stage);
    }

    [Fact]
    public void A_reader_is_misled_by_the_shortest_run_unless_pending_states_are_marked()
    {
        var options = new SagaOptions(2) { FailingStep = 2, HasReader = true };
        var found = Search(options).Verdicts[1];

        // Six steps for the saga (do, done, do, refused, undo, compensate), interleaved with three for the reader.
        Assert.Equal(Outcome.Violated, found.Outcome);
        Assert.Equal(9, found.Path!.Actions.Length);
        Assert.Equal(Outcome.Holds, Search(options with { PendingStates = true }).Verdicts[1].Outcome);
    }

    [Fact]
    public void The_number_of_attempts_of_a_compensation_is_geometric()
    {
        var seed = 0UL;
        var mean = MeanEstimate.Of(1_000, () =>
        {
            var run = new TimedRun<SagaProcess, SagaMessage>(
                new SagaNode(new SagaOptions(2) { FailingStep = 2, FailureChance = .5 }), new TimedOptions(3), seed++);
            run.RunUntil(10 * Second);
            return 1 + ((SagaService)run.States[1]).Failures;
        });

        Assert.InRange(mean.Mean, 2 - (4 * mean.StandardError), 2 + (4 * mean.StandardError));
    }

    [Fact]
    public void Repeated_lost_and_late_commands_and_crashes_change_nothing()
    {
        for (var seed = 0UL; seed < 200; seed++)
        {
            var options = new SagaOptions(4)
            {
                FailingStep = (int)(seed % 5),
                FailureChance = .3,
                ResendMicroseconds = 100_000,
                PendingStates = true,
                HasReader = true,
                ReadMicroseconds = 200_000,
            };
            var run = new TimedRun<SagaProcess, SagaMessage>(
                new SagaNode(options),
                new TimedOptions(options.Processes)
                {
                    Latency = new ExponentialLatency(20_000),
                    DropProbability = .1,
                    DuplicateProbability = .1,
                    Faults = FaultScript.Random(seed, 5, 5 * Second, Second / 2, Second / 5),
                },
                seed);
            run.RunUntil(60 * Second);

            Assert.True(SagaPromises.IsClean(run.States.ToArray()), $"Seed {seed}");
            Assert.False(SagaPromises.IsMisled(run.States.ToArray()));
            Assert.Equal(seed % 5 == 0 ? 4 : 2 * ((int)(seed % 5) - 1), SagaPromises.Commits(run.States.ToArray()));
        }
    }

    private static Exploration<ClusterState<SagaProcess, SagaMessage>, ClusterAction> Search(SagaOptions options) =>
        Explorer.Search(
            new ClusterSystem<SagaProcess, SagaMessage>(
                new SagaNode(options),
                new ClusterOptions(options.Processes, Network.Unordered)
                {
                    Faults = new FaultBudget(Crash: options.HasReader ? 0 : 1),
                    Faulty = 1,
                }),
            SagaPromises.Properties,
            new ExploreOptions(),
            TestContext.Current.CancellationToken);
}
