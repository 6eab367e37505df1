using AngleSharp.Html.Dom;
using Interview.Simulation.Scenarios;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Simulations;

/// <summary>Each choice is a link, so a run can be steered without a script or a circuit.</summary>
[Collection(nameof(SharedApp))]
public sealed class SteeringTests(App app)
{
    private const string Stores = "stores the new value";

    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task Two_transfers_that_each_take_their_first_lock_deadlock()
    {
        var page = await Steer("lock-order", "T1 locks account A");
        Assert.Null(page.IsKept());
        Assert.StartsWith("Holds so far.", page.Words(".standings"), StringComparison.Ordinal);

        page = await _browser.Follow(page, "T2 locks account B");

        Assert.False(page.IsKept());
        Assert.Equal("T2 locks account B.", page.Steps()[^1]);
        Assert.StartsWith("Broken at step 2.", page.Words(".standings"), StringComparison.Ordinal);
        Assert.DoesNotContain("\"type\":\"server\"", page.Source.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Undo_takes_the_last_choice_back() => Assert.Equal(
        ["S2 crashes."], (await Steer("quorum", "S2 crashes", $"S1 {Stores}", "Undo")).Steps());

    [Fact]
    public async Task A_delayed_message_is_overtaken_and_goes_last_when_the_run_plays_on()
    {
        var page = await Steer("arrival-order", "Delay it");
        Assert.Equal("The tablet sends quantity 1.", page.Words("data[data-late]"));

        page = await _browser.Follow(page, "Play on");

        Assert.Equal(
            ["The cart takes quantity 2.", "The cart takes quantity 3.", "The cart takes quantity 1."], page.Steps());
        Assert.Equal((false, "2"), (page.IsKept(), page.Start()));
    }

    [Fact]
    public async Task A_run_that_plays_on_without_faults_can_keep_the_promise() =>
        Assert.True((await Steer("arrival-order", "Play on")).IsKept());

    [Fact]
    public async Task Another_choice_in_the_past_is_a_branch_and_the_same_one_is_not()
    {
        var run = await Steer("quorum", "S2 crashes", $"S1 {Stores}");
        var past = await _browser.Page($"{run.QuerySelector("scenario-page")!.GetAttribute("data-address")}&at=1");

        var (same, branch) = (await _browser.Follow(past, $"S1 {Stores}"), await _browser.Follow(past, "S3 crashes"));

        Assert.Null(same.QuerySelector(".left-runs"));
        Assert.Equal(["S2 crashes.", "S3 crashes."], branch.Steps());
        Assert.Equal(run.Steps(), (await _browser.Follow(branch, "Back to your run of 2 steps")).Steps());
    }

    [Theory]
    [InlineData("Start over")]
    [InlineData("Random run")]
    public async Task A_new_run_links_back_to_the_one_it_replaces(string link) => Assert.Equal(
        ["S2 crashes."], (await Steer("quorum", "S2 crashes", link, "Back to your run of 1 step")).Steps());

    [Fact]
    public async Task A_link_replays_a_run_under_other_settings_as_far_as_it_goes()
    {
        var run = await Steer("quorum?w=1&r=1", $"S1 {Stores}", "The reader asks", "S2 answers");

        var link = run.QuerySelector("scenario-page")!.GetAttribute("data-address")!.Split("run=")[1];
        var stricter = await _browser.Page($"/scenarios/quorum?w=2&follow=yes&was={link}");
        var again = await _browser.Page($"/scenarios/quorum?n=5&follow=yes&was={link}");

        Assert.Equal([$"S1 {Stores}."], stricter.Steps());
        Assert.Contains(
            "Step 2, “The reader asks the replicas”, isn't possible here.",
            stricter.Words(".left-runs"),
            StringComparison.Ordinal);
        Assert.Equal((3, false), (again.Steps().Length, again.IsKept()));
        Assert.Equal(run.Steps(), (await _browser.Follow(stricter, "Back to your run of 3 steps")).Steps());
    }

    [Fact]
    public async Task A_fault_that_cannot_happen_has_its_node_and_a_reason_in_words() => Assert.Equal(
        "With these settings, it only crashes after it has logged the decision.",
        (await Steer("two-phase-commit?crash=p3")).Words("li[data-kind=crash][data-node=Coordinator] span"));

    [Fact]
    public async Task The_servers_of_Raft_show_their_logs()
    {
        var picture = (await _browser.Page("/scenarios/raft-figure8?find=shortest")).Scene().GetProperty("picture");

        Assert.Equal("logs", picture.GetProperty("kind").GetString());
        Assert.Contains("[1*, 2*] term 4", picture.GetRawText(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("was=nonsense&late=x.-1.99999999999&random=many")]
    [InlineData("follow=yes&was=1.quorum.1.1.n_3.ZZZZ")]
    [InlineData("follow=yes&finish=yes&was=1.paxos.1.1..A")]
    public async Task What_cannot_be_used_of_an_edited_address_is_left_out(string query)
    {
        var page = await _browser.Page($"/scenarios/quorum?{query}");

        Assert.Equal("Write 1, read 1", page.Words(".widget-presets [aria-current]"));
        Assert.Null(page.QuerySelector(".left-runs"));
    }

    [Fact]
    [Trait("Category", "Sampled")]
    public async Task Every_scenario_can_be_steered_or_says_why_not()
    {
        foreach (var scenario in Sweep.Sample(ScenarioCatalog.All))
        {
            var page = await _browser.Page($"/scenarios/{scenario.Id}?run=yes&at=0");

            var control = page.QuerySelector("[data-takes-over], .desk .race-grip");
            Assert.Equal(scenario is IPlayableScenario, control is not null);
            Assert.EndsWith(
                ".",
                page.QuerySelector("p.run-bar")?.Words() ?? page.QuerySelector(".desk")!.GetAttribute("data-steering"),
                StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Taking_control_keeps_the_selected_replica_down()
    {
        var page = await Steer("quorum?down=1&selected=1", $"S3 {Stores}");

        var replicas = page.Scene().GetProperty("picture").GetProperty("replicas").EnumerateArray().ToList();
        Assert.Equal([$"S3 {Stores}."], page.Steps());
        Assert.Equal([1, 0, 0], replicas.Select(replica => replica.GetProperty("outages").GetArrayLength()));
        Assert.True(replicas[2].TryGetProperty("writtenAt", out _));
    }

    private async Task<IHtmlDocument> Steer(string scenario, params string[] links) =>
        await _browser.Follow(await _browser.TakeControl(scenario), links);
}
