using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Simulations;

[Collection(nameof(SharedApp))]
public sealed class RunSearchTests(App app)
{
    private const string Button = "form.run-bar";
    private const string Panel = "form.run-search";

    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task The_shortest_way_to_break_it_plays_on_the_stage_from_its_start()
    {
        var page = await _browser.Ask(await _browser.TakeControl("lock-order"), Button, "find=shortest");

        Assert.Equal("The shortest way to break it takes 2 steps.", page.Words(".moment h2"));
        Assert.Equal(["T1 locks account A.", "T2 locks account B."], page.Steps());
        Assert.Equal((false, "0"), (page.IsKept(), page.Start()));
        Assert.NotNull(page.QuerySelector("scenario-stage[data-plays]"));
    }

    [Fact]
    public async Task Where_no_run_breaks_it_the_last_card_says_that_this_is_proved()
    {
        var page = await _browser.Ask(await _browser.TakeControl("quorum?w=2&r=2"), Button, "find=shortest");

        Assert.StartsWith(
            "No run breaks it with these settings. The search proved", page.Words(".last p"), StringComparison.Ordinal);
        Assert.Equal($"{page.Moments().Length}", page.Start());
    }

    [Theory]
    [InlineData("find-states=2", "Unknown. The search reached its limit of ")]
    [InlineData("find-steps=1", "Unknown. Up to 1 step nothing breaks it")]
    [InlineData("find-count=yes", "All runs counted.")]
    public async Task A_search_that_stops_early_or_counts_proves_nothing(string query, string said)
    {
        var page = await _browser.Ask(await _browser.TakeControl("lock-order"), Panel, $"find=all-end&{query}");

        Assert.StartsWith(said, page.Words(".outcome"), StringComparison.Ordinal);
        Assert.StartsWith(said, page.Words(".last p"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_search_from_a_step_keeps_the_steps_before_it_and_the_way_back()
    {
        var own = await _browser.Follow(await _browser.Page("/scenarios/lock-order"), "Take control", "T2 locks");

        var page = await _browser.Ask(own, Panel, "find=all-end&find-from=here");

        Assert.Equal(["T2 locks account B.", "T1 locks account A."], page.Steps());
        Assert.Equal(("1", "Back to your run of 1 step"), (page.Start(), page.Words(".left-runs")));
    }
}
