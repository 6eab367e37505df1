using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Models;

namespace Interview.Simulation.Tests.Models;

/// <summary>
/// The counts are those of two published explicit-state model checkers, which agree on this model; those for six
/// managers come from a search written independently, over sets.
/// </summary>
public sealed class TwoPhaseCommitTests
{
    [Theory]
    // Seven managers (296,448 states, 2,744,706 generated, depth 23) are left to the benchmarks.
    [InlineData(1, 12, 20)]
    [InlineData(2, 56, 154)]
    [InlineData(3, 288, 1_146)]
    [InlineData(4, 1_568, 8_258)]
    [InlineData(5, 8_832, 58_146)]
    [InlineData(6, 50_816, 402_306)]
    public void The_whole_space_is_counted(int managers, int distinct, int generated)
    {
        var model = new TwoPhaseCommit(managers);

        var found = Explorer.Search(model, [model.Consistent], new(), CancellationToken.None);

        // Depth counts states: prepare, receive, decide and commit make 3n + 1 actions.
        Assert.Equal(
            (distinct, generated, (3 * managers) + 2, true),
            (found.Distinct, found.Generated, found.Depth, found.Complete));
        Assert.Equal(Outcome.Holds, found.Verdicts[0].Outcome);
    }

    [Theory]
    [InlineData(1, 12)]
    [InlineData(2, 34)]
    [InlineData(3, 80)]
    [InlineData(4, 166)]
    [InlineData(5, 314)]
    [InlineData(6, 553)]
    [InlineData(7, 920)]
    public void States_that_differ_only_in_the_names_of_managers_are_one_orbit(int managers, int orbits)
    {
        var model = new TwoPhaseCommit(managers);

        var found = Explorer.Search(
            model, [model.Consistent], new() { Pruning = Pruning.Symmetry }, CancellationToken.None);

        Assert.Equal((orbits, true), (found.Distinct, found.Complete));
        Assert.Equal(Outcome.Holds, found.Verdicts[0].Outcome);
    }

    [Theory]
    [InlineData(2, Pruning.None)]
    [InlineData(4, Pruning.None)]
    [InlineData(4, Pruning.SleepSets)]
    [InlineData(4, Pruning.Symmetry)]
    [InlineData(7, Pruning.Symmetry)]
    public void Committing_takes_3n_plus_1_actions_and_aborting_n(int managers, Pruning pruning)
    {
        var model = new TwoPhaseCommit(managers);

        var found = Explorer.Search(
            model, [model.AllCommit, model.AllAbort], new() { Pruning = pruning }, CancellationToken.None);

        Assert.All(found.Verdicts, verdict => Assert.Equal(Outcome.Witness, verdict.Outcome));
        Assert.Equal(
            [(3 * managers) + 1, managers], found.Verdicts.Select(verdict => verdict.Path!.Actions.Length));
        Assert.All(found.Verdicts, verdict => Assert.True(verdict.Property.Holds(verdict.Path!.Last)));
    }

    [Fact]
    public void The_shortest_commit_reads_as_a_story()
    {
        var system = new TwoPhaseCommit(1);
        var model = new Model<TwoPhaseState, TwoPhaseAction>(system, system, system.AllCommit);

        var run = model.Replay(model.Search("all commit", new(), CancellationToken.None).Choices!.Value);

        Assert.Equal(
            [
                "RM1 send {state = prepared}",
                "TM receive from RM1",
                "TM send {state = committed}",
                "RM1 receive from TM {state = committed}",
            ],
            run.Trace.Lines());
        Assert.Equal([null, 0, null, 2], run.Trace.Events.Select(happened => happened.Cause));
    }

    [Fact]
    public void Who_has_voted_yes_may_not_abort_on_its_own_and_a_missing_vote_forbids_to_commit()
    {
        var system = new TwoPhaseCommit(2);
        var run = new Model<TwoPhaseState, TwoPhaseAction>(system, system).Start();

        run.Choose(run.Options.Single(option => option.Name == "RM1 prepares").Choice);

        Assert.Equal(
            [
                "TM decides to commit: TM has not received Prepared from RM1.",
                "RM1 aborts on its own: RM1 has voted yes: only TM's decision can release it.",
            ],
            run.Disabled.Select(action => $"{action.Name}: {action.Reason}"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(16)]
    public void Other_numbers_of_managers_are_refused(int managers)
    {
        var error = Assert.Throws<ArgumentOutOfRangeException>(() => new TwoPhaseCommit(managers));

        Assert.Contains("from 1 to 15", error.Message, StringComparison.Ordinal);
        Assert.Equal((object)managers, error.ActualValue);
    }
}
