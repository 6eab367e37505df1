using Interview.Questions;
using Interview.Questions.Tests;
using Interview.Web.Library.Search;

namespace Interview.Web.UnitTests.Library.Search;

public sealed class BankSearchTests : IDisposable
{
    private readonly ContentFolder _folder = new ContentFolder()
        .Write("questions/replication/overlap.md", Samples.SingleChoice)
        .Write("questions/replication/several.md", Samples.MultipleChoice)
        .Write("questions/replication/claim.md", Samples.TrueFalse)
        .Write("questions/replication/number.md", Samples.Numeric)
        .Write("synonyms.yaml", "synonyms:\n  - pair, couple of nodes\n")
        .Write("glossary.yaml", """
            fencing token:
              says: A number that serialises writers.
              topic: replication/quorum
              also: [sequencer]
            """);

    private readonly QuestionBank _bank;
    private readonly BankSearch _search;

    public BankSearchTests()
    {
        _bank = _folder.Load();
        _search = new BankSearch(_bank);
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("pairs", "Which pairs meet")]
    [InlineData("PAIRS meeting", "Which pairs meet")]
    [InlineData("what is a valid lock?", "How long a lock holds")]
    [InlineData("sequencer", "fencing token")]
    [InlineData("every replica", "What W+R>N guarantees")]
    public void All_words_of_a_text_are_found_in_any_of_their_forms(string words, string first) =>
        Assert.Equal(first, Find($"?q={words}").Entries[0].Title);

    [Theory]
    [InlineData("linearisable", "Overlap and order")]
    [InlineData("linaerizable", "Overlap and order")]
    [InlineData("serialize", "fencing token")]
    [InlineData("fencign", "fencing token")]
    public void A_slip_and_a_British_spelling_find_what_was_meant(string words, string found) =>
        Assert.Equal(found, Assert.Single(Find($"?q={words}&topic=replication").Entries).Title);

    [Theory]
    [InlineData("drift")]
    [InlineData("9.778")]
    [InlineData("linearizability")]
    [InlineData("disagree")]
    [InlineData("majority")]
    [InlineData("exceed")]
    public void What_is_said_after_the_answer_finds_no_question(string words)
    {
        var found = Find($"?in=questions&q={words}");

        // The claim itself says "linearizable", which is the same word.
        Assert.Empty(found.Entries.Where(entry => entry.Title != "Overlap and order"));
    }

    [Theory]
    [InlineData("?topic=replication&kind=single-choice&level=3", "What W+R>N guarantees")]
    [InlineData("?topic=replication/quorum&level=2", "Overlap and order, Which pairs meet")]
    [InlineData("?kind=numeric", "How long a lock holds")]
    [InlineData("?kind=numeric&level=1", "")]
    [InlineData("?in=glossary", "fencing token")]
    [InlineData("?q=quorums&in=glossary", "fencing token")]
    public void Filters_narrow_it_down_together(string address, string found) =>
        Assert.Equal(found, string.Join(", ", Find(address).Entries.Select(entry => entry.Title)));

    [Theory]
    [InlineData("Can you explain which pairs of shoes meet?")]
    [InlineData("a couple of nodes")]
    [InlineData("pai")]
    public void A_sentence_a_synonym_and_the_start_of_a_word_find_the_question(string words) =>
        Assert.Equal("Which pairs meet", Find($"?q={words}").Entries[0].Title);

    [Theory]
    [InlineData("\"[(*?~ AND OR NOT")]
    [InlineData("title:* || {a TO z}")]
    [InlineData("the")]
    [InlineData("\0\ud800")]
    public void No_text_is_an_error(string words) => Assert.Empty(Find($"?q={Uri.EscapeDataString(words)}").Entries);

    [Fact]
    public void The_words_are_marked_and_what_is_far_from_them_is_cut()
    {
        var (before, after) = (string.Concat(Enumerable.Repeat("and so on ", 50)), new string('x', 300));

        var excerpt = SearchExcerpt.Build(["Nothing here.", $"{before}until two quorums meet {after}"], ["quorum"]);

        Assert.Equal("quorums", Assert.Single(excerpt, stretch => stretch.IsMarked).Text);
        Assert.InRange(excerpt.Sum(stretch => stretch.Text.Length), 50, 250);
    }

    [Fact]
    public void A_passage_is_quoted_from_the_prose_that_has_the_words_beyond_the_title()
    {
        var passage = new SearchPassage("How it works", "", "Kafka is a log.\nkafka --rebalance\nGroups rebalance.");

        var excerpt = SearchExcerpt.Build(passage, "Kafka", ["kafka", "rebalanc"]);

        Assert.Equal("Groups rebalance.", string.Concat(excerpt.Select(segment => segment.Text)));
    }

    [Fact]
    public void A_word_is_found_after_a_longer_one_that_ends_with_it()
    {
        var excerpt = SearchExcerpt.Build(["A worker stops.\nShould it release its lease?"], ["leas"]);

        Assert.Equal("lease", Assert.Single(excerpt, segment => segment.IsMarked).Text);
    }

    [Fact]
    public void A_text_without_words_has_an_empty_excerpt() =>
        Assert.Equal("", Assert.Single(SearchExcerpt.Build([""], ["quorum"])).Text);

    [Fact]
    public void What_means_nothing_is_said_once_each()
    {
        var query = SearchQuery.Parse(_bank, only: null, "?in=attic&topic=replic&kind=essay&level=6&page=-1");

        Assert.Equal(4, query.Notices.Length);
        Assert.Equal(1, query.Page);
        Assert.Equal(5 + SearchableTools.All.Length, _search.Find(query).Entries.Length);
    }

    [Fact]
    public void The_address_of_a_page_keeps_every_filter_and_hides_nothing_in_it()
    {
        const string Address = "?q=a%26b%3Dc&in=questions&topic=replication&kind=numeric&level=4&page=3";

        Assert.Equal($"/search{Address}", SearchQuery.Parse(_bank, only: null, Address).GetPageUrl(3));
        Assert.Equal("/questions", SearchQuery.Parse(_bank, SearchCategory.Questions, "").GetPageUrl(1));
        Assert.Equal(
            SearchQuery.MaxTextLength, SearchQuery.Parse(_bank, null, $"?q={new string('a', 999)}").Text.Length);
    }

    [Fact]
    public void A_topic_lists_the_questions_of_a_topic_that_is_nested_in_it()
    {
        using var folder = new ContentFolder()
            .Write("topics.yaml", """
                modules:
                  - slug: replication
                    title: Replication
                    topics:
                      - { slug: replication/quorum, title: Quorums }
                      - { slug: replication/quorum/sloppy, title: Sloppy quorums }
                """)
            .Write("questions/replication/overlap.md", Samples.SingleChoice.Replace(
                "topic: replication/quorum", "topic: replication/quorum/sloppy", StringComparison.Ordinal));
        var bank = folder.Load();
        var query = SearchQuery.Parse(bank, SearchCategory.Questions, "?topic=replication/quorum");

        var entry = Assert.Single(new BankSearch(bank).Find(query).Entries);

        Assert.Equal("replication/quorum", query.Topic);
        Assert.Contains("replication/quorum/sloppy", entry.Topics, StringComparer.Ordinal);
    }

    private SearchMatches Find(string address) => _search.Find(SearchQuery.Parse(_bank, only: null, address));
}
