using Interview.Questions.Tests;
using Interview.Web.Library.Search;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library;

/// <summary>A mock interview as a worked design to read.</summary>
public sealed class DesignTests(DesignTests.DesignedApp app) : IClassFixture<DesignTests.DesignedApp>
{
    private const string Address = "/designs/lost-read";
    private const string Link = $"main a[href='{Address}']";

    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task A_design_folds_its_rubrics_and_shows_the_rest()
    {
        var page = await _browser.Page(Address);

        Assert.Equal(
            ["Clarify", "Explain", "Defend", "Drills", "Red flags"],
            page.QuerySelectorAll("main h2").Select(heading => heading.TextContent));
        Assert.Equal("Three of them.", page.QuerySelector("div.asked > div")!.TextContent);
        Assert.Equal(4, page.QuerySelectorAll("details.rubric:not([open])").Length);
        Assert.Equal(3, page.QuerySelectorAll("figure.flow .wide .node").Length);
        Assert.Equal(
            ["Mid-level", "Senior", "Staff"], page.QuerySelectorAll("dl dt").Select(level => level.TextContent));
        Assert.NotNull(page.QuerySelector("main a.button[href^='/scenarios/quorum?n=3&w=1&r=1']"));
    }

    [Fact]
    public async Task A_design_with_only_a_flow_has_a_diagram_of_it_on_its_page_and_in_words()
    {
        var page = await _browser.Page(Address);

        string[] names = ["Client", "S1", "S2"];
        Assert.Equal(names, page.QuerySelectorAll("growing-diagram .upright .name").Select(name => name.TextContent));
        Assert.Equal("A write. Client to S1 to S2", page.QuerySelector(".in-words li")!.TextContent);
    }

    [Theory]
    [InlineData("/mock")]
    [InlineData("/mock/lost-read")]
    public async Task Before_a_round_the_diagram_names_no_part_of_the_answer(string address) =>
        Assert.Empty((await _browser.Page(address)).QuerySelectorAll(".diagram text"));

    [Fact]
    public async Task Guides_lists_the_designs_and_Mocks_offers_to_read_or_try_each()
    {
        var guides = await _browser.Page("/designs");
        var list = await _browser.Page("/mock");

        Assert.Equal("/designs", guides.QuerySelector(".topics [aria-current]")!.GetAttribute("href"));
        Assert.Equal(Address, guides.QuerySelector(".shelf li a")!.GetAttribute("href"));
        Assert.Equal("lost-read", list.QuerySelector(".mock-start [name=mock]")!.GetAttribute("value"));
        Assert.Equal(
            [Address, "/mock/lost-read"],
            list.QuerySelectorAll("td > .mock-ways a").Select(link => link.GetAttribute("href")));
    }

    [Theory]
    [InlineData("challenge")]
    [InlineData("run")]
    public async Task The_URLs_of_a_run_that_is_not_offered_lead_to_the_design(string page)
    {
        using var response = await _browser.GetAsync(
            new Uri($"{Address}/{page}", UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.EndsWith(Address, response.Target(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task It_opens_no_circuit() =>
        Assert.DoesNotContain("\"type\":\"server\"", await _browser.GetStringAsync(
            new Uri(Address, UriKind.Relative), TestContext.Current.CancellationToken), StringComparison.Ordinal);

    [Theory]
    [InlineData("/mock")]
    [InlineData("/scenarios/quorum")]
    [InlineData("/search?q=lost+read")]
    [InlineData("/search?q=stale&in=designs")]
    public async Task Lists_scenarios_and_the_search_lead_to_it(string address)
    {
        app.Services.GetRequiredService<BankSearch>().Build();

        Assert.NotNull((await _browser.Page(address)).QuerySelector(Link));
    }

    [Fact]
    public async Task It_can_be_bookmarked()
    {
        using var kept = await _browser.Submit(Address, "main form.keep", ("bookmark", "on"));

        Assert.Equal($"{Address}#keep-design-lost-read", kept.Target());
        Assert.NotNull((await _browser.Page("/bookmarks")).QuerySelector(Link));
    }

    /// <summary>A small bank with a mock interview.</summary>
    public sealed class DesignedApp : SmallApp
    {
        public DesignedApp()
        {
            Bank.Write("mocks/lost-read.md", Samples.Mock);
        }
    }
}
