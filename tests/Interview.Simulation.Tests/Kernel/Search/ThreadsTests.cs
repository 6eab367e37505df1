using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Registers;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Models;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>
/// Three threads share a level of 6,144 states or more. Two-phase commit with 6 managers has three of these, the 10th
/// to the 12th, and comes to them after 23,455 states.
/// </summary>
public sealed class ThreadsTests
{
    private const int StatesBeforeSharing = 23_455;

    private static readonly TwoPhaseCommit Model = new(6);

    [Fact]
    [Trait("Category", "Slow")]
    public void Three_threads_find_as_many_states_as_published() => Assert.Equal(
        (296_448, 2_744_706, 23, SearchEnd.Exhausted), Search(new TwoPhaseCommit(7), new() { Threads = 3 }));

    [Fact]
    public void The_number_of_threads_changes_no_result()
    {
        Assert.Equal(34_001, SameSearch(new() { MaxStates = 34_001 }));
        Assert.InRange(SameSearch(new() { MaxBytes = 1_000_000 }), StatesBeforeSharing + 1, 44_010);
        Assert.InRange(SameSearch(new() { MaxDepth = 12 }), StatesBeforeSharing + 1, 44_010);
        Assert.InRange(SameSearch(new() { StopWhenDecided = true }, Model.AllCommit), 44_010, 50_816);
        Assert.Equal(553, SameSearch(new() { Pruning = Pruning.Symmetry }, Model.Consistent));
    }

    [Fact]
    public void Node_code_is_searched_by_several_threads_too()
    {
        var paxos = new ClusterSystem<RegisterProcess<PaxosServer>, RegisterMessage<PaxosMessage>>(
            new PaxosNode(3), new ClusterOptions(6, Network.Unordered));

        // Two threads share a level of 4,096 states: the 10th has 5,768, and is done after 21,838.
        SearchExtent Extent(int threads) => Explorer.Search(
            paxos,
            [new("linearizable", PropertyKind.Always, state => RegisterHistory.IsLinearizable(state.History))],
            new() { Threads = threads, MaxStates = 30_000 },
            TestContext.Current.CancellationToken).Verdicts[0].Extent;

        Assert.Equal(Extent(threads: 1), Extent(threads: 2));
    }

    [Fact]
    public void The_first_exception_of_a_system_is_the_one_that_is_reported()
    {
        var failure = Explorer.Search(
            new Line(length: 20_000), [], new() { Threads = 2 }, TestContext.Current.CancellationToken).Failure!;

        Assert.Equal(("15000", 15_000, null), (failure.Exception.Message, failure.Path.Last, failure.Choice));
    }

    /// <summary>Asserts that one thread and three find the same, and returns how many states that is.</summary>
    private static long SameSearch(ExploreOptions options, params Property<TwoPhaseState>[] properties)
    {
        var alone = Search(Model, options with { Threads = 1 }, properties);

        Assert.Equal(alone, Search(Model, options with { Threads = 3 }, properties));
        return alone.Distinct;
    }

    private static (long Distinct, long Generated, int Depth, SearchEnd End) Search(
        TwoPhaseCommit model, ExploreOptions options, params Property<TwoPhaseState>[] properties)
    {
        var found = Explorer.Search(model, properties, options, TestContext.Current.CancellationToken);
        return (found.Distinct, found.Generated, found.Depth, found.End);
    }

    /// <summary>Every number is a successor of 0. Steps from 15,000 and 15,001 throw.</summary>
    private sealed class Line(int length) : ISystem<int, int>
    {
        public int Initial => 0;

        public void Enabled(in int state, ICollection<int> into)
        {
            for (var next = 1; state == 0 && next < length; next++)
            {
                into.Add(next);
            }

            if (state is 15_000 or 15_001)
            {
                throw new InvalidOperationException($"{state}");
            }
        }

        public bool TryApply(in int state, in int action, out int next)
        {
            next = action;
            return true;
        }

        public ulong Fingerprint(in int state) => SplitMix64.Mix((ulong)state);

        public ISystem<int, int> ForAnotherThread() => this;
    }
}
