using System.Net;
using Interview.Questions;
using Interview.Web.Library.Questions;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Site;

[Collection(nameof(SharedApp))]
public sealed class RouteTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData("/", "distributed systems")]
    [InlineData("/questions", "questions")]
    [InlineData("/search", "Search")]
    [InlineData("/bookmarks", "Bookmarks and notes")]
    [InlineData("/keys", "Keyboard shortcuts")]
    [InlineData("/coverage/reports", "Problem reports")]
    [InlineData("/coverage", "Coverage")]
    [InlineData("/coverage/replication", "Replication and quorums")]
    [InlineData("/guides/observability/signals", "Signals: metrics, logs and traces")]
    [InlineData("/guides/resilience/signals", "Signals: metrics, logs and traces")]
    [InlineData("/coverage/quizzes/distributed-systems-30", "Distributed systems in 30 questions")]
    [InlineData("/questions/replication/quorum-overlap", "")]
    [InlineData("/quiz/distributed-systems-30", "Distributed systems in 30 questions")]
    [InlineData("/scenarios", "Scenarios")]
    [InlineData("/scenarios/quorum", "Quorums: can a read miss a write?")]
    [InlineData("/try", "Try your own")]
    [InlineData("/try/history", "linearizable")]
    [InlineData("/try/log", "log")]
    [InlineData("/try/programs", "Change a race")]
    [InlineData("/practice", "Practice")]
    [InlineData("/offline", "Interview isn't running")]
    [InlineData("/progress", "Progress")]
    [InlineData("/guides", "Products and choices")]
    [InlineData("/guides/replication", "Replication and quorums")]
    [InlineData("/mock", "Design a URL shortener")]
    [InlineData("/designs/url-shortener", "Design a URL shortener")]
    [InlineData("/glossary", "Glossary")]
    [InlineData("/sources", "Sources")]
    [InlineData("/plans", "Make a study plan")]
    [InlineData("/account/sign-in", "Sign in")]
    [InlineData("/account/register", "Create account")]
    [InlineData("/account/forgot", "Reset your password")]
    [InlineData("/account/reset", "Choose a new password")]
    [InlineData("/account/confirm", "Confirm your email address")]
    [InlineData("/account/data", "Your data")]
    [InlineData("/api", "API reference")]
    [InlineData("/docs", "Docs")]
    [InlineData("/settings", "Settings")]
    [InlineData("/docs/operating", "")]
    public async Task Every_lasting_address_answers_with_a_page_that_has_one_heading_and_a_title(
        string address, string heading)
    {
        var page = await _browser.Page(address);

        Assert.Contains(heading, Assert.Single(page.QuerySelectorAll("h1")).TextContent, StringComparison.Ordinal);
        Assert.NotEmpty(page.Title!);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task Every_question_of_the_bank_has_a_page_that_names_it()
    {
        var bank = app.Services.GetRequiredService<QuestionBank>();
        Assert.InRange(bank.Questions.Length, 30, int.MaxValue);

        foreach (var question in bank.Questions)
        {
            var page = await _browser.Page(QuestionUrls.Get(question));
            Assert.Equal(question.Title, page.QuerySelector("h1")!.TextContent);
        }
    }

    [Fact]
    public async Task Every_document_has_a_page_that_names_it()
    {
        foreach (var document in app.Services.GetRequiredService<QuestionBank>().Docs)
        {
            var page = await _browser.Page($"/docs/{document.Slug}");
            Assert.Equal(document.Title, page.QuerySelector("h1")!.TextContent);
        }
    }

    [Fact]
    public void Every_endpoint_outside_the_API_has_its_origin_checked()
    {
        var open =
            from endpoint in app.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            where endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods is ["POST"]
            where endpoint.Metadata.GetMetadata<IAntiforgeryMetadata>() is not { RequiresValidation: true }
            select endpoint.RoutePattern.RawText;

        // A design's run changes nothing, and an email's key stands in for the cookie.
        Assert.All(open, route => Assert.Matches(@"^/(api/|designs/\{slug\}/run|emails/off/)", route));
    }

    [Fact]
    public async Task Health_is_told_in_a_word() =>
        Assert.Equal("Healthy", await _browser.GetStringAsync(
            new Uri("/healthz", UriKind.Relative), TestContext.Current.CancellationToken));

    [Theory]
    [InlineData("/questions/replication/no-such-one", "/questions")]
    [InlineData("/questions/nowhere/nothing", "/questions")]
    [InlineData("/quiz/no-such-quiz", "/practice#quizzes")]
    [InlineData("/scenarios/no-such-scenario", "/scenarios")]
    [InlineData("/docs/no-such-document", "/docs")]
    [InlineData("/designs/no-such-design", "/designs")]
    [InlineData("/coverage/no-such-module", "/coverage")]
    [InlineData("/quiz/any/0199f4bb-0000-7000-8000-000000000000", "/progress#scores")]
    [InlineData("/quiz/any/0199f4bb-0000-7000-8000-000000000000/result", "/progress#scores")]
    [InlineData("/quiz/distributed-systems-30/not-an-id", "/questions")]
    [InlineData("/questions/replication", "/questions")]
    [InlineData("/questions/replication/quorum-overlap/more", "/questions")]
    [InlineData("/nowhere", "/questions")]
    [InlineData("/wp-login.php", "/questions")]
    [InlineData("/no-such.css", "/questions")]
    public async Task What_is_not_there_is_said_with_a_way_on(string address, string wayOn)
    {
        var page = await _browser.Page(address, HttpStatusCode.NotFound);

        var main = page.QuerySelector("main")!;
        Assert.Equal("Page not found", main.QuerySelector("h1")!.TextContent);
        Assert.Contains(main.QuerySelectorAll("a"), link => link.GetAttribute("href") == wayOn);
    }

    [Theory]
    [InlineData("/blog/leader-election.html", "leader election")]
    [InlineData("/guides/replication/read_repair", "read repair")]
    [InlineData("/invite/Zk3-x9Qa", "")]
    public async Task A_missing_page_offers_a_search_for_the_words_of_its_address(string address, string words)
    {
        var page = await _browser.Page(address, HttpStatusCode.NotFound);

        Assert.Equal(words, page.QuerySelector("main form[action='/search'] [name=q]")!.GetAttribute("value") ?? "");
    }

    [Fact]
    public async Task The_docs_are_grouped_by_reader_and_each_links_to_its_sections()
    {
        var (list, page) = (await _browser.Page("/docs"), await _browser.Page("/docs/operating"));

        Assert.Equal("/docs/start", list.QuerySelector(".readers a")!.GetAttribute("href"));
        Assert.Equal(
            app.Services.GetRequiredService<QuestionBank>().Docs.Length, list.QuerySelectorAll(".readers a").Length);
        Assert.NotEmpty(page.QuerySelectorAll(".doc-contents a"));
        Assert.Equal(
            page.QuerySelectorAll("article h2").Select(heading => $"/docs/operating#{heading.Id}"),
            page.QuerySelectorAll(".doc-contents a").Select(link => link.GetAttribute("href")));
    }

    [Theory]
    [InlineData("/glossary?q=QUORU", "#found #quorum", "#found #lease")]
    [InlineData("/sources?q=gifford", "#gifford-1979", "#found .pager")]
    public async Task A_part_of_a_word_narrows_a_list_down(string address, string found, string other)
    {
        var page = await _browser.Page(address);

        Assert.NotNull(page.QuerySelector(found));
        Assert.Null(page.QuerySelector(other));
    }

    [Fact]
    public async Task An_address_with_markup_in_it_is_shown_as_text()
    {
        var page = await _browser.Page("/questions/a/%3Cimg%20src=x%3E", HttpStatusCode.NotFound);

        Assert.Empty(page.QuerySelectorAll("main img"));
        Assert.Contains("<img src=x>", page.QuerySelector("main")!.TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/questions")]
    [InlineData("/questions/replication/quorum-overlap")]
    [InlineData("/quiz/distributed-systems-30")]
    [InlineData("/scenarios")]
    [InlineData("/scenarios/quorum")]
    [InlineData("/docs/operating")]
    [InlineData("/docs/question-files")]
    [InlineData("/mock")]
    [InlineData("/designs/news-feed")]
    [Trait("Category", "Slow")]
    public async Task No_page_links_to_a_page_that_is_not_there(string address)
    {
        var page = await _browser.Page(address);

        var targets = page.QuerySelectorAll("a[href^='/']:not(.check-yourself)") // That one redirects to a question.
            .Select(link => link.GetAttribute("href")!.Split('#')[0])
            .Distinct(StringComparer.Ordinal);
        foreach (var target in targets)
        {
            await _browser.Page(target);
        }
    }
}
