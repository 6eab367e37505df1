using System.Collections.Immutable;
using Interview.Questions.Checking;
using Interview.Questions.Claims;
using Interview.Questions.Reading;

namespace Interview.Questions.Tests.Claims;

/// <summary>Checks the bank's claims: common mistakes are refuted, and good designs hold.</summary>
public sealed class ClaimSearchTests
{
    private static readonly ImmutableArray<Claim> Bank =
        ClaimsReader.Read(BankFile.Read(OwnBank.Content, ClaimsReader.FileName));

    [Theory]
    [InlineData("quorum", 1, "quorum?n=3&w=1&r=1", "W + R = 1 + 1 = 2, not more than N = 3")]
    [InlineData(
        "lock", 32, "lease-and-fence?ttl=30&pause-start=2&pause=31&renewal=on&fencing=off&announce=off&precaution=none",
        "A writes at 33 s with token 33 over the write from B at 32 s")]
    [InlineData(
        "lock-handover", 9,
        "lease-and-fence?ttl=10&pause-start=2&pause=8&renewal=off&fencing=on&announce=off&precaution=none",
        "B overwrote it at 12 s without knowing it")]
    [InlineData(
        "replication", 2, "failover-loss?rate=1000&lag=0.1&mode=async&promoted=acknowledging",
        "100 acknowledged writes are lost")]
    [InlineData(
        "retries", 1, "retry-storm?load=50&attempts=3&budget=none&layers=1&shedding=off&failure=50&backoff=off",
        "and their retries add up to 150 calls")]
    [InlineData(
        "clocks", 6, "lww-skew?skew=0.1&delay=0.01&stamp=wall-clock&heard=on&tie=higher-id&tries=1",
        "A's write survives")]
    [InlineData(
        "idempotency", 2,
        "duplicate-delivery?deliveries=concurrent&consumer=check-effect-mark&crash=none&downstream-key=off",
        "In 18 of 20 orders")]
    [InlineData(
        "events", 4, "dual-write?order=db-then-broker&crash=between&relay-duplicates=off&dedup=off",
        "The row exists, and the event was not published.")]
    [InlineData(
        "own-writes", 3, "read-your-writes?lag=15&strategy=leader-window&window=10&replicas=2",
        "5 of 30 reads miss the write")]
    [InlineData(
        "cache", 5, "cache-race?readers=1&policy=delete-twice&stall=5&again=5&ttl=0",
        "Nothing removes the old price")]
    [InlineData(
        "elections", 2, "raft-election?n=5&w=150&d=10&logs=equal&leader-up=off&candidate=5", "not under 1%")]
    [InlineData("sagas", 4, "saga?n=6&k=3&q=0.5&retry=on&pending=off&reader=on", "step 1 is undone")]
    public void A_usual_mistake_is_broken_by_the_mildest_run(string id, int tried, string address, string reason)
    {
        var claim = Find(id);

        var search = ClaimSearch.Break(
            claim, claim.Breaks, Claim.MaxRuns, TestContext.Current.CancellationToken);

        var (scenario, settings) = ScenarioLink.Read(address);
        Assert.Equal(($"{scenario.Id}?{settings.Query}", tried), (search.Counterexample?.Address, search.Tried));
        Assert.Contains(reason, search.Counterexample!.Verdict.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("quorum", 4)]
    [InlineData("lock", 61)]
    [InlineData("lock-handover", 61)]
    [InlineData("replication", 3)]
    [InlineData("retries", 3)]
    [InlineData("clocks", 10)]
    [InlineData("idempotency", 8)]
    [InlineData("events", 8)]
    [InlineData("own-writes", 4)]
    [InlineData("cache", 60)]
    [InlineData("elections", 2)]
    [InlineData("sagas", 4)]
    public void A_good_design_survives_every_run(string id, int runs)
    {
        var claim = Find(id);

        Assert.Equal(
            new ClaimSearch(Counterexample: null, runs, IsWhole: true),
            ClaimSearch.Break(claim, claim.Holds, Claim.MaxRuns, TestContext.Current.CancellationToken));
    }

    [Fact]
    public void A_search_ends_with_its_budget_and_says_that_there_is_more()
    {
        var claim = Find("lock");

        Assert.Equal(
            new ClaimSearch(Counterexample: null, 20, IsWhole: false),
            ClaimSearch.Break(claim, claim.Breaks, budget: 20, TestContext.Current.CancellationToken));
    }

    private static Claim Find(string id) => Bank.Single(claim => claim.Id == id);
}
