using Interview.Simulation.Scenarios.Drills;

namespace Interview.Simulation.Tests.Scenarios.Drills;

public sealed class HistoryDrillTests
{
    [Theory]
    [InlineData("A 0..100 write x 1; B 10..20 read x -> 1; C 30..40 read x -> 1", "linearizable")]
    [InlineData("A 0..100 write x 1; B 10..20 read x -> 1; C 30..40 read x -> 0", "sequential")]
    [InlineData("A 0..10 write x 1; A 20..30 read x -> 0", "neither")]
    [InlineData("A 0..10 enqueue q 1; A 20..30 enqueue q 2; B 40..50 dequeue q -> 2", "neither")]
    [InlineData("A 0..10 add c 1; B 0..10 add c 1; A 20..30 read c -> 2", "linearizable")]
    public void A_history_has_the_strongest_class_that_fits(string history, string word)
    {
        var drill = new ConsistencyDrill(history, asksSequential: true);

        Assert.Equal([word], drill.Finding.Right);
        Assert.Contains(drill.Words, known => known.Name == word);
        Assert.All(drill.Finding.Reasons, reason => Assert.EndsWith(".", reason, StringComparison.Ordinal));
    }

    // A new-old inversion: the two reads contradict each other, and the write matters because it was read.
    [Fact]
    public void The_reason_is_the_smallest_contradiction()
    {
        var drill = new ConsistencyDrill(
            "A 0..100 write x 1; B 10..20 read x -> 1; C 30..40 read x -> 0; D 0..5 read y -> 0",
            asksSequential: false);

        Assert.Equal(["not-linearizable"], drill.Finding.Right);
        var reason = Assert.Single(drill.Finding.Reasons);
        Assert.Contains("B: read x, gets 1 (10 to 20)", reason, StringComparison.Ordinal);
        Assert.Contains("C: read x, gets 0 (30 to 40)", reason, StringComparison.Ordinal);
        Assert.DoesNotContain("read y", reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ax1 ry / ay1 rx", "write-skew")]
    [InlineData("rx ax1 / rx ax2 / rx12", "lost-update")]
    [InlineData("!ax1 / rx1", "aborted-read")]
    [InlineData("ax1 ax2 / rx1 / rx12", "intermediate-read")]
    [InlineData("ax1 ry1 / ay1 rx1", "circular-flow")]
    [InlineData("ax1 ay1 / rx1 ry / rx1 ry1", "read-skew")]
    [InlineData("ax1 ay1 / ax2 ay2 / rx12 ry21", "write-cycle")]
    [InlineData("ax1 / rx1 ay1 / ry1", "none")]
    public void Transactions_show_the_anomaly_of_the_textbook(string history, string word)
    {
        var drill = new AnomalyDrill(history);

        Assert.Equal(word, drill.Finding.Right[0]);
        Assert.Contains(drill.Words, known => known.Name == word);
        Assert.NotEmpty(drill.Finding.Reasons);
    }

    [Theory]
    [InlineData("")]
    [InlineData("# nothing")]
    [InlineData("A 0..10 add x 1; B 0..10 enqueue x 1")]
    [InlineData("A 0..10 enqueue q 1; B 0..10 read q -> 1")]
    [InlineData("A 10..0 read x -> 1")]
    public void A_history_that_means_nothing_is_refused(string history) =>
        Assert.Throws<FormatException>(() => new ConsistencyDrill(history, asksSequential: true));

    [Fact]
    public void A_prediction_is_right_if_it_says_the_fact()
    {
        var (scenario, settings) = Drilled.Set("quorum?n=3&w=2&r=2&down=2");
        var drill = new PredictDrill(scenario, settings, "works");

        Assert.Contains("neither", drill.Choices);
        Assert.True(drill.IsRight("Neither "));
        Assert.False(drill.IsRight("both"));
        Assert.Throws<ArgumentException>(() => new PredictDrill(scenario, settings, "nothing"));
    }
}
