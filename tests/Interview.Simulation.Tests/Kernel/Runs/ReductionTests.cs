using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Models;
using Interview.Simulation.Tests.Fixtures;
using Interview.Simulation.Tests.Kernel.Search;

namespace Interview.Simulation.Tests.Kernel.Runs;

public sealed class ReductionTests
{
    [Fact]
    public void Every_run_that_loses_an_increment_comes_down_to_four_actions()
    {
        var system = new UnlockedCounter(5);
        for (var seed = 0UL; seed < 20; seed++)
        {
            var run = RandomRun.Of(system, new SeededChooser(seed), 10);

            var reduced = Reduction.Of(system, run.Actions, system.CountsEveryThread, new(), CancellationToken.None);

            Assert.Equal((4, true), (reduced.Path.Actions.Length, reduced.IsShortest));
            Assert.False(system.CountsEveryThread.Holds(reduced.Path.Last));
            PathCheck.IsRun(system, reduced.Path);
        }
    }

    [Fact]
    public void A_long_run_that_commits_keeps_only_what_it_needs()
    {
        // The run has duplicate votes and decisions. Only 3n + 1 = 7 of its 16 actions are needed.
        var system = new TwoPhaseCommit(2);
        TwoPhaseAction[] run =
        [
            new(TwoPhaseActionKind.Prepare, 1),
            .. Enumerable.Repeat(new TwoPhaseAction(TwoPhaseActionKind.ReceivePrepared, 1), 4),
            new(TwoPhaseActionKind.Prepare, 0),
            .. Enumerable.Repeat(new TwoPhaseAction(TwoPhaseActionKind.ReceivePrepared, 0), 3),
            new(TwoPhaseActionKind.DecideCommit, 0),
            .. Enumerable.Repeat(new TwoPhaseAction(TwoPhaseActionKind.ReceiveCommit, 0), 4),
            new(TwoPhaseActionKind.ReceiveCommit, 1),
            new(TwoPhaseActionKind.ReceiveCommit, 0),
        ];

        var reduced = Reduction.Of(system, run, system.AllCommit, new(), CancellationToken.None);

        Assert.Equal((7, true), (reduced.Path.Actions.Length, reduced.IsShortest));
    }

    [Fact]
    public void A_shorter_run_of_another_sort_is_found_by_the_search()
    {
        // No step can be removed from the path 0 1 2 3, but 0 3 is shorter.
        var system = new TableSystem([1, 3, 5, 2, 5, 5, 3, 5, 5, 5, 5, 5]);
        var arrives = new Property<int>("3 is reached", PropertyKind.Reachable, state => state == 3);

        var reduced = Reduction.Of(system, [0, 0, 0], arrives, new(), CancellationToken.None);

        Assert.Equal([1], reduced.Path.Actions);
        Assert.True(reduced.IsShortest);
    }

    [Fact]
    public void Without_a_budget_for_the_search_nothing_is_certified()
    {
        var system = new UnlockedCounter(3);
        var run = RandomRun.Of(system, new SeededChooser(3), 6);

        var reduced = Reduction.Of(
            system, run.Actions, system.CountsEveryThread, new() { MaxStates = 5 }, CancellationToken.None);

        Assert.Equal((4, false, 5), (reduced.Path.Actions.Length, reduced.IsShortest, reduced.States));
    }

    [Fact]
    public void A_run_that_breaks_nothing_cannot_be_reduced()
    {
        var system = new UnlockedCounter(2);
        var serial = RandomRun.Of(system, new ReplayChooser([0, 0, 0, 0]), 4).Actions;
        var late = new Property<CounterState>("2", PropertyKind.Eventually, state => state.Counter == 2);

        Assert.Throws<ArgumentException>(
            () => Reduction.Of(system, serial, system.CountsEveryThread, new(), CancellationToken.None));
        Assert.Throws<ArgumentException>(() => Reduction.Of(system, serial, late, new(), CancellationToken.None));
    }
}
