using Interview.Questions.Runs;

namespace Interview.Questions.Tests.Checking;

public sealed class SandboxRunTests
{
    [Theory]
    [InlineData("async", "S1 is cut off from S2", "leader = 'S1' and saved > 0 and s2_entries < s1_entries")]
    [InlineData("right", "S1 is cut off from S2", "leader = 'S1' and saved = 0")]
    [InlineData("async", "S1 is cut off from S2 and M", "leaders = 2 and lost > 0 and not holds")]
    [InlineData("right", "S1 is cut off from S2 and M", "leaders = 2 and lost = 0")]
    [InlineData("async", "S1 crashes", "leader = 'S2' and leaders = 1")]
    [InlineData("async", "S1 crashes; M crashes", "leader = 'no one'")]
    [InlineData("async", "S2 can't hear S1\nS1 is reconnected to S2", "s2_entries = s1_entries")]
    public void A_primary_and_its_backup_follow_their_rule(string rule, string steps, string expected) =>
        Assert.True(new SandboxSetup("backup", Servers: 2, rule, steps).Run()[0].Satisfies(expected));

    [Theory]
    [InlineData("S1 can't hear S2 and S3", "leader = 'S1' and saved = 0")]
    [InlineData("S1 is cut off from S2 and S3", "leader != 'S1'")]
    public void Heartbeats_over_a_one_way_link_prevent_an_election(string steps, string expected) =>
        Assert.True(new SandboxSetup("raft", Servers: 3, "right", steps).Run()[0].Satisfies(expected));

    [Theory]
    [InlineData(3, "S3 crashes\nS3 restarts")]
    [InlineData(5, "S1 crashes\nS1 restarts")]
    [InlineData(3, "S1 is cut off from S2 and S3\nS1 is reconnected to S2 and S3")]
    public void Raft_loses_no_saved_write_when_its_log_outgrows_the_picture(int servers, string steps) =>
        Assert.True(new SandboxSetup("raft", servers, "right", steps).Run()[0].Satisfies("saved > 0 and lost = 0"));

    [Theory]
    [InlineData("paxos", "right", "S1 crashes", "backup or raft")]
    [InlineData("backup", "lazy", "S1 crashes", "right, async")]
    [InlineData("backup", "right", "", "lines of steps")]
    [InlineData("backup", "right", "S1 dances", "is unknown")]
    [InlineData("backup", "right", "S3 crashes", "no server")]
    [InlineData("raft", "right", "M crashes", "no server")]
    [InlineData("backup", "right", "S1 and S2 is cut off from M", "one server first")]
    [InlineData("backup", "right", "S1 is cut off from S1", "only others")]
    public void An_impossible_run_says_why(string system, string rule, string steps, string problem)
    {
        var error = Assert.Throws<FormatException>(() => new SandboxSetup(system, Servers: 2, rule, steps).Run());

        Assert.Contains(problem, error.Message, StringComparison.Ordinal);
    }
}
