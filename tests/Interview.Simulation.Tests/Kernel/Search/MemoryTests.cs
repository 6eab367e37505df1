using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>Searches infinite trees whose states carry a payload of undeclared size.</summary>
public sealed class MemoryTests
{
    private const int Budget = 10_000_000;

    [Theory]
    [InlineData(200)]
    [InlineData(5_000)]
    [InlineData(500_000)]
    public void The_states_that_wait_fit_the_budget_whatever_their_size(int numbers)
    {
        var found = Search(Tree(_ => new int[numbers]), threads: 1);

        // The frontier holds the last two levels: between two thirds and nearly all of the states found.
        Assert.Equal((SearchEnd.Budget, true), (found.End, found.IsOutOfMemory));
        Assert.InRange(found.Distinct * numbers * sizeof(int), Budget * 0.9, Budget * 1.6);
    }

    [Fact]
    public void Lists_texts_and_cycles_are_measured()
    {
        var ring = new LinkedList<string>([new('a', 1_000), new('b', 1_000)]);
        ISystem<Loaded, int> system = Tree(_ => null);

        Assert.InRange(system.BytesOf(new(2, new List<(int, LinkedList<string>)> { (1, ring) })), 4_200, 4_500);
    }

    [Fact]
    public void A_table_that_all_states_share_is_not_counted_for_each()
    {
        var table = new int[1_000_000];

        Assert.Equal(Search(Tree(_ => null), threads: 1).Distinct, Search(Tree(_ => table), threads: 1).Distinct);
    }

    [Fact]
    public void Several_threads_make_no_more_large_states_than_the_budget_allows_and_end_at_the_same_one()
    {
        var made = 0;
        byte[] Large()
        {
            Interlocked.Increment(ref made);
            return new byte[100_000];
        }

        var tree = Tree(number => number < 1 << 13 ? null : Large());

        var together = Search(tree, threads: 2).Distinct;

        Assert.InRange(made, 50, 2 * Budget / 100_000);
        Assert.Equal(Search(tree, threads: 1).Distinct, together);
    }

    [Fact]
    public void The_states_of_a_cluster_s_processes_count_too()
    {
        var cluster = new ClusterSystem<Loaded, int>(new LoadedNode(), new(Processes: 1, Network.Unordered));

        var found = Explorer.Search(cluster, [], new() { MaxBytes = Budget }, TestContext.Current.CancellationToken);

        Assert.Equal(SearchEnd.Budget, found.End);
        Assert.InRange(found.Distinct * LoadedNode.Bytes, Budget * 0.9, Budget * 1.6);
    }

    private static SystemOf<Loaded> Tree(Func<long, object?> load) =>
        new(new(1, load(1)), 2, (state, action) => new((2 * state.Number) + action, load((2 * state.Number) + action)))
        {
            Digest = state => state.Number,
        };

    private static Exploration<Loaded, int> Search(SystemOf<Loaded> system, int threads) => Explorer.Search(
        system, [], new() { MaxBytes = Budget, Threads = threads }, TestContext.Current.CancellationToken);

    private sealed record Loaded(long Number, object? Load);

    private sealed class LoadedNode : INode<Loaded, int>
    {
        public const int Bytes = 20_000;

        public Loaded Start(int self, Effects<int> effects)
        {
            effects.SetTimer(0, 1, 1);
            effects.SetTimer(1, 1, 1);
            return new(1, new byte[Bytes]);
        }

        public Loaded On(int self, in Loaded state, in Input<int> input, Effects<int> effects) =>
            Start(self, effects) with { Number = (2 * state.Number) + input.Timer };

        public Loaded Restart(int self, in Loaded crashed, Effects<int> effects) => crashed;

        public void AddTo(in Loaded state, Fingerprint digest) => digest.Add(state.Number);

        public void AddTo(in int message, Fingerprint digest) => digest.Add(message);
    }
}
