using static Interview.Cli.Tests.Mutation;

namespace Interview.Cli.Tests;

/// <summary>Breaks the rule inside each model that the main quiz uses, which has to refute a key.</summary>
[Trait("Category", "Slow")]
public sealed class BrokenModelTests(ProgramCopy copy) : IClassFixture<ProgramCopy>
{
    [Theory]
    [InlineData("concurrency/optimistic-zero-rows", "StatementRun.Store", IgnoresLastArgument)] // No WHERE clause.
    [InlineData("concurrency/forty-second-job", "RedisKeys.AdvanceTime", ReturnsFirstArgument)] // No key expires.
    [InlineData("concurrency/fencing-stale-holder", "FencedStorage.Accepts", ReturnsTrue)]
    [InlineData("concurrency/redlock-restart", "LockServer.IsHeldAt", ReturnsTrue)] // No master forgets.
    [InlineData("replication/quorum-overlap", "QuorumModel.ContainsAnyOfFirst", ReturnsFalse)] // No overlap.
    [InlineData("replication/two-edits-two-regions", "ConflictPolicies.Resolve", ReturnsLastArgument)]
    [InlineData("failures/cap-cut-off-side", "PartitionModel.HasMajority", ReturnsTrue)]
    [InlineData("failures/five-nodes-two-data-centers", "MajorityGroup.get_Majority", OneBecomesZero)] // Half.
    [InlineData("failures/old-leader-reads", "StaleLeaderModel.get_IsHealed", ReturnsTrue)]
    [InlineData("resilience/open-breaker", "CircuitBreaker.Permits", ReturnsTrue)]
    [InlineData("consensus/old-term-entry", "RaftRules.IsUpToDate", ReturnsFalse)]
    [InlineData("consensus/homegrown-raft", "RaftElections.IsMajority", ReturnsTrue)]
    [InlineData("consistency/four-reports", "Operation`2.get_Call", ReturnsZero)] // Real time doesn't count.
    [InlineData("consistency/edit-that-disappears", "ReadYourWritesModel.IsFresh", ReturnsTrue)]
    [InlineData("ordering/unsubscribe-and-a-fast-clock", "LwwSkewModel.OutranksA", ReturnsTrue)]
    public async Task A_broken_rule_refutes_the_key(string question, string method, Mutation mutation)
    {
        copy.Mutate(method, mutation);

        var result = await Check(question);

        Assert.Equal(1, result.ExitCode);
        Assert.Contains("The key says that option", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rewriting_the_library_refutes_nothing_by_itself()
    {
        copy.Mutate("FencedStorage.Accepts", None);

        var result = await Check("concurrency/fencing-stale-holder");

        Assert.Equal(new CliResult(0, "No errors. The run agrees with the key.\n", ""), result);
    }

    private Task<CliResult> Check(string question) =>
        Cli.RunProcessFrom(copy.Folder, Repository.Root, "check", $"content/questions/{question}.md");
}
