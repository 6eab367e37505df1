namespace Interview.Questions.Tests;

public sealed class GuideTests : IDisposable
{
    private const string Path = "guides/replication/quorum.md";

    private const string Beginning = """
        It is a set of replicas.

        [Two of three](/scenarios/quorum?n=3&w=2&r=2)


        """;

    private static readonly string Filler = string.Join(' ', Enumerable.Repeat("word", 180));

    private static readonly string Good = $"""
        ---
        summary: Sets that meet.
        sources: [gifford-1979]
        ---
        {Beginning}## Why it matters

        {Filler}

        ## The trade-off

        Each has a price.

        ## Say

        - "Sets meet."

        ## Don't say

        - "It is a majority."

        """;

    private static readonly string Long = Good.Replace(
        "## Say",
        """
        ## It happened

        A replica was lost.

        ## When they push back

        ### "Why three?"

        - **Mid-level:** One can fail.
        - **Senior:** Two *overlap*.

        ## Numbers

        - **2 of 3**: a majority.

        ## Say
        """,
        StringComparison.Ordinal);

    private readonly ContentFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_guide_is_that_of_the_topic_which_its_path_names()
    {
        var bank = _folder.Write(Path, Good).Load();

        var guide = Assert.Single(bank.Guides);
        Assert.Empty(bank.Faults);
        Assert.Equal(("replication/quorum", "Sets that meet."), (guide.Topic, guide.Summary));
        Assert.Equal("gifford-1979", Assert.Single(guide.Sources).Source.Key);
        Assert.Contains(new FigurePart("quorum?n=3&w=2&r=2", "Two of three"), guide.Parts);
    }

    [Fact]
    public void The_last_heading_may_be_written_in_full() =>
        Assert.Single(_folder.Write(Path, Good.Replace("Don't", "Do not", StringComparison.Ordinal)).Load().Guides);

    [Theory]
    [InlineData("## Say", "## Tell", 17, "The heading \"Tell\" appears where \"Say\" is expected.")]
    [InlineData("## The trade-off\n\nEach has a price.\n\n", "", 13, "The heading \"Say\" appears where \"The")]
    [InlineData("## Don't say\n\n- \"It is a majority.\"\n", "", 19, "The heading \"Don't say\" is missing.")]
    [InlineData("\n- \"It is a majority.\"\n", "", 21, "There is nothing under \"Don't say\".")]
    [InlineData(Beginning, "", 5, "The guide does not say what its topic is.")]
    [InlineData("[Two of three](/scenarios/quorum?n=3&w=2&r=2)", "Two of three.", 5, "The guide has no picture.")]
    [InlineData("word word word word ", "", 5, "The guide has 26 words, not counting pictures and Say")]
    [InlineData("word word ", "word word word word ", 5, "The guide has 380 words, not counting pictures")]
    [InlineData("[gifford-1979]", "[giford-1979]", 3, "The source \"giford-1979\" is unknown.")]
    [InlineData("[gifford-1979]", "[]", 3, "No source is named.")]
    [InlineData("summary: Sets that meet.\n", "", 2, "The key \"summary\" is missing.")]
    public void A_fault_of_a_guide_is_named_with_its_line(string good, string bad, int line, string problem)
    {
        var bank = _folder.Write(Path, Good.Replace(good, bad, StringComparison.Ordinal)).Load();

        Assert.Contains(
            bank.Faults,
            fault => (fault.File, fault.Line) == (Path, line)
                && fault.Problem.StartsWith(problem, StringComparison.Ordinal));
        Assert.Empty(bank.Guides);
    }

    [Fact]
    public void A_long_guide_is_cut_at_its_headings_and_its_levels_and_numbers_are_labels()
    {
        var guide = Assert.Single(_folder.Write(Path, Long).Load().Guides);

        Assert.True(guide.IsLong);
        Assert.Equal(
            [
                "the-30-second-answer", "an-example", "why-it-matters", "the-trade-off", "it-happened",
                "when-they-push-back", "numbers", "say", "dont-say",
            ],
            guide.Passages.Select(passage => passage.Place));
        Assert.IsType<FigurePart>(guide.Passages[1].Parts[^1]);
        Assert.Equal(
            "<h3 id=\"why-three\">&quot;Why three?&quot;</h3><dl><div><dt>Mid-level</dt><dd>One can fail.</dd></div>"
            + "<div><dt>Senior</dt><dd>Two <em>overlap</em>.</dd></div></dl>",
            Html(guide.Passages[5].Parts));
        Assert.Equal("<dl><div><dt>2 of 3</dt><dd>a majority.</dd></div></dl>", Html(guide.Passages[6].Parts));
    }

