using Interview.Web.Library.Search;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library.Search;

[Collection(nameof(SharedApp))]
public sealed class SearchRankingTests(App app)
{
    private BankSearch Search => app.Services.GetRequiredService<BankSearch>();

    [Theory]
    [InlineData("Design a ride sharing app", "/designs/ride-matching")]
    [InlineData("Design a messaging app", "/designs/chat")]
    [InlineData("Design a food ordering app", "/designs/food-delivery")]
    [InlineData("Design a concert ticketing site", "/designs/reservation")]
    [InlineData("Design a stock brokerage", "/designs/stock-exchange")]
    [InlineData("Design Twitter", "/designs/news-feed")]
    [InlineData("reddit", "/designs/news-feed")]
    [InlineData("Design Spotify", "/designs/video-streaming")]
    [InlineData("Design Figma", "/designs/collaborative-editor")]
    [InlineData("pastebin", "/designs/url-shortener")]
    [InlineData("design a scalable URL shortener", "/designs/url-shortener")]
    [InlineData("design a rate lim", "/designs/rate-limiter")]
    public async Task The_dialog_shows_a_design_in_any_wording_and_does_not_deny_it(string words, string design)
    {
        var (status, urls) = await OpenDialog(words);

        Assert.DoesNotContain("No worked design", status, StringComparison.Ordinal);
        Assert.Contains(design, urls, StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("Design a parking lot", "parking lot"), InlineData("Design an elevator", "elevator")]
    public async Task The_dialog_admits_a_missing_design_without_hiding_the_results(string words, string system)
    {
        var (status, urls) = await OpenDialog(words);

        Assert.Equal($"No worked design mentions “{system}”.", status);
        Assert.Contains(Find(words).Entries[0].Address, urls, StringComparer.Ordinal);
        Assert.Contains("/guides/technique/answer-shape", urls, StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("Explain the CAP theorem", "/guides/failures/cap")]
    [InlineData("Design a distributed rate limiter", "/designs/rate-limiter")]
    [InlineData("Design a chat system", "/designs/chat")]
    [InlineData("SLA", "/guides/observability/slo-error-budget")]
    [InlineData("kafka architecture", "/lookup/kafka")]
    [InlineData("postgres master slave replication", "/guides/replication/single-leader")]
    [InlineData("nearby friends", "/guides/storage/geo-index")]
    [InlineData("Design Uber", "/designs/ride-matching")]
    [InlineData("delete my data", "/docs/privacy")]
    [InlineData("What is a quorum?", "/glossary#quorum")]
    [InlineData("define ACID", "/glossary#ACID")]
    [InlineData("consistant hashing", "/guides/partitioning/consistent-hashing")]
    [InlineData("Distributed systems in 30 questions", "/quiz/distributed-systems-30")]
    [InlineData("30 question quiz", "/quiz/distributed-systems-30")]
    [InlineData("one focused week", "/plans/one-week")]
    [InlineData("take an exam", "/quiz/exam")]
    [InlineData("sandbox", "/sandbox")]
    [InlineData("How do you make a service highly available?", "/guides/fundamentals/fault-tolerance")]
    [InlineData("What are the four conditions for deadlock?", "/guides/concurrency/deadlock")]
    [InlineData("What metrics would you monitor?", "/guides/observability/signals")]
    public void The_page_that_answers_it_comes_first(string text, string url) =>
        Assert.Equal(url, Find(text).Entries[0].Address);

    [Theory]
    [InlineData("xqzzy blorf")]
    [InlineData("croissants in Paris")]
    [InlineData("zebra foal")]
    [InlineData("How do I knit a woolen scarf?")]
    public void Nonsense_finds_nothing(string text) => Assert.Empty(Find(text).Entries);

    [Theory]
    [InlineData("How do components communicate in a distributed system?", "/guides/fundamentals/http-rest-rpc")]
    [InlineData("Design a Slack-like team messaging system with channels", "/designs/chat")]
    [InlineData("How does your system handle a 10x traffic spike?", "/guides/resilience/load-shedding")]
    [InlineData("How do you troubleshoot a slow SQL query?", "/lookup/postgresql")]
    [InlineData("two users change the same thing at the same time", "/guides/concurrency/lost-update")]
    [InlineData("Redis is single-threaded, so why is its throughput so high?", "/lookup/redis")]
    public void A_question_in_other_words_finds_its_page_in_the_top_three(string text, string url) =>
        Assert.Contains(Find(text).Entries.Take(3), entry => entry.Address == url);

    [Theory]
    [InlineData("Why is Kafka fast?")]
    [InlineData("Should it be consistent (CP) or available (AP)?")]
    [InlineData("What does middleware do?")]
    [InlineData("Why not a consistent-hash ring?")]
    [InlineData("Download or delete your data")]
    public async Task A_result_quotes_its_passage_and_links_to_it(string heading)
    {
        Search.Build();
        var browser = app.CreateClient();
        var results = await browser.Page($"/search?q={Uri.EscapeDataString(heading)}");

        var passage = results.QuerySelectorAll(".passage")
            .First(each => each.TextContent.Contains(heading, StringComparison.Ordinal));
        var url = passage.ParentElement!.QuerySelector("a")!.GetAttribute("href")!.Split('#');
        var target = (await browser.Page(url[0])).GetElementById(url[1])!;

        Assert.Contains(heading, target.TextContent, StringComparison.Ordinal);
        Assert.InRange(passage.TextContent.Length - heading.Length, 100, 500);
    }

    [Fact]
    public async Task The_dialog_quotes_the_same_passage_as_the_page()
    {
        Search.Build();
        var browser = app.CreateClient();

        var dialog = await browser.Page("/search/results?q=Why+is+Kafka+fast");
        var page = await browser.Page("/search?q=Why+is+Kafka+fast");

        var quoted = dialog.QuerySelector("[role=option] .passage")!.TextContent.Trim();
        Assert.InRange(quoted.Length, 100, 500);
        Assert.Contains(quoted, page.QuerySelector(".passage")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_subject_that_matches_nothing_is_named()
    {
        Search.Build();

        var page = await app.CreateClient().Page("/search?q=design+tinder");

        Assert.Matches(@"Nothing matches “tinder”\.\s*0 results", page.QuerySelector("#results")!.TextContent);
    }

    [Fact]
    public void A_model_answer_is_searched_but_not_shown()
    {
        var found = Find("LFU");

        var entry = Assert.Single(found.Entries, entry => entry.Question?.Id == "load/explain-sizing-and-eviction");
        Assert.DoesNotContain(SearchExcerpt.Build(entry.Texts(), found.Forms), segment => segment.IsMarked);
    }

    [Fact]
    public async Task The_list_of_scenarios_uses_the_same_search() => Assert.Equal(
        "/scenarios/two-phase-commit",
        (await app.CreateClient().Page("/scenarios?q=2PC")).QuerySelector("#found section a")!.GetAttribute("href"));

    [Theory]
    [InlineData("Read index", "Raft: reads"), InlineData("Quorum loss", "Majorities")]
    [InlineData("Scatter-gather", "Work across shards")]
    public void An_ideas_name_leads_with_its_topic(string name, string title) =>
        Assert.Equal(title, Find(name).Entries[0].Title);

    private async Task<(string Status, List<string> Urls)> OpenDialog(string words)
    {
        Search.Build();
        var dialog = await app.CreateClient().Page($"/search/results?q={Uri.EscapeDataString(words)}");
        var urls = dialog.QuerySelectorAll("[role=option]")
            .Select(option => option.GetAttribute("href")!.Split('#')[0]);
        return (dialog.QuerySelector("[role=status]")!.TextContent, [.. urls]);
    }

    private SearchMatches Find(string text) => Search.Find(new SearchQuery { Text = text });
}
