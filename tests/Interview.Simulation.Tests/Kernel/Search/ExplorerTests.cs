using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;
using Outcome = Interview.Simulation.Kernel.Search.Outcome;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>Compares the search with a naive implementation on small random systems.</summary>
public sealed class ExplorerTests
{
    [Fact]
    public void It_finds_the_states_steps_and_depth_that_a_naive_search_finds() =>
        Prop.ForAll<NonNegativeInt[]>(cells =>
        {
            var system = Of(cells);
            var naive = new NaiveSearch(system, _ => true);
            var found = Explorer.Search(system, [], new(), CancellationToken.None);

            Assert.Equal(naive.Reachable.Count(), found.Distinct);
            Assert.Equal(1 + naive.Reachable.Sum(state => system.After(state).Count()), found.Generated);
            Assert.Equal(1 + naive.Reachable.Max(naive.Distance), found.Depth);
            Assert.True(found.Complete);
        }).QuickCheckThrowOnFailure();

    [Theory]
    [InlineData(PropertyKind.Always, Outcome.Violated, Outcome.Holds)]
    [InlineData(PropertyKind.Never, Outcome.Violated, Outcome.Holds)]
    [InlineData(PropertyKind.Reachable, Outcome.Witness, Outcome.Violated)]
    public void The_path_to_a_state_is_a_shortest_one(PropertyKind kind, Outcome found, Outcome notFound) =>
        Prop.ForAll<NonNegativeInt[], int>((cells, marks) =>
        {
            var system = Of(cells);
            var naive = new NaiveSearch(system, _ => true);
            bool IsMarked(int state) => (marks >> (state % 32) & 1) == 1;
            var property = new Property<int>("mark", kind, state => IsMarked(state) != (kind == PropertyKind.Always));

            var verdict = Explorer.Search(system, [property], new(), CancellationToken.None).Verdicts[0];

            var distances = naive.Reachable.Where(IsMarked).Select(naive.Distance).ToArray();
            Assert.Equal(distances.Length > 0 ? found : notFound, verdict.Outcome);
            Assert.Equal(distances.Length > 0 ? distances.Min() : null, verdict.Path?.Actions.Length);
            if (verdict.Path is { } path)
            {
                PathCheck.IsRun(system, path);
                Assert.True(IsMarked(path.Last));
            }
        }).QuickCheckThrowOnFailure();

    [Fact]
    public void From_another_state_it_finds_what_can_follow_on_that_one() =>
        Prop.ForAll<NonNegativeInt[], NonNegativeInt, int>((cells, where, marks) =>
        {
            var system = Of(cells);
            var (naive, begin) = (new NaiveSearch(system, _ => true), where.Get % system.States);
            bool IsMarked(int state) => (marks >> (state % 32) & 1) == 1;
            var property = new Property<int>("mark", PropertyKind.Never, IsMarked);

            var all = Explorer.SearchFrom(system, begin, [], new(), CancellationToken.None);
            var path = Explorer.SearchFrom(system, begin, [property], new(), CancellationToken.None).Verdicts[0].Path;

            var following = Enumerable.Range(0, system.States)
                .Where(state => naive.Between(begin, state) <= system.States).ToArray();
            Assert.Equal(following.Length, all.Distinct);
            var distances = following.Where(IsMarked).Select(state => naive.Between(begin, state)).ToArray();
            Assert.Equal(distances.Length > 0 ? distances.Min() : null, path?.Actions.Length);
            Assert.Equal(distances.Length > 0 ? begin : null, path?.States[0]);
        }).QuickCheckThrowOnFailure();

    [Fact]
    public void A_run_without_what_must_come_is_found_exactly_if_one_ends_or_goes_round() =>
        Prop.ForAll<NonNegativeInt[], int>((cells, marks) =>
        {
            var system = Of(cells);
            bool IsMarked(int state) => (marks >> (state % 32) & 1) == 1;
            var property = new Property<int>("mark", PropertyKind.Eventually, IsMarked);

            var verdict = Explorer.Search(system, [property], new(), CancellationToken.None).Verdicts[0];

            var naive = new NaiveSearch(system, state => !IsMarked(state));
            var unmarked = naive.Reachable.Where(state => !IsMarked(0) && !IsMarked(state)).ToArray();
            var dead = unmarked.Where(state => !system.After(state).Any()).ToArray();
            var turning = unmarked.Where(naive.IsOnCycle).ToArray();
            Assert.Equal(
                dead.Length + turning.Length > 0 ? Outcome.Violated : Outcome.Holds, verdict.Outcome);
            if (verdict.Path is not { } path)
            {
                return;
            }

            PathCheck.IsRun(system, path);
            Assert.DoesNotContain(path.States, IsMarked);
            Assert.Equal(dead.Length == 0, path.LoopStart is not null);
            Assert.Equal(
                (dead.Length == 0 ? turning : dead).Min(naive.Distance),
                path.LoopStart ?? path.Actions.Length);
            if (path.LoopStart is { } start)
            {
                Assert.Equal(naive.CycleOf(path.Last), path.Actions.Length - start);
            }
        }).Check(Config.QuickThrowOnFailure.WithReplay(2026, 1).WithMaxTest(1_000));

    [Fact]
    public void Of_two_ends_the_nearer_one_is_told()
    {
        // 0 leads to 1 and 2, and 1 leads to 3. States 2 and 3 are terminal.
        var system = new TableSystem([1, 2, 4, 3, 4, 4, 4, 4, 4]);
        var never = new Property<int>("a state that does not come", PropertyKind.Eventually, state => state < 0);

        var path = Explorer.Search(system, [never], new(), CancellationToken.None).Verdicts[0].Path;

        Assert.Equal([0, 2], path!.States);
    }

    [Fact]
    public void A_long_loop_is_found_without_a_deep_stack()
    {
        // State i leads to i + 1, and the last one back to the first: 20,000 states in a ring.
        var ring = new TableSystem(Enumerable.Range(0, 59_997).Select(cell => (cell % 3, cell / 3) switch
        {
            (0, 19_998) => 0,
            (0, var state) => state + 1,
            _ => 20_000,
        }));
        var never = new Property<int>("a state that does not come", PropertyKind.Eventually, state => state < 0);

        var path = Explorer.Search(ring, [never], new(), CancellationToken.None).Verdicts[0].Path;

        Assert.Equal((0, 19_999), (path!.LoopStart, path.Actions.Length));
    }

    private static TableSystem Of(NonNegativeInt[] cells) => new(cells.Select(cell => cell.Get));
}
