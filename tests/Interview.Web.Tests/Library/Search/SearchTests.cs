using Interview.Questions;
using Interview.Web.Library.Questions;
using Interview.Web.Library.Search;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace Interview.Web.Tests.Library.Search;

[Collection(nameof(SharedApp))]
public sealed class SearchTests
{
    /// <summary>The link of a row in the list of questions.</summary>
    private const string Row = ".question-row a";

    private readonly App _app;
    private readonly HttpClient _browser;

    public SearchTests(App app)
    {
        (_app, _browser) = (app, app.CreateClient());
        app.Services.GetRequiredService<BankSearch>().Build();
    }

    private QuestionBank Bank => _app.Services.GetRequiredService<QuestionBank>();

    [Theory]
    [InlineData("topic=nowhere/nothing", "“nowhere/nothing”")]
    [InlineData("kind=essay", "“essay”")]
    [InlineData("level=9", "“9”")]
    [InlineData("level=0", "“0”")]
    [InlineData("level=two", "“two”")]
    [InlineData("topic=%3Cscript%3Ealert(1)%3C/script%3E", "“<script>alert(1)</script>”")]
    public async Task A_value_that_means_nothing_is_said_and_left_out(string query, string says)
    {
        var page = await _browser.Page($"/questions?{query}");

        var notice = Assert.Single(page.QuerySelectorAll("main .callout"));
        Assert.Contains(says, notice.TextContent, StringComparison.Ordinal);
        Assert.Equal($"{Bank.Questions.Length:N0} questions", page.QuerySelector("h1")!.TextContent);
    }

    [Theory]
    [InlineData("page=999", true)]
    [InlineData("page=99999999999999999999", false)]
    [InlineData("page=-1", false)]
    [InlineData("page=0", false)]
    [InlineData("page=two", false)]
    public async Task A_page_that_is_not_there_becomes_one_that_is(string query, bool isLast)
    {
        var pages = (Bank.Questions.Length + 19) / 20;

        var page = await _browser.Page($"/questions?{query}");

        Assert.Contains(
            $"Page {(isLast ? pages : 1)} of {pages}",
            page.QuerySelector(".pager")!.TextContent,
            StringComparison.Ordinal);
        Assert.NotEmpty(page.QuerySelectorAll(Row));
    }

    [Fact]
    public async Task The_pages_together_list_every_question_once()
    {
        var listed = new List<string>();
        for (var next = "/questions"; next is not null;)
        {
            var page = await _browser.Page(next);
            listed.AddRange(page.QuerySelectorAll(Row).Select(link => link.GetAttribute("href")!.Split('?')[0]));
            next = page.QuerySelector("a[rel=next]")?.GetAttribute("href");
        }

        Assert.Equal(Bank.Questions.Select(QuestionUrls.Get).Order(), listed.Order());
    }

    [Fact]
    public async Task Words_with_markup_stay_words()
    {
        var page = await _browser.Page("/questions?q=%3Cscript%3Ealert(1)%3C/script%3E%22%20onfocus=%22x");

        Assert.DoesNotContain(page.QuerySelectorAll("script"), script => script.TextContent.Length > 0);
        var field = page.QuerySelector("input[type=search]")!;
        Assert.Equal("<script>alert(1)</script>\" onfocus=\"x", field.GetAttribute("value"));
        Assert.False(field.HasAttribute("onfocus"));
        Assert.Matches(@"^\w+ questions$", page.QuerySelector("h1")!.TextContent);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task Each_tab_counts_what_it_leads_to_whatever_narrows_down_the_questions()
    {
        var page = await _browser.Page("/search?q=quorum&in=questions&level=2");

        var tabs = page.QuerySelectorAll("#filter-in a");
        Assert.InRange(tabs.Length, 4, Enum.GetValues<SearchCategory>().Length + 1);
        foreach (var tab in tabs)
        {
            var count = (await _browser.Page(tab.GetAttribute("href")!)).QuerySelector(".count")!.TextContent;
            Assert.Equal(tab.QuerySelector("small")!.TextContent, count.Trim().Split(' ')[0]);
        }
    }

    [Fact]
    public async Task Only_scenarios_have_a_preview()
    {
        var page = await _browser.Page("/search?q=quorum");

        var scenarios = page.QuerySelectorAll("#results td > a[href^='/scenarios/']");
        Assert.NotEmpty(scenarios);
        Assert.Equal(
            scenarios.Select(link => $"{link.GetAttribute("href")}/still.json"),
            page.QuerySelectorAll("stage-still").Select(preview => preview.GetAttribute("src")));
    }

    [Fact]
    public async Task A_guide_a_scenario_a_question_and_a_term_are_found_by_one_word()
    {
        var page = await _browser.Page("/search?q=quroum");

        var found = page.QuerySelectorAll(".data-list td > a").Select(link => link.GetAttribute("href"));
        Assert.Superset(
            new HashSet<string?>
            {
                "/guides/replication/quorum", "/scenarios/quorum", "/questions/replication/quorum-overlap",
                "/glossary#quorum",
            },
            found.ToHashSet(StringComparer.Ordinal));
        Assert.All(page.QuerySelectorAll("mark"), mark =>
            Assert.StartsWith("quorum", mark.TextContent, StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    public async Task A_search_before_the_words_are_read_says_so_and_a_list_does_not_wait_for_them()
    {
        await using var started = _app.WithWebHostBuilder(host => host.ConfigureTestServices(services =>
            services.RemoveAll<IHostedService>().AddSingleton(new BankSearch(Bank))));
        using var browser = started.CreateClient();

        var search = await browser.Page("/search?q=quorum");
        var list = await browser.Page("/questions");

        Assert.Equal("/search?q=quorum", search.QuerySelector(".callout[role=status] a")!.GetAttribute("href"));
        Assert.Null(search.QuerySelector(".count"));
        Assert.Equal($"{Bank.Questions.Length:N0} questions", list.QuerySelector("h1")!.TextContent);
    }

    [Fact]
    public async Task A_subject_gives_the_questions_of_its_topics()
    {
        var asked = Bank.Questions.Count(question => Bank.FindTopic(question.Topic)!.Subject.Slug == "resilience");

        var page = await _browser.Page("/questions?topic=resilience&status=new");

        var topics = page.QuerySelectorAll(".question-row div + .count").Select(cell => cell.TextContent.Trim());
        var inSubject = Bank.Questions.Select(question => Bank.FindTopic(question.Topic)!)
            .Where(topic => topic.Subject.Slug == "resilience");
        Assert.Equal(20, topics.Count(title => inSubject.Any(topic => topic.Title == title)));
        Assert.StartsWith($"{asked} questions on ", page.QuerySelector("h1")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_next_page_keeps_what_is_looked_for()
    {
        var page = await _browser.Page("/questions?q=read&kind=single-choice");

        var next = page.QuerySelector("a[rel=next]");
        Assert.NotNull(next);
        Assert.Equal("/questions?q=read&kind=single-choice&page=2", next.GetAttribute("href"));
    }
}
