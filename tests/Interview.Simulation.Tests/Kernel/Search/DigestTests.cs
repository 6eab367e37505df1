using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Tests.Kernel.Search;

public sealed class DigestTests
{
    [Fact]
    public void A_field_that_is_missing_from_the_digest_is_named()
    {
        var counters = new SystemOf<Pair>(new(0, 0), 2, (pair, action) => Count(pair, action, 3))
        {
            Digest = pair => pair.A,
        };

        var fault = Assert.Throws<InvalidOperationException>(() => Search(counters, new()));

        Assert.StartsWith("Two states have the same fingerprint, but differ in state.B (0 and 1).", fault.Message);
        Assert.Equal(4, Search(counters, new() { DigestCheck = DigestCheck.None }).Distinct);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void It_is_found_where_the_field_changes_only_late_in_a_large_search(int threads)
    {
        var fault = Assert.Throws<InvalidOperationException>(
            () => Search(Tree(changes: a => a > 30_001), new() { Threads = threads }));

        Assert.Contains("state.B (0 and 1)", fault.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_single_state_that_the_sample_misses_is_found_when_all_are_compared(int threads)
    {
        var (tree, options) = (Tree(changes: a => a == 30_002), new ExploreOptions { Threads = threads });

        Assert.True(Search(tree, options).Complete);
        Assert.Throws<InvalidOperationException>(() => Search(tree, options with { DigestCheck = DigestCheck.All }));
    }

    [Fact]
    public void States_with_equal_arrays_and_sets_count_as_equal_although_their_records_are_not()
    {
        var system = new SystemOf<Bag>(
            new([0, 0], []),
            2,
            (bag, action) => new([.. bag.Flags.Select((flag, i) => i == action ? 1 : flag)], [.. bag.Names, action]))
        {
            Digest = bag => bag.Flags[0] + (2 * bag.Flags[1]),
        };

        Assert.Equal(4, Search(system, new()).Distinct);
    }

    [Fact]
    public void A_field_that_a_node_leaves_out_is_named()
    {
        var cluster = new ClusterSystem<Pair, int>(new ForgetfulNode(), new(Processes: 1, Network.Unordered));

        var fault = Assert.Throws<InvalidOperationException>(
            () => Explorer.Search(cluster, [], new(), TestContext.Current.CancellationToken));

        Assert.Contains("[0].Value.B (0 and 1)", fault.Message, StringComparison.Ordinal);
    }

    /// <summary>A binary tree of 65,535 numbers, in which some states can also change the missing field.</summary>
    private static SystemOf<Pair> Tree(Func<int, bool> changes) => new(new(1, 0), 3, (pair, action) =>
    {
        if (action == 2)
        {
            return changes(pair.A) ? pair with { B = 1 } : null;
        }

        return pair.A < 1 << 15 ? pair with { A = (2 * pair.A) + action } : null;
    })
    {
        Digest = pair => pair.A,
    };

    private static Pair Count(Pair pair, int action, int most) =>
        action == 0 ? pair with { A = Math.Min(pair.A + 1, most) } : pair with { B = Math.Min(pair.B + 1, most) };

    private static Exploration<TState, int> Search<TState>(ISystem<TState, int> system, ExploreOptions options)
        where TState : IEquatable<TState> =>
        Explorer.Search(system, [], options, TestContext.Current.CancellationToken);

    private sealed record Pair(int A, int B);

    private sealed record Bag(int[] Flags, HashSet<int> Names);

    private sealed class ForgetfulNode : INode<Pair, int>
    {
        public Pair Start(int self, Effects<int> effects)
        {
            effects.SetTimer(0, 1, 1);
            return new(0, 0);
        }

        public Pair On(int self, in Pair state, in Input<int> input, Effects<int> effects) =>
            Start(self, effects) with { B = 1 };

        public Pair Restart(int self, in Pair crashed, Effects<int> effects) => crashed;

        public void AddTo(in Pair state, Fingerprint digest) => digest.Add(state.A);

        public void AddTo(in int message, Fingerprint digest) => digest.Add(message);
    }
}
