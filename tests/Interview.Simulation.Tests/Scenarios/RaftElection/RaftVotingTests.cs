using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.RaftElection;

namespace Interview.Simulation.Tests.Scenarios.RaftElection;

public sealed class RaftVotingTests
{
    private static readonly string[] Elections = ["restart", "split", "longer-log", "shorter-log"];

    [Theory]
    [InlineData("restart", "disk")]
    [InlineData("restart", "memory")]
    [InlineData("split", "disk")]
    [InlineData("longer-log", "disk")]
    [InlineData("shorter-log", "disk")]
    public void The_full_Raft_protocol_casts_the_same_votes(string election, string storage)
    {
        var query = $"election={election}&vote-storage={storage}";
        var voting = new RaftVoting(Settings.Read(new RaftElectionScenario(), query).Settings);
        var calls = new RaftCalls(new RaftOptions(RaftVoting.Servers) { PersistsVote = storage == "disk" });
        Sequence<RaftServer> servers =
            [.. voting.Logs.Select(log => new RaftServer(voting.Logs[0].LastTerm, VotedFor: -1, log))];

        foreach (var campaign in voting.Campaigns)
        {
            servers = calls.StartElection(servers, campaign.Candidate);
            servers = campaign.Asked.Aggregate(servers, (all, to) => calls.RequestVote(all, campaign.Candidate, to));

            var candidate = servers[campaign.Candidate];
            Assert.Equal((candidate.Term, candidate.Role == RaftRole.Leader), (campaign.Term, campaign.Wins));
            Assert.Equal(campaign.Asked.Where(to => servers[to].VotedFor == campaign.Candidate), campaign.Granted);
            if (election == "restart")
            {
                servers = servers.With(2, (RaftServer)calls.Node.Restart(2, servers[2], new Effects<RaftMessage>()));
            }
        }
    }

    [Theory]
    [InlineData("log-check=up-to-date", "")]
    [InlineData("vote-storage=memory", "restart")]
    // S5 has 2 of the 2 votes that it can reach in the split, and 2 of 3 after the restart.
    [InlineData("win-with=reachable", "restart split")]
    // S5's 1 2 2 is longer than 1 3, but ends in an earlier term. Its 1 ends in the same term as 1 1.
    [InlineData("log-check=length", "longer-log")]
    [InlineData("log-check=last-term", "shorter-log")]
    [InlineData("log-check=none", "longer-log shorter-log")]
    public void Each_weaker_rule_breaks_the_elections_that_depend_on_it(string rules, string broken)
    {
        var failed = Elections.Where(name => !Ran.Holds("raft-election", $"election={name}&{rules}", "voting-safe"));

        Assert.Equal(broken, string.Join(' ', failed));
    }

    [Fact]
    public void Requiring_every_vote_elects_no_one_while_a_server_is_out_of_reach() => Assert.All(
        Elections, name => Assert.Equal("0", Ran.Fact("raft-election", $"election={name}&win-with=all", "winners")));
}
