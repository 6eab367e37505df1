using Interview.Simulation.Scenarios.LockOrder;

namespace Interview.Simulation.Tests.Scenarios.LockOrder;

public sealed class LockOrderScenarioTests
{
    private static readonly LockOrderScenario Scenario = new();

    [Theory]
    [InlineData("t1=ab&t2=ba", 4, 2, 2, 0)]
    [InlineData("t1=ba&t2=ab", 4, 2, 2, 0)]
    [InlineData("t1=ab&t2=ab", 2, 0, 2, 0)]
    [InlineData("t1=ba&t2=ba", 2, 0, 2, 0)]
    [InlineData("t1=ab&t2=ba&detector=on", 4, 0, 4, 2)]
    [InlineData("t1=ab&t2=ab&detector=on", 2, 0, 2, 0)]
    public void Different_orders_deadlock_in_half_of_the_executions_unless_one_is_aborted(
        string query, int executions, int deadlocks, int completed, int aborts)
    {
        var run = Ran.Scenario(Scenario, query);

        Assert.Equal(
            [$"{executions}", $"{deadlocks}", $"{completed}", $"{aborts}"],
            ((string[])["executions", "deadlocks", "completed", "aborts"]).Select(name => run.Find(name)!.Value.Text));
        Ran.Check(run);
    }

    [Fact]
    public void In_a_deadlock_both_ask_and_wait() => Assert.Equal(
        [
            "T1 send", "store receive from T1: T2", "T2 send", "store receive from T2: T1",
            "store violation: T1 T2 T2 T1",
        ],
        Ran.Scenario(Scenario, "").Lines().Skip(8));

    [Fact]
    public void In_the_same_order_the_second_waits_while_the_first_works()
    {
        var told = Ran.Scenario(Scenario, "t2=ab").Lines();

        Assert.Equal("store receive from T2: T1", told[5]);
        Assert.Equal("T1 send", told[10]);
        Assert.Equal("store send: T2", told[14]);
        Assert.Equal(24, told.Length);
    }
}
