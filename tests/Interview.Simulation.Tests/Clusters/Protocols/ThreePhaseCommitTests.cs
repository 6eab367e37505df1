using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;
using Interview.Simulation.Clusters.Timed;

namespace Interview.Simulation.Tests.Clusters.Protocols;

public sealed class ThreePhaseCommitTests
{
    private const long Second = 1_000_000;

    [Fact]
    public void Whenever_the_coordinator_crashes_the_participants_decide_alike_without_it()
    {
        var commits = 0;
        for (var at = 0L; at < 150_000; at += 500)
        {
            var run = Run(ScheduledFault.Crash(at, 0));
            run.RunUntil(5 * Second);
            var ended = run.States[1..].ToArray();

            Assert.True(ThreePhaseNode.AllAgree(run.States), $"Crash at {at} microseconds");
            Assert.All(ended, process => Assert.True(process.Phase >= ThreePhase.Committed));
            commits += ended[0].Phase == ThreePhase.Committed ? 1 : 0;
        }

        Assert.InRange(commits, 100, 250);
    }

    [Fact]
    public void In_a_partition_the_side_that_knows_of_all_votes_commits_and_the_other_aborts()
    {
        var run = Run();
        while (run.States[1].Phase != ThreePhase.PreCommitted)
        {
            Assert.True(run.Step());
        }

        var parted = run.Fork(1, [ScheduledFault.Partition(run.Now, Partitions.Split(4, 0, 1))]);
        parted.RunUntil(5 * Second);

        Assert.False(ThreePhaseNode.AllAgree(parted.States));
        Assert.Equal(
            [ThreePhase.Committed, ThreePhase.Aborted, ThreePhase.Aborted],
            parted.States[1..].ToArray().Select(process => process.Phase));
    }

    private static TimedRun<ThreePhaseProcess, ThreePhaseMessage> Run(params ScheduledFault[] faults) =>
        new(new ThreePhaseNode(3), new TimedOptions(4) { Faults = [.. faults] }, seed: 1);
}
