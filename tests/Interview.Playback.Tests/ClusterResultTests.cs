using Interview.Architecture.Tests;
using Interview.Playback.Widgets;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

public sealed class ClusterResultTests
{
    [Theory]
    [InlineData("cart-merge", "merge=lww-phone&adds-again=on", "Breaks", "loses the eggs and tea")]
    [InlineData("cluster-size", "n=5&down=4", "Unavailable", "5 voters − 4 down = 1 < majority of 3")]
    [InlineData("cluster-size", "n=4&down=1&last=non-voter", "Holds", "3 voters − 1 down = 2 ≥ majority of 2")]
    [InlineData("counter-merge", "merge=add-states&repeats=2", "Breaks", "13 + 2 × B's 12 = 37")]
    [InlineData("duplicate-delivery", "consumer=mark-then-effect&crash=after-step-2", "Breaks", "never refunded")]
    [InlineData("duplicate-delivery", "crash=after-step-1", "Lucky", "race can cause two")]
    [InlineData("gossip", "nodes=2&loss=50&deadline=2", "Breaks", "25% of runs need more than 2 rounds")] // 0.5²
    [InlineData("duplicate-delivery", "consumer=claim-then-call", "Lucky", "would lose one")]
    [InlineData("duplicate-delivery", "consumer=insert-first&id=delivery", "Breaks", "with a new ID")]
    [InlineData("duplicate-delivery", "consumer=insert-first&id=content", "Lucky", "equal message would be skipped")]
    [InlineData("duplicate-delivery", "deliveries=two-messages&id=content", "Breaks", "second refund is skipped")]
    [InlineData("last-item", "style=guarded-update&row-count=off", "Breaks", "An UPDATE changes no row")]
    [InlineData("dual-write", "order=outbox&dedup=on&mark-first=on", "Lucky", "the relay doesn't crash")]
    [InlineData("dual-write", "order=outbox&mark-first=on&relay-duplicates=on", "Breaks", "the event is lost")]
    [InlineData("saga", "n=3&pivot=1", "Breaks", "too late to undo step 1")]
    [InlineData("two-phase-commit", "crash=p4&on-timeout=abort", "Breaks", "Payments times out and aborts, but")]
    [InlineData("two-phase-commit", "on-timeout=commit&replicated=on", "Lucky", "happens to be the decision")]
    [InlineData("last-item", "", "Breaks", "You sell more tickets than you have")]
    [InlineData("lock-order", "detector=on", "Holds", "aborting T2")]
    [InlineData("lost-update", "clients=3", "Breaks", "ends at 1, not 3")]
    [InlineData("lost-update", "style=postgresql-repeatable-read", "Holds", "12 need a retry")]
    [InlineData("partition", "policy=majority", "Holds", "3 of 5 votes ≥ majority of 3")]
    [InlineData("partition", "policy=majority&a=2", "Unavailable", "2 of 5 votes < majority of 3")]
    [InlineData("pbs", "n=4&r=2", "Breaks", "50% of reads")]
    [InlineData("quorum-inversion", "n=4&write-back=on", "Breaks", "2 after write-back + R 2 ≤ N 4")]
    [InlineData("quorum-inversion", "w=1&write-back=on", "Unavailable", "miss a saved write")]
    [InlineData("raft-election", "w=10&d=10", "Unavailable", "100% of elections")]
    [InlineData("raft-election", "n=3&w=100&d=10", "Unavailable", "19% of elections")]
    [InlineData("read-your-writes", "strategy=leader-window", "Breaks", "2 of 30 reloads")]
    [InlineData("read-your-writes", "strategy=leader-window&window=40&lag=50", "Lucky", "second 40")]
    [InlineData("redlock", "down=3", "Unavailable", "2 of 5 servers are up, and a lock takes 3")]
    [InlineData("shuffle-sharding", "assignment=shuffled&servers=10&size=3", "Holds", "10 choose 3 = 120")]
    [InlineData("stale-leader", "read=lease-slow-clock&clock-rate=0.1", "Lucky", "200 ms on S1's clock ≥ 150")]
    [InlineData("stale-leader", "read=lease-slow-clock&clock-rate=0.1", "Lucky", "earlier read could be stale")]
    [InlineData("version-check", "arrival=lockstep&writers=10", "Holds", "55 attempts")]
    [InlineData("write-skew", "level=serializable", "Holds", "4 need a retry")]
    public void The_result_has_the_expected_outcome_and_numbers(string id, string query, string outcome, string text)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        var widget = new WidgetDefinition(scenario, ShippedContent.Bank.Stories.Single(story => story.Slug == id));

        var frame = WidgetFrame.Create(
            widget, Settings.Read(scenario, query).Settings, settings => scenario.Run(settings, seed: 1));

        Assert.Equal(outcome, frame.Outcome.ToString());
        var shown = string.Concat(frame.Sentence.Concat(frame.Formula).Select(span => span.Text));
        Assert.Contains(text, shown, StringComparison.Ordinal);
    }
}
