using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Models;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>Compares a pruned search with an unpruned one.</summary>
public sealed class PruningTests
{
    private static readonly PropertyKind[] Kinds =
        [PropertyKind.Always, PropertyKind.Never, PropertyKind.Reachable, PropertyKind.Eventually];

    [Fact]
    public void Orbits_give_the_verdicts_of_all_states_and_paths_of_real_ones() =>
        Prop.ForAll<NonNegativeInt[], int>((cells, marks) =>
        {
            var system = new SymmetricSystem([.. cells.Select(cell => cell.Get)]);
            // The predicate is symmetric: it depends only on the variable and the number of processes in state a.
            bool IsMarked(string state) => (marks >> ((state.Count(c => c == 'a') * 3) + state[^1] - '0') & 1) == 1;

            AreAlike(system, IsMarked, Pruning.Symmetry);
        }).QuickCheckThrowOnFailure();

    [Fact]
    public void Sleep_sets_find_every_state_at_its_depth_in_fewer_steps() =>
        Prop.ForAll<NonNegativeInt[], int>((cells, marks) =>
        {
            var system = new SharedMemorySystem([.. cells.Select(cell => cell.Get)]);
            bool IsMarked(string state) => (marks >> (int)(system.Fingerprint(state) % 32) & 1) == 1;

            var (all, pruned) = AreAlike(system, IsMarked, Pruning.SleepSets);

            Assert.Equal((all.Distinct, all.Depth), (pruned.Distinct, pruned.Depth));
            Assert.InRange(pruned.Generated, pruned.Distinct, all.Generated);
        }).QuickCheckThrowOnFailure();

    [Fact]
    public void Of_n_independent_steps_sleep_sets_take_each_state_once()
    {
        // Three processes with one step each on a variable of its own: a cube of 8 states and 12 edges.
        var cube = new SharedMemorySystem([0, 4, 8]);

        var all = Explorer.Search(cube, [], new(), CancellationToken.None);
        var pruned = Explorer.Search(cube, [], new() { Pruning = Pruning.SleepSets }, CancellationToken.None);

        Assert.Equal((8, 13), (all.Distinct, all.Generated));
        Assert.Equal((8, 8), (pruned.Distinct, pruned.Generated));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    public void Two_phase_commit_keeps_its_states_and_depth_under_sleep_sets(int managers)
    {
        var model = new TwoPhaseCommit(managers);

        var all = Explorer.Search(model, [], new(), CancellationToken.None);
        var pruned = Explorer.Search(model, [], new() { Pruning = Pruning.SleepSets }, CancellationToken.None);

        Assert.Equal((all.Distinct, all.Depth), (pruned.Distinct, pruned.Depth));
        Assert.InRange(pruned.Generated, pruned.Distinct, all.Generated / 2);
    }

    private static (Exploration<string, TAction> All, Exploration<string, TAction> Pruned) AreAlike<TAction>(
        ISystem<string, TAction> system, Func<string, bool> isMarked, Pruning pruning)
    {
        var properties = Kinds.Select(kind => new Property<string>("mark", kind, isMarked)).ToArray();
        var all = Explorer.Search(system, properties, new(), CancellationToken.None);
        var pruned = Explorer.Search(system, properties, new() { Pruning = pruning }, CancellationToken.None);

        Assert.Equal(
            all.Verdicts.Select(verdict => verdict.Outcome), pruned.Verdicts.Select(verdict => verdict.Outcome));
        Assert.Equal(
            all.Verdicts.Take(3).Select(verdict => verdict.Path?.Actions.Length),
            pruned.Verdicts.Take(3).Select(verdict => verdict.Path?.Actions.Length));
        Assert.All(pruned.Verdicts, verdict =>
        {
            if (verdict.Path is { } path)
            {
                PathCheck.IsRun(system, path);
                Assert.Equal(
                    verdict.Property.Kind is PropertyKind.Never or PropertyKind.Reachable, isMarked(path.Last));
            }
        });
        return (all, pruned);
    }
}