    [Fact]
    public void A_list_with_an_item_that_has_no_label_stays_a_list()
    {
        var text = Long.Replace(": a majority.", ": a majority.\n- **Five** is <more>.", StringComparison.Ordinal);

        var numbers = Html(Assert.Single(_folder.Write(Path, text).Load().Guides).Passages[6].Parts);

        Assert.Contains("<li><strong>Five</strong> is &lt;more&gt;.</li>", numbers, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("word word ", "word word word word ", null)]
    [InlineData("word word ", "w w w w w w w w w w ", "pictures and Say lines. Write 180 to 900.")]
    [InlineData("## Numbers\n", "", "The heading \"Say\" appears where \"Numbers\" is expected.")]
    [InlineData("A replica was lost.", "### Lost",
        "The heading \"Lost\" appears where \"When they push back\" is expected.")]
    public void A_long_guide_has_all_its_headings_and_up_to_900_words(string good, string other, string? problem)
    {
        var bank = _folder.Write(Path, Long.Replace(good, other, StringComparison.Ordinal)).Load();

        Assert.Equal(problem is null ? 1 : 0, bank.Guides.Length);
        Assert.Contains(problem ?? "", string.Join('\n', bank.Faults), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("[Each](/guides/replication#quorum) has a price.", "/guides/replication/quorum")]
    [InlineData("[Each] has a price.\n\n[Each]: /guides/replication#quorum", "/guides/replication/quorum")]
    [InlineData("[Each](/guides/replication) has a price.", "/guides/replication")]
    [InlineData("[Each](https://example.com/guides/a#b) has a price.", "https://example.com/guides/a#b")]
    public void A_link_to_the_place_of_a_guide_leads_straight_to_its_page(string text, string address)
    {
        var bank = _folder.Write(Path, Good.Replace("Each has a price.", text, StringComparison.Ordinal)).Load();

        Assert.Contains($"<a href=\"{address}\"", Html(Assert.Single(bank.Guides).Parts), StringComparison.Ordinal);
    }

    [Fact]
    public void Lint_says_to_remove_a_key_that_has_no_effect()
    {
        _folder.Write(Path, Good.Replace("sources:", "interview: { mock: chat }\nsources:", StringComparison.Ordinal));

        var fault = Assert.Single(_folder.Load().Faults);

        Assert.Equal("The key \"interview\" is unknown.", fault.Problem);
        Assert.StartsWith("Correct it, or remove it.", fault.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void A_guide_for_no_topic_is_a_fault()
    {
        var faults = _folder.Write("guides/replication/qorum.md", Good).Load().Faults;

        Assert.Equal(
            "guides/replication/qorum.md:1: The topic \"replication/qorum\" is unknown. "
            + "Choose one from topics.yaml, or add it there.",
            Assert.Single(faults).ToString());
    }

    [Theory]
    [InlineData("/guides/replication", true)]
    [InlineData("/guides/replication#quorum", true)]
    [InlineData("/guides/replication#qorum", false)]
    [InlineData("/guides/replication/quorum", true)]
    [InlineData("/guides/replication/qorum", false)]
    [InlineData("/guides/repl", false)]
    public void A_link_to_a_guide_names_a_subject_and_maybe_a_topic(string address, bool leads)
    {
        var faults = _folder.Write(Path, Good.Replace("Each has", $"[Each]({address}) has", StringComparison.Ordinal))
            .Load().Faults;

        Assert.Equal(leads, faults.IsEmpty);
    }

    private static string Html(IEnumerable<DocumentPart> parts) =>
        string.Concat(parts.OfType<TextPart>().Select(part => part.Text.Html));
}
