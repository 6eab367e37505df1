using Interview.Simulation.Clusters.Protocols.Raft;

namespace Interview.Simulation.Tests.Clusters.Protocols.Raft;

/// <summary>The figures of the extended paper, run through the driver.</summary>
public sealed class RaftFiguresTests
{
    private static readonly string[] Figure7 =
    [
        "1 1 1 4 4 5 5 6 6 6",
        "1 1 1 4 4 5 5 6 6",
        "1 1 1 4",
        "1 1 1 4 4 5 5 6 6 6 6",
        "1 1 1 4 4 5 5 6 6 6 7 7",
        "1 1 1 4 4 4 4",
        "1 1 1 2 2 2 3 3 3 3 3",
    ];

    [Fact]
    public void Figure_7_every_follower_comes_to_the_log_of_the_leader_of_term_8()
    {
        var run = new RaftScript(Options([.. Figure7.Select(log => Server(7, log))]) with { NoOpAtStart = true });

        run.StartElection(0).Deliver(0, 1, 2, 3, 4, 5, 6);

        Assert.Equal(RaftRole.Leader, run[0].Role);
        for (var follower = 1; follower < Figure7.Length; follower++)
        {
            Assert.Equal("1 1 1 4 4 5 5 6 6 6", run[follower].Log.UpTo(10).ToString());
            Assert.Equal(run[0].Log, run[follower].Log);
        }

        Assert.Equal("1 1 1 4 4 5 5 6 6 6 8", run[0].Log.ToString());
        Assert.Equal(11, run[0].Commit);
    }

    [Fact]
    public void Figure_7_a_server_without_the_newest_entries_cannot_lead()
    {
        var run = new RaftScript(Options([.. Figure7.Select(log => Server(7, log))]));

        run.StartElection(2).Deliver(0, 1, 2, 3, 4, 5, 6);

        // Server (b) gets only its own vote and that of (f), whose log ends in term 3. Its log ends in term 4, and all
        // the others are newer or longer.
        Assert.Equal(RaftRole.Candidate, run[2].Role);
        Assert.Equal(0b_1000100u, run[2].Votes);
    }

    [Theory]
    [InlineData(CommitRule.CurrentTerm, 0)]
    [InlineData(CommitRule.AnyTerm, 2)]
    public void Figure_8_an_old_entry_on_a_majority_is_overwritten_and_was_committed_only_by_the_wrong_rule(
        CommitRule rule, int committed)
    {
        var run = Figure8(rule, noOp: false);
        run.StartElection(0).Deliver(0, 1, 2);
        Assert.Equal("1 2", run[2].Log.ToString());
        Assert.Equal(committed, run[0].Commit);

        run.Crash(0).Restart(4).StartElection(4).StartElection(4).Deliver(1, 2, 3, 4);

        Assert.Equal((RaftRole.Leader, 5), (run[4].Role, run[4].Term));
        Assert.Equal(rule == CommitRule.CurrentTerm, RaftSafety.HasCompleteLeaders(run.State.Nodes.Items.AsSpan()));
        Assert.Equal("1 3", run[4].Log.ToString());
        Assert.Equal(["1 3", "1 3", "1 3"], [run[1].Log.ToString(), run[2].Log.ToString(), run[3].Log.ToString()]);
    }

    [Fact]
    public void Figure_8_with_an_entry_of_its_own_term_on_a_majority_the_old_entry_stays()
    {
        var run = Figure8(CommitRule.CurrentTerm, noOp: true);
        run.StartElection(0).Deliver(0, 1, 2);
        Assert.Equal(("1 2 4", 3), (run[2].Log.ToString(), run[0].Commit));

        run.Crash(0).Restart(4).StartElection(4).StartElection(4).Deliver(1, 2, 3, 4);

        Assert.Equal(RaftRole.Candidate, run[4].Role);
        Assert.Equal(0b_11000u, run[4].Votes);
    }

    /// <summary>Figure 8 (b): S5 has led term 3, and crashed; S1 is back.</summary>
    private static RaftScript Figure8(CommitRule rule, bool noOp)
    {
        var begin = new[] { Server(3, "1 2"), Server(3, "1 2"), Server(3, "1"), Server(3, "1"), Server(3, "1 3") };
        return new RaftScript(Options(begin) with { CommitRule = rule, NoOpAtStart = noOp }).Crash(4);
    }

    private static RaftServer Server(int term, string log) => new(term, -1, RaftRulesTests.Log(log));

    private static RaftOptions Options(params RaftServer[] begin) => new(begin.Length) { Begin = [.. begin] };
}
