using Interview.Web.Library.Search;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library.Search;

[Collection(nameof(SharedApp))]
public sealed class SearchRankingTests(App app)
{
    [Theory]
    [InlineData("Explain the CAP theorem", "/guides/failures/cap")]
    [InlineData("Design a distributed rate limiter", "/designs/rate-limiter")]
    [InlineData("Design a chat system", "/designs/chat")]
    [InlineData("kafka architecture", "/lookup/kafka")]
    [InlineData("postgres master slave replication", "/guides/replication/single-leader")]
    [InlineData("nearby friends", "/guides/storage/geo-index")]
    [InlineData("Design Uber", "/designs/ride-matching")]
    [InlineData("delete my data", "/docs/privacy")]
    [InlineData("What is a quorum?", "/glossary#quorum")]
    [InlineData("define ACID", "/glossary#ACID")]
    [InlineData("consistant hashing", "/guides/partitioning/consistent-hashing")]
    public void The_page_that_answers_it_comes_first(string text, string url) =>
        Assert.Equal(url, Find(text).Entries[0].Address);

    [Theory]
    [InlineData("xqzzy blorf")]
    [InlineData("weather in Paris")]
    [InlineData("zebra crossing")]
    [InlineData("How do I knit a woolen scarf?")]
    public void Nonsense_finds_nothing(string text) => Assert.Empty(Find(text).Entries);

    [Fact]
    public void A_model_answer_is_searched_but_not_shown()
    {
        var found = Find("LFU");

        var entry = Assert.Single(found.Entries, entry => entry.Question?.Id == "load/explain-sizing-and-eviction");
        Assert.DoesNotContain(SearchExcerpt.Build(entry.Texts(), found.Forms), segment => segment.IsMarked);
    }

    [Theory]
    [InlineData("/guides?q=master+slave", "/guides/replication/single-leader")]
    [InlineData("/scenarios?q=2PC", "/scenarios/two-phase-commit")]
    public async Task The_lists_use_the_same_search(string list, string first) => Assert.Equal(
        first, (await app.CreateClient().Page(list)).QuerySelector("#found section a")!.GetAttribute("href"));

    private SearchMatches Find(string text) =>
        app.Services.GetRequiredService<BankSearch>().Find(new SearchQuery { Text = text });
}
