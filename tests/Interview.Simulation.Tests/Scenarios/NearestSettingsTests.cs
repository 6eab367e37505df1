using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios;

/// <summary>Checks the search for the nearest settings against closed forms.</summary>
public sealed class NearestSettingsTests
{
    [Theory]

    // The overlap is max(0, W + R - N).
    [InlineData("quorum", "n=3&w=2&r=2", "overlap", "0", "n=4")]
    [InlineData("quorum", "n=3&w=2&r=2", "overlap", "2", "n=2")]
    [InlineData("quorum", "n=7&w=4&r=4", "overlap", "2", "n=6")]
    [InlineData("quorum", "n=7&w=4&r=4", "overlap", "3", "n=5")]
    [InlineData("quorum", "n=3&w=1&r=1", "overlap", "2", "w=2&r=3")]

    // C(3 - w, r) of the C(3, r) read sets miss. For r = 1, that's 2/3 if w = 1, and 1/3 if w = 2.
    [InlineData("quorum", "n=3&w=1&r=1", "miss", "1/3", "w=2")]
    [InlineData("quorum", "n=3&w=1&r=1", "miss", "33 %", "w=2")]

    // Reads only: from r to w - 1 replicas are up.
    [InlineData("quorum", "n=3&w=1&r=1", "works", "reads only", "w=2&down=2")]

    // (2n)!/2^n schedules, of which n! are right; in one atomic step none is wrong.
    [InlineData("lost-update", "clients=2", "right", "6", "clients=3")]
    [InlineData("lost-update", "clients=2", "right", "24", "clients=4")]
    [InlineData("lost-update", "clients=4", "schedules", "6", "clients=2")]
    [InlineData("lost-update", "clients=2", "wrong", "0", "style=atomic-increment")]

    // The same order in both transactions never deadlocks.
    [InlineData("lock-order", "", "deadlocks", "0", "t1=ba")]
    [InlineData("lock-order", "t1=ab&t2=ab", "deadlocks", "2", "t1=ba")]

    // A majority of n survives floor((n - 1) / 2) crashes; an odd n is more available than n - 1.
    [InlineData("cluster-size", "n=4", "tolerance", "2", "n=5")]
    [InlineData("cluster-size", "n=4", "tolerance", "0", "n=2")]
    [InlineData("cluster-size", "n=4", "tolerance", "4", "n=9")]
    [InlineData("cluster-size", "n=4", "last-voter-helps", "yes", "n=3")]
    public void The_fewest_parameters_change_by_the_least(
        string scenario, string query, string fact, string answer, string changes)
    {
        var found = Find(scenario, query, fact, answer);

        Assert.Equal(
            changes, string.Join('&', found.Changes.Select(change => $"{change.Parameter.Name}={change.To}")));
        Assert.True(Ran.Value(scenario, found.Settings!.Query, fact).IsMatchedBy(answer));
        Assert.All(found.Changes, change => Assert.Equal(
            change.From, Settings.Read(ScenarioCatalog.Find(scenario)!, query).Settings.Text(change.Parameter.Name)));
    }

    [Fact]
    public void Where_no_settings_say_it_all_nearby_are_tried()
    {
        // Three parameters of two values: three settings differ in one of them, and three in two.
        var found = Find("lock-order", "", "executions", "100");

        Assert.Null(found.Settings);
        Assert.Empty(found.Changes);
        Assert.Equal(6, found.Tried);
    }

    [Fact]
    public void A_reason_why_there_is_no_number_is_no_answer()
    {
        // With 200 arrivals per second and a capacity of 100, the backlog never drains.
        Assert.Equal("never", Ran.Fact("backlog", "later=200", "drain"));
        Assert.Null(Find("backlog", "", "drain", "never").Settings);
    }

    [Fact]
    public void No_more_settings_are_tried_than_the_budget_allows_and_none_when_cancelled()
    {
        var scenario = ScenarioCatalog.Find("backlog")!;
        var settings = Settings.Read(scenario, "").Settings;
        NearestSettings Find(string fact, int budget, bool isCancelled) => NearestSettings.Find(
            scenario, settings, fact, "123456789", new CancellationToken(isCancelled), budget);

        Assert.Equal(400, Find("drain", NearestSettings.DefaultMaxRuns, isCancelled: false).Tried);
        Assert.Equal(3, Find("drain", 3, isCancelled: false).Tried);
        Assert.Equal(0, Find("drain", 3, isCancelled: true).Tried);
        Assert.Throws<ArgumentException>(() => Find("no-fact", 3, isCancelled: false));
    }

    [Fact]
    public void Equal_questions_have_equal_answers()
    {
        foreach (var scenario in ScenarioCatalog.All)
        {
            var settings = Settings.Read(scenario, "").Settings;
            var fact = scenario.Predictions[0].Fact;

            var (one, other) = (Try(scenario, settings, fact), Try(scenario, settings, fact));

            Assert.Equal((one.Settings, one.Tried), (other.Settings, other.Tried));
            Assert.InRange(one.Changes.Length, 0, 2);
        }
    }

    private static NearestSettings Try(IScenario scenario, Settings settings, string fact) =>
        NearestSettings.Find(scenario, settings, fact, "7", CancellationToken.None, maxRuns: 5);

    private static NearestSettings Find(string id, string query, string fact, string answer)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        return NearestSettings.Find(
            scenario, Settings.Read(scenario, query).Settings, fact, answer, CancellationToken.None);
    }
}
