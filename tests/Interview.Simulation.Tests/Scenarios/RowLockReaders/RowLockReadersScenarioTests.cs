using Interview.Simulation.Scenarios.RowLockReaders;

namespace Interview.Simulation.Tests.Scenarios.RowLockReaders;

public sealed class RowLockReadersScenarioTests
{
    private static readonly RowLockReadersScenario Scenario = new();

    [Theory]
    [InlineData("reader=1&statement=select", 0, "old value")]
    [InlineData("reader=3&statement=select", 0, "old value")]
    [InlineData("reader=3&statement=select&isolation=repeatable-read", 0, "old value")]
    [InlineData("reader=3&statement=update", 2, "new value")]
    [InlineData("reader=3&statement=update&isolation=repeatable-read", 2, "error 40001")]
    [InlineData("reader=1&statement=select-for-update", 4, "new value")]
    [InlineData("reader=1&statement=select-for-update&isolation=repeatable-read", 4, "error 40001")]
    [InlineData("reader=5&statement=select", 0, "new value")]
    [InlineData("reader=5&statement=update&isolation=repeatable-read", 0, "new value")]
    [InlineData("reader=6&statement=select-for-update", 0, "new value")]
    [InlineData("writer=1&reader=6&statement=update", 0, "new value")]
    [InlineData("writer=2&reader=6&statement=update", 1, "new value")]
    [InlineData("writer=4&reader=2&statement=update", 0, "old value")]
    [InlineData("writer=4&reader=4&statement=update", 5, "new value")]
    public void A_plain_read_never_waits_and_who_needs_the_row_waits_for_the_commit(
        string query, int waits, string outcome)
    {
        var run = Ran.Scenario(Scenario, query);

        Assert.Equal($"{waits}", run.Find("waits")!.Value.Text);
        Assert.Equal(outcome, run.Find("outcome")!.Value.Text);
        Assert.All(run.Verdicts, verdict => Assert.True(verdict.Holds, verdict.Reason));
    }

    [Theory]
    [InlineData("reader=3&statement=update", "111")]
    [InlineData("reader=3&statement=update&isolation=repeatable-read", "110")]
    [InlineData("writer=4&reader=2&statement=update", "111")]
    public void The_row_holds_every_acknowledged_change(string query, string final) =>
        Assert.Equal(final, Ran.Scenario(Scenario, query).Find("final")!.Value.Text);

    /// <summary>T1 locks the row from w until it commits at w + 5, and wins ties.</summary>
    [Fact]
    public void At_every_time_only_who_needs_the_row_while_T1_has_it_waits()
    {
        foreach (var (writer, reader, statement, isRepeatable) in
            from writer in Enumerable.Range(0, 7)
            from reader in Enumerable.Range(0, 7)
            from statement in (string[])["select", "update", "select-for-update"]
            from isRepeatable in (bool[])[false, true]
            select (writer, reader, statement, isRepeatable))
        {
            var level = isRepeatable ? "repeatable-read" : "read-committed";
            var run = Ran.Scenario(
                Scenario, $"writer={writer}&reader={reader}&statement={statement}&isolation={level}");
            var waits = statement != "select" && reader >= writer && reader < writer + 5 ? writer + 5 - reader : 0;

            Assert.Equal($"{waits}", run.Fact("waits"));
            var value = waits > 0 || reader >= writer + 5 ? "new value" : "old value";
            Assert.Equal(waits > 0 && isRepeatable ? "error 40001" : value, run.Fact("outcome"));
        }
    }
}
