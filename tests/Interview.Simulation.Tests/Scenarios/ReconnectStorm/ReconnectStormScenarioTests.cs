using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.ReconnectStorm;

public sealed class ReconnectStormScenarioTests
{
    private const string Id = "reconnect-storm";

    [Theory]
    [InlineData("", "50000", "60", "3000000", "never back", "0", false, false)]
    [InlineData("reconnect=backoff", "50000", "6", "300000", "never back", "0", false, false)]
    [InlineData("reconnect=jitter", "50000", "7", "187500", "15", "0", true, false)]
    [InlineData("reconnect=jitter&wait=9", "5556", "9", "56251", "27", "0", true, false)]
    [InlineData("reconnect=jitter&wait=10", "5000", "0", "50000", "10", "0", true, true)]
    [InlineData("reconnect=jitter&wait=20", "2500", "0", "50000", "20", "0", true, true)]
    [InlineData("reconnect=drain", "2500", "0", "50000", "1", "20", true, true)]
    [InlineData("rejection=0", "50000", "9", "275000", "10", "0", true, false)]
    [InlineData("reconnect=backoff&rejection=0", "50000", "6", "225000", "244", "0", false, false)]
    [InlineData("clients=20000", "20000", "7", "100801", "8", "0", true, false)]
    [InlineData("clients=20000&reconnect=backoff", "20000", "6", "93710", "124", "0", false, false)]
    [InlineData("reconnect=jitter&clients=1000000&wait=60", "16667", "60", "1000000", "300", "0", false, false)]
    public void Phones_that_try_in_the_same_second_keep_each_other_out(
        string query, string peak, string overloaded, string attempts, string offline, string delay, bool isBack,
        bool keepsUp)
    {
        var run = Ran.Scenario(Id, query);

        Assert.Equal([peak, overloaded, attempts, offline, delay], run.Facts.Select(fact => fact.Value.Text));
        Assert.Equal(isBack, run.Verdict("back-in-a-minute").Holds);
        Assert.Equal(keepsUp, run.Verdict("login-keeps-up").Holds);
        Ran.Check(run);
    }

    [Theory]
    [InlineData(50_000, 5_000, 10)]
    [InlineData(50_000, 4_167, 12)]
    [InlineData(1_000_000, 20_000, 50)]
    [InlineData(1_000, 100_000, 60)]
    public void With_enough_jitter_the_last_phone_is_back_at_the_end_of_the_first_round(
        int clients, int capacity, int wait)
    {
        var run = Ran.Scenario(Id, $"reconnect=jitter&clients={clients}&capacity={capacity}&wait={wait}");

        Assert.Equal($"{(clients + wait - 1) / wait}", run.Fact("peak"));
        Assert.Equal($"{wait}", run.Fact("offline"));
        Assert.True(run.Holds());
    }

    [Theory]
    [InlineData(50_000, 5_000)]
    [InlineData(50_001, 5_000)]
    [InlineData(1_000_000, 100)]
    public void If_turning_away_costs_nothing_each_second_admits_as_many_as_the_service_can_do(
        int clients, int capacity) =>
        Assert.Equal(
            $"{(clients + capacity - 1) / capacity}",
            Ran.Fact(Id, $"rejection=0&clients={clients}&capacity={capacity}", "offline"));

    [Fact]
    public void The_run_shows_the_first_three_rounds_and_the_last_one_of_the_minute()
    {
        var events = Ran.Scenario(Id).Trace.Events;

        Assert.Equal(19, events.Length);
        Assert.Equal(
            [5, 18],
            events.Index().Where(item => item.Item.Kind == TraceEventKind.Violation).Select(item => item.Index));
        Assert.Equal(["59", "50,000"], Outline.Stated(events[14].Text));
    }

    [Fact]
    public void A_server_that_drains_restarts_when_all_phones_have_left() => Assert.Equal(
        [
            "Server local",
            "Phones send: 0 50,000 20",
            "Login receive from Phones: 50,000",
            "Login send",
            "Phones receive from Login: 0 {offline = 0}",
            "Server crash",
        ],
        Ran.Lines(Id, "reconnect=drain"));
}
