using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Models;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Kernel.Runs;

public sealed class ChooserTests
{
    private static readonly UnlockedCounter TwoThreads = new(2);

    [Fact]
    public void Equal_seeds_give_equal_runs_and_others_give_others()
    {
        ushort[] GetRun(ulong seed) => [.. RandomRun.Of(new TwoPhaseCommit(4), new SeededChooser(seed), 30).Choices];

        Assert.Equal(GetRun(1), GetRun(1));
        Assert.NotEqual(GetRun(1), GetRun(2));
    }

    [Fact]
    public void A_run_ends_where_nothing_can_happen_or_after_so_many_steps()
    {
        Assert.Equal(4, RandomRun.Of(TwoThreads, new SeededChooser(1), 100).Actions.Length);
        Assert.Equal(3, RandomRun.Of(TwoThreads, new SeededChooser(1), 3).Actions.Length);
        Assert.Throws<ArgumentOutOfRangeException>(() => RandomRun.Of(TwoThreads, new SeededChooser(1), -1));
    }

    /// <summary>
    /// Each runnable thread is equally likely to step, so both read first with probability 1/2. The six schedules
    /// aren't equally likely.
    /// </summary>
    [Fact]
    public void A_seeded_run_of_two_threads_loses_an_increment_every_second_time()
    {
        var lost = Enumerable.Range(0, 4_000).Count(seed => Loses(new SeededChooser((ulong)seed)));

        // Four standard errors of 4,000 coin flips are 126.
        Assert.InRange(lost, 2_000 - 126, 2_000 + 126);
    }

    [Fact]
    public void A_replayed_run_is_the_same_run()
    {
        var run = RandomRun.Of(new TwoPhaseCommit(3), new SeededChooser(5), 20);

        var again = RandomRun.Of(new TwoPhaseCommit(3), new ReplayChooser(run.Choices), 20);

        Assert.Equal(run.States, again.States);
    }

    [Fact]
    public void A_replay_that_does_not_fit_says_at_which_step()
    {
        var wrong = Assert.Throws<ArgumentOutOfRangeException>(
            () => RandomRun.Of(TwoThreads, new ReplayChooser([0, 3]), 4));
        var shortOne = Assert.Throws<InvalidOperationException>(
            () => RandomRun.Of(TwoThreads, new ReplayChooser([0, 0]), 4));

        Assert.Contains("Step 2: the choice must be one of 0, 1.", wrong.Message, StringComparison.Ordinal);
        Assert.Contains("only 2 steps", shortOne.Message, StringComparison.Ordinal);
    }

    private static bool Loses(IChooser chooser) => RandomRun.Of(TwoThreads, chooser, 4).Last.Counter == 1;
}
