using System.Text.Json;
using Interview.Simulation.Sandbox.Runs;
using Interview.Simulation.Sandbox.Systems;
using Microsoft.AspNetCore.WebUtilities;

namespace Interview.Playback.Tests;

public sealed class SandboxRunTests
{
    public static TheoryData<string> Systems { get; } = [.. SystemKind.All.Select(kind => kind.Id)];

    public static TheoryData<string> WrongRules { get; } =
    [
        .. SystemKind.All.SelectMany(kind =>
            Sweep.Sample(kind.Rules.Skip(1)).Select(rule => $"system={kind.Id}&rule={rule.Id}")),
    ];

    [Theory]
    [MemberData(nameof(Systems))]
    public void A_moment_is_the_same_whichever_stretch_it_is_asked_in(string system)
    {
        var plan = Plan($"system={system}&acts=2000c1_2500x0-2_3000t2_4000s1_5000h0-2");

        var (whole, late) = (new SandboxRun(plan).Play(0, 9000), new SandboxRun(plan).Play(6000, 9000));

        Assert.NotEmpty(late.Flights);
        Assert.Equal(After(6000, whole), After(6000, late));
        Assert.NotEqual(After(6000, whole), After(6000, new SandboxRun(plan with { Seed = 8 }).Play(0, 9000)));
    }

    [Theory]
    [InlineData("raft", "454 writes saved")]
    [InlineData("paxos", "277 values chosen")]
    [InlineData("quorum", "313 writes saved")]
    [InlineData("backup", "666 writes saved")]
    [InlineData("commit", "266 committed")]
    [InlineData("lease", "163 leases granted")]
    [InlineData("swim", "0 declared dead")]
    public void A_link_plays_the_same_ten_minutes_in_every_release(string system, string score)
    {
        var end = new SandboxRun(Plan($"system={system}")).Play(600_000, 600_000);

        Assert.Equal((null, score), (end.Broken, end.Frames[^1].Score));
    }

    [Theory]
    [InlineData("raft")]
    [InlineData("paxos")]
    [InlineData("quorum")]
    [InlineData("backup")]
    [InlineData("commit")]
    [InlineData("lease")]
    public void The_right_rules_keep_their_promises_under_faults_and_continue_afterward(string system)
    {
        var dice = new SandboxRandom(3);
        foreach (var seed in Enumerable.Range(0, 60))
        {
            var plan =
                ViolationSearch.CreateRandomPlan(Plan($"system={system}&servers={3 + (seed % 5)}&seed={seed}"), dice);

            var stretch = new SandboxRun(plan).Play(14_000, 30_000);

            Assert.Null(stretch.Broken);
            Assert.True(stretch.Frames[0].Score != stretch.Frames[^1].Score, $"{seed}: {string.Join('_', plan.Acts)}");
        }
    }

    [Theory]
    [MemberData(nameof(WrongRules))]
    [Trait("Category", "Sampled")]
    public void The_search_breaks_each_wrong_rule_and_needs_every_act_that_it_reports(string settings)
    {
        var found = ViolationSearch.Find(Plan($"{settings}&servers=3"), TestContext.Current.CancellationToken);

        var plan = Plan($"{settings}&servers=3&acts={found.Acts}") with { Seed = found.Seed };
        Assert.NotNull(found.Broken);
        Assert.Equal(found.Broken, new SandboxRun(plan).Play(0, 9000).Broken);
        Assert.All(plan.Acts, act =>
            Assert.Null(new SandboxRun(plan with { Acts = plan.Acts.Remove(act) }).RunUntil(9000).Broken));
    }

    [Fact]
    public void Another_server_leads_after_the_leader_crashes()
    {
        var first = new SandboxRun(Plan("")).Play(3000, 3000).Reigns[^1].Node;

        var stretch = new SandboxRun(Plan($"acts=3000c{first}")).Play(3000, 9000);

        Assert.Equal([first, -1], stretch.Reigns.Take(2).Select(reign => reign.Node));
        Assert.DoesNotContain(stretch.Reigns[^1].Node, new[] { first, -1 });
        Assert.False(stretch.Frames.Last(frame => frame.Node == first).Up);
    }

    [Fact]
    public void A_dropped_message_never_arrives_and_a_delayed_one_arrives_a_second_later()
    {
        var prepare = Commit("").Flights[0];

        var (dropped, delayed) = (Commit("100d0"), Commit("100g0"));

        Assert.Equal((100, prepare.Due + 1000), (dropped.Flights[0].End, delayed.Flights[0].End));
        Assert.Contains(Commit("").News, news => news.Happens == "Transaction 1 commits.");
        Assert.Contains(dropped.News, news => news.Happens == "Transaction 1 aborts.");

        static RunSegment Commit(string acts) => new SandboxRun(Plan($"system=commit&acts={acts}")).Play(0, 2000);
    }

    [Fact]
    public void A_timer_that_is_fired_early_starts_an_election()
    {
        var stretch = new SandboxRun(Plan("acts=10t3")).Play(0, 500);

        Assert.Equal(3, Assert.Single(stretch.Reigns).Node);
    }

    [Fact]
    public void Cuts_that_split_the_network_name_its_sides()
    {
        var stretch = new SandboxRun(Plan("servers=3&acts=5x0-1_5x0-2")).Play(5, 5);

        Assert.Equal("The sides are S1 | S2, S3.", stretch.News[^1].Why);
    }

    private static SandboxPlan Plan(string query) =>
        SandboxPlan.Parse(name => QueryHelpers.ParseQuery(query).GetValueOrDefault(name)).Plan!;

    private static string After(int atMs, RunSegment stretch) => JsonSerializer.Serialize(new
    {
        Looks = stretch.Frames.GroupBy(frame => frame.Node).Select(frames => frames.Last().Look),
        Flights = stretch.Flights.Where(flight => flight.End > atMs),
        stretch.Reigns,
    });
}
