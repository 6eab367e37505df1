namespace Interview.Simulation.Tests.Scenarios.Heartbeats;

public sealed class HeartbeatsScenarioTests
{
    private const string Id = "heartbeats";

    [Theory]
    [InlineData("loss=5&missed=1", "20")]
    [InlineData("loss=5&missed=2", "420")]
    [InlineData("loss=5&missed=3", "8420")]
    [InlineData("loss=1&missed=3", "1010100")]
    [InlineData("loss=10&missed=3", "1110")]
    [InlineData("loss=0&missed=3", "never")]
    [InlineData("loss=2&missed=4", "6377550")]
    [InlineData("loss=5&missed=4", "168420")]
    [InlineData("loss=20&missed=10", "12207030")]
    [InlineData("loss=1&missed=1", "100")]
    public void So_many_heartbeats_lie_between_false_alarms(string query, string heartbeats) =>
        Assert.Equal(heartbeats, Ran.Fact(Id, query, "between-alarms"));

    [Theory]
    [InlineData(5, "11.51")]
    [InlineData(8, "18.42")]
    [InlineData(12, "27.63")]
    public void Phi_reaches_its_threshold_after_so_many_seconds(int phi, string seconds) =>
        Assert.Equal(seconds, Ran.Fact(Id, $"phi={phi}&interval=1", "phi-time"));

    [Theory]
    [InlineData(2, "1.000")]
    [InlineData(5, "1.463")]
    [InlineData(10, "1.530")]
    [InlineData(3, "1.333")]
    [InlineData(50, "1.573")]
    [InlineData(128, "1.578")]
    public void Swim_takes_so_many_periods(int members, string periods) =>
        Assert.Equal(periods, Ran.Fact(Id, $"members={members}", "swim-periods"));

    [Theory]
    [InlineData("missed=3&interval=1", "3")]
    [InlineData("missed=3&interval=0.1", "0.3")]
    [InlineData("missed=10&interval=2.5", "25")]
    [InlineData("detector=phi", "18.42")]
    public void A_dead_node_is_suspected_after_that_silence(string query, string seconds) =>
        Ran.Says(seconds, Id, query, "detection");

    [Theory]
    [InlineData("pause=2.999", "no")]
    [InlineData("pause=3", "yes")]
    [InlineData("pause=0.3&interval=0.1", "yes")]
    [InlineData("pause=18&detector=phi", "no")]
    [InlineData("pause=18.5&detector=phi", "yes")]
    public void A_pause_is_suspected_from_the_detection_time_on(string query, string suspected) =>
        Assert.Equal(suspected, Ran.Fact(Id, query, "pause-suspected"));

    [Fact]
    public void Silence_of_18_intervals_makes_phi_8_so_18_heartbeats_must_be_lost() =>
        Ran.Says("275941052631578947368420", Id, "detector=phi", "between-alarms");

    /// <summary>8420 s and 20 s are both less than a day; 168,420 s are nearly two.</summary>
    [Theory]
    [InlineData(1, false)]
    [InlineData(3, false)]
    [InlineData(4, true)]
    public void At_a_loss_of_5_percent_it_takes_four_missed_heartbeats_to_be_wrong_less_than_once_a_day(
        int missed, bool holds) =>
        Assert.Equal(holds, Ran.Holds(Id, $"loss=5&missed={missed}&pause=0", "live-kept"));

    [Fact]
    public void A_single_lost_heartbeat_is_enough_when_none_may_miss()
    {
        Assert.False(Ran.Holds(Id, "missed=1", "live-kept"));
        Assert.Equal(
            "watcher violation: 1 {live = suspected}",
            Ran.Lines(Id, "missed=1&pause=0").First(line => line.Contains(" violation", StringComparison.Ordinal)));
    }

    [Fact]
    public void The_verdicts_give_their_reasons_in_numbers() => Assert.Equal(
        [
            "A node that dies right after a heartbeat is suspected 3 s later, within the 20 s allowed.",
            "With a loss rate of 5%, 3 heartbeats in a row are lost once in 2.3 hours on average, more often than once "
            + "a day. A pause of 2 s is not suspected: the detector waits 3 s.",
        ],
        Ran.Scenario(Id, "").Verdicts.Select(verdict => verdict.Reason));
}
