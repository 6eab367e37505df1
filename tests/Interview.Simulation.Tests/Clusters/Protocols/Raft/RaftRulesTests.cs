using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Simulation.Tests.Clusters.Protocols.Raft;

public sealed class RaftRulesTests
{
    /// <summary>Section 5.4.1 of the paper, with the cases that etcd's implementation is tested on.</summary>
    [Theory]
    [InlineData("1", 1, 1, true)]
    [InlineData("1 1", 1, 1, false)]
    [InlineData("1 1", 2, 1, true)]
    [InlineData("2", 1, 2, false)]
    [InlineData("", 0, 0, true)]
    [InlineData("1", 0, 0, false)]
    [InlineData("1 1 2", 2, 3, true)]
    [InlineData("1 1 2", 2, 4, true)]
    [InlineData("1 1 2", 2, 2, false)]
    [InlineData("1 3", 2, 9, false)]
    [InlineData("1 2 4", 3, 2, false)]
    [InlineData("1 2", 3, 2, true)]
    public void A_vote_is_given_to_a_log_that_ends_no_earlier(string voter, int lastTerm, int lastIndex, bool given) =>
        Assert.Equal(given, RaftRules.IsUpToDate(Log(voter), lastTerm, lastIndex));

    /// <summary>The cases of etcd's quorum tests; 0 stands for a server not heard from.</summary>
    [Theory]
    [InlineData(0, 0)]
    [InlineData(12, 12)]
    [InlineData(5, 12, 5)]
    [InlineData(5, 12, 5, 0)]
    [InlineData(0, 12, 0, 0)]
    [InlineData(6, 12, 5, 6)]
    [InlineData(101, 100, 101, 103)]
    [InlineData(103, 101, 104, 103, 103, 0)]
    [InlineData(101, 101, 102, 103, 101)]
    [InlineData(99, 50, 99, 99, 102)]
    public void The_commit_index_is_the_largest_that_a_majority_has_stored(int index, params int[] stored) =>
        Assert.Equal(index, RaftRules.ReachedByMajority<int>(stored));

    [Fact]
    public void A_majority_has_reached_the_value_and_none_has_reached_a_larger_one() =>
        Prop.ForAll(
            Gen.Choose(0, 20).NonEmptyListOf().ToArbitrary(),
            reached =>
            {
                int[] values = [.. reached];
                var value = RaftRules.ReachedByMajority<int>(values);
                return 2 * values.Count(item => item >= value) > values.Length
                    && 2 * values.Count(item => item > value) <= values.Length;
            }).QuickCheckThrowOnFailure();

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    [InlineData(3, 2)]
    [InlineData(4, 3)]
    [InlineData(5, 3)]
    [InlineData(6, 4)]
    public void A_majority_is_more_than_half(int servers, int majority) =>
        Assert.Equal(majority, RaftRules.Majority(servers));

    /// <summary>Figure 8: S1 leads term 4 with 1 2 4; the entry of term 2 is on three of five.</summary>
    [Theory]
    [InlineData(2, CommitRule.CurrentTerm, 1)]
    [InlineData(2, CommitRule.AnyTerm, 2)]
    [InlineData(3, CommitRule.CurrentTerm, 3)]
    [InlineData(1, CommitRule.CurrentTerm, 1)]
    public void An_old_entry_is_committed_by_a_newer_one_and_not_by_counting(
        int onMajority, CommitRule rule, int commit) =>
        Assert.Equal(commit, RaftRules.Commit(Log("1 2 4"), term: 4, commit: 1, onMajority, rule));

    [Fact]
    public void No_server_has_no_majority()
    {
        Assert.Throws<ArgumentException>(() => RaftRules.ReachedByMajority<int>([]));
        Assert.Throws<ArgumentOutOfRangeException>(() => RaftRules.Majority(0));
    }

    [Fact]
    public void A_group_begins_with_a_state_for_each_server_and_a_shortest_timeout_that_is_the_shortest()
    {
        Assert.Contains(
            "must be 0 or 3",
            Assert.Throws<ArgumentOutOfRangeException>(
                () => new RaftOptions(3) { Begin = [new RaftServer(1, -1, RaftLog.Empty)] }).Message,
            StringComparison.Ordinal);
        Assert.Throws<ArgumentOutOfRangeException>(
            () => new RaftNode(new RaftOptions(3) { ShortestTimeout = 2, LongestTimeout = 1 }));
        Assert.Throws<ArgumentOutOfRangeException>(() => new RaftNode(new RaftOptions(3) { Heartbeat = 0 }));
    }

    internal static RaftLog Log(string terms) =>
        RaftLog.OfTerms(terms.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(int.Parse));
}
