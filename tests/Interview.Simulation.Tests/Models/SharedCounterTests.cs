using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Models;

/// <summary>
/// The counts up to four threads are those of a published model checker's examples "increment" and "increment lock";
/// the others come from a search written independently, over tuples.
/// </summary>
public sealed class SharedCounterTests
{
    [Theory]
    [InlineData(1, 3, 3, 3)]
    [InlineData(2, 13, 15, 8)]
    [InlineData(3, 84, 112, 22)]
    [InlineData(4, 755, 1_157, 63)]
    [InlineData(5, 8_638, 15_206, 184)]
    public void Without_a_lock_the_space_is_counted(int threads, int distinct, int generated, int orbits)
    {
        var all = Search(new UnlockedCounter(threads), Pruning.None);

        Assert.Equal((distinct, generated, true), (all.Distinct, all.Generated, all.Complete));
        Assert.Equal(orbits, Search(new UnlockedCounter(threads), Pruning.Symmetry).Distinct);
    }

    [Theory]
    [InlineData(1, 5, 5)]
    [InlineData(2, 17, 9)]
    [InlineData(3, 61, 13)]
    [InlineData(4, 257, 17)]
    [InlineData(5, 1_301, 21)]
    [InlineData(6, 7_825, 25)]
    public void With_a_lock_no_increment_is_ever_lost(int threads, int distinct, int orbits)
    {
        var all = Search(new LockedCounter(threads), Pruning.None);
        var symmetric = Search(new LockedCounter(threads), Pruning.Symmetry);

        Assert.Equal((distinct, orbits), (all.Distinct, symmetric.Distinct));
        Assert.Equal([Outcome.Holds, Outcome.Holds], [all.Verdicts[0].Outcome, symmetric.Verdicts[0].Outcome]);
    }

    [Theory]
    [InlineData(2, Pruning.None)]
    [InlineData(3, Pruning.None)]
    [InlineData(4, Pruning.None)]
    [InlineData(4, Pruning.SleepSets)]
    [InlineData(4, Pruning.Symmetry)]
    public void Without_a_lock_four_actions_lose_an_increment(int threads, Pruning pruning)
    {
        var lost = Search(new UnlockedCounter(threads), pruning).Verdicts[0];

        Assert.Equal(Outcome.Violated, lost.Outcome);
        Assert.Equal(
            [CounterStep.Read, CounterStep.Read, CounterStep.Write, CounterStep.Write],
            lost.Path!.Actions.Select(action => action.Step));
        Assert.Equal(1, lost.Path.Last.Counter);
    }

    /// <summary>2n steps, two of each thread in order: (2n)! / 2^n. Right: one thread after another, n!.</summary>
    [Theory]
    [InlineData(2, 6, 2)]
    [InlineData(3, 90, 6)]
    [InlineData(4, 2_520, 24)]
    public void Of_all_schedules_only_the_serial_ones_are_right(int threads, int schedules, int right)
    {
        var counted = Schedules(new UnlockedCounter(threads), new UnlockedCounter(threads).Initial, threads);

        Assert.Equal((schedules, right), counted);
    }

    [Fact]
    public void The_shortest_wrong_run_reads_as_a_story()
    {
        var counter = new UnlockedCounter(2);
        var model = new Model<CounterState, CounterAction>(counter, counter, counter.CountsEveryThread);

        var wrong = model.Search(counter.CountsEveryThread.Name, new(), CancellationToken.None);

        Assert.Equal(
            [
                "T1 local: 0 {seen = 0}",
                "T2 local: 0 {seen = 0}",
                "T1 local: 1 {counter = 1}",
                "T2 local: 1 {counter = 1}",
                "T2 violation: 1 2",
            ],
            model.Replay(wrong.Choices!.Value).Trace.Lines());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(9)]
    public void Other_numbers_of_threads_are_refused(int threads)
    {
        var error = Assert.Throws<ArgumentOutOfRangeException>(() => new LockedCounter(threads));

        Assert.Contains("from 1 to 8", error.Message, StringComparison.Ordinal);
        Assert.Equal((object)threads, error.ActualValue);
    }

    private static Exploration<CounterState, CounterAction> Search(SharedCounter counter, Pruning pruning) =>
        Explorer.Search(counter, [counter.CountsEveryThread], new() { Pruning = pruning }, CancellationToken.None);

    private static (int All, int Right) Schedules(SharedCounter counter, CounterState state, int threads)
    {
        var enabled = new List<CounterAction>();
        counter.Enabled(state, enabled);
        if (enabled.Count == 0)
        {
            return (1, state.Counter == threads ? 1 : 0);
        }

        var (all, right) = (0, 0);
        foreach (var action in enabled)
        {
            counter.TryApply(state, action, out var next);
            var after = Schedules(counter, next, threads);
            (all, right) = (all + after.All, right + after.Right);
        }

        return (all, right);
    }
}
