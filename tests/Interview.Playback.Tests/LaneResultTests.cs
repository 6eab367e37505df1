using Interview.Architecture.Tests;
using Interview.Playback.Widgets;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

public sealed class LaneResultTests
{
    [Theory]
    [InlineData("arrival-order", "events=4", "Breaks", "18 of the 24")] // 4! - 3!
    [InlineData("cache-race", "policy=delete-twice&stall=3&again=10", "Lucky", "gone in 7 seconds")]
    [InlineData("cache-race", "policy=delete-twice&stall=5&again=5", "Breaks", "Second delete 5 s ≤ stall 5 s")]
    [InlineData("cache-race", "policy=versioned&stall=20&ttl=10", "Holds", "the newer version is gone")]
    [InlineData("continuous-batching", "long=200", "Breaks", "600 tokens")] // 2 batches × 3 slots × 100
    [InlineData("event-time", "count-by=event-time&wait=29", "Breaks", "150 plays arrive too late")] // 5 × 30 s
    [InlineData("fan-out", "slow=10&width=2", "Breaks", "19% of searches")] // 1 - 0.9 × 0.9
    [InlineData("heartbeats", "interval=5&missed=5", "Unavailable", "unnoticed for 25 seconds")]
    [InlineData("hlc", "ahead-b=8", "Breaks", "Sent at 10 = received at 10")]
    [InlineData("lww-skew", "skew=3&tie=lower-id", "Breaks", "ties go to A")]
    [InlineData("monotonic-reads", "routing=sticky-failover&lag-a=9", "Lucky", "less lag: 5 s < 9 s")]
    [InlineData("multi-leader", "rate=2&delay=500", "Breaks", "63.2%")] // 1 - 1/e
    [InlineData("row-lock-readers", "statement=update&isolation=repeatable-read", "Unavailable", "fails")]
    [InlineData("saga", "k=4&retry=off", "Breaks", "partly booked")]
    [InlineData("saga", "pending=on", "Holds", "cancels the hotel, then the flight")]
    [InlineData("schema-change", "lock-timeout=2000", "Breaks", "= 200 queued")]
    [InlineData("schema-change", "lock-timeout=500&rate=300", "Unavailable", "connections run out")] // 150 > 100
    [InlineData("two-phase-commit", "n=4&crash=p4", "Breaks", "3 databases are stuck")]
    [InlineData("two-phase-commit", "crash=p2&replicated=on", "Holds", "both abort")]
    public void The_result_has_the_expected_outcome_and_numbers(string id, string query, string outcome, string text)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        var widget = new WidgetDefinition(scenario, ShippedContent.Bank.Stories.Single(story => story.Slug == id));

        var frame = WidgetFrame.Create(
            widget, Settings.Read(scenario, query).Settings, settings => scenario.Run(settings, seed: 1));

        Assert.Equal(outcome, frame.Outcome.ToString());
        Assert.Contains(
            text,
            string.Concat(frame.Sentence.Concat(frame.Formula).Select(span => span.Text)),
            StringComparison.Ordinal);
    }
}
