using System.Globalization;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds.SingleChoice;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Site;

/// <summary>Lists are filtered, sorted, and paged by their links and a plain form: no script runs here.</summary>
[Collection(nameof(SharedApp))]
public sealed class ListTests(App app)
{
    private const int MoreThanAPage = 21;

    private readonly HttpClient _browser = app.CreateClient();

    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    private IEnumerable<Question> OfManyTopics => Bank.Questions.OfType<SingleChoiceQuestion>()
        .Where(question => question.Family is null)
        .DistinctBy(question => question.Topic, StringComparer.Ordinal)
        .Take(MoreThanAPage);

    [Theory]
    [InlineData("/questions")]
    [InlineData("/bookmarks")]
    [InlineData("/mock")]
    [InlineData("/coverage")]
    [InlineData("/coverage/replication")]
    [InlineData("/coverage/quizzes/consensus")]
    public async Task A_list_needs_no_circuit_no_style_element_and_no_whole_load(string address)
    {
        await _browser.StartQuiz();
        await _browser.Answer("replication/quorum-overlap", ("answer", "0"));
        await Bookmark("question/replication/quorum-overlap");
        using var request = new HttpRequestMessage(HttpMethod.Get, address);
        request.Headers.Accept.ParseAdd("text/html; blazor-enhanced-nav=on");

        using var answer = await _browser.SendAsync(request, TestContext.Current.CancellationToken);

        var page = await answer.Page();
        Assert.NotEmpty(Cells(page));
        Assert.DoesNotContain("\"type\":\"server\"", page.Source.Text, StringComparison.Ordinal);
        Assert.Empty(page.QuerySelectorAll("style, [style]:not([class*=mud-]), [data-enhance-nav], main :disabled"));
        Assert.DoesNotContain(page.Files(), file => file.Contains("mud", StringComparison.OrdinalIgnoreCase));
        Assert.DoesNotContain(
            "'self' 'unsafe", answer.Headers.GetValues("Content-Security-Policy").Single(),
            StringComparison.Ordinal);
        Assert.True(answer.Headers.Contains("blazor-enhanced-nav"));
    }

    [Theory]
    [InlineData("/mock", "Minutes", "/mock?sort=-minutes")]
    [InlineData("/coverage", "Topics", "/coverage?sort=-topics")]
    [InlineData("/coverage", "Minutes", "/coverage?quizzes-sort=-minutes")]
    [InlineData("/coverage/replication", "Level", "/coverage/replication?sort=-level")]
    public async Task A_title_sorts_its_column_up_then_down_and_then_no_more(string address, string column, string up)
    {
        var page = await _browser.Page(address);
        Assert.Empty(page.QuerySelectorAll("[aria-sort]"));
        Assert.Equal(up, SortLink(page, column));

        var rising = await _browser.Page(up);
        var falling = await _browser.Page(SortLink(rising, column));

        Assert.Equal("ascending", Head(rising, column).GetAttribute("aria-sort"));
        Assert.Equal("descending", Head(falling, column).GetAttribute("aria-sort"));
        Assert.Single(falling.QuerySelectorAll("[aria-sort]"));
        Assert.Equal(Figures(rising, column).Order(), Figures(rising, column));
        Assert.Equal(Figures(falling, column).OrderDescending(), Figures(falling, column));
        Assert.True(Figures(rising, column)[0] < Figures(falling, column)[0]);
        Assert.Equal(address, SortLink(falling, column));
    }

    [Theory]
    [InlineData("/coverage/replication?show=unproved&sort=-question")]
    public async Task The_next_page_goes_on_in_the_same_order_and_a_filter_starts_again(string address)
    {
        var first = await _browser.Page(address);
        var second = await _browser.Page(Next(first));

        Assert.Equal($"{address}&page=2", Next(first));
        Assert.Equal(20, Cells(first).Length);
        string[] titles = [.. Cells(first), .. Cells(second)];
        Assert.Equal(titles.Order(StringComparer.InvariantCulture), titles);
        Assert.All(
            second.QuerySelectorAll("a.chip, th a").Select(link => link.GetAttribute("href")),
            link => Assert.DoesNotContain("page=", link, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_form_sends_what_was_typed_and_chosen_with_the_chips()
    {
        var page = await _browser.Page(
            "/questions?q=read&topic=replication/quorum&level=2&status=new&page=2");

        var form = Assert.IsType<IHtmlFormElement>(page.QuerySelector("main form[method=get]"), exactMatch: false);

        Assert.Equal("/questions", form.GetAttribute("action"));
        Assert.NotNull(form.QuerySelector("[type=submit]"));
        Assert.Equal(
            ["q=read", "topic=replication/quorum", "status=new", "level=2", "kept="],
            form.QuerySelectorAll("[name]").Select(field =>
                $"{field.GetAttribute("name")}={(field.QuerySelector("[selected]") ?? field).GetAttribute("value")}"));
    }

    [Fact]
    public async Task A_chip_counts_what_it_leaves_of_what_the_others_leave()
    {
        await _browser.Answer("replication/quorum-overlap", ("answer", "0"));
        await Bookmark("question/replication/quorum-overlap");
        await Bookmark("question/replication/quorum-two-down");

        var bookmarked = await Follow(await _browser.Page("/questions"), "Bookmarked 2");
        var untried = await Follow(bookmarked, "New 1");

        Assert.Equal(["Two of three replicas are down"], Cells(untried));
        Assert.Equal(["New 1", "Bookmarked 1"], untried.QuerySelectorAll(".chip[aria-current]").Select(Text));
        Assert.Equal("/questions?status=new", Chip(untried, "Bookmarked 1").GetAttribute("href"));
    }

    [Fact]
    public async Task Bookmarks_are_filtered_and_paged()
    {
        foreach (var question in OfManyTopics)
        {
            await Bookmark($"question/{question.Id}");
        }

        var first = await Follow(await _browser.Page("/bookmarks"), $"Bookmarked {MoreThanAPage}");
        var second = await _browser.Page(Next(first));

        Assert.Equivalent(OfManyTopics.Select(topic => topic.Title), Cells(first).Concat(Cells(second)), strict: true);
        var none = await Follow(first, "With notes 0");
        Assert.Equal("/bookmarks", none.QuerySelector(".none a")!.GetAttribute("href"));
    }

    [Fact]
    public async Task Mock_interviews_are_filtered_by_their_kind()
    {
        var designs = Bank.Mocks.Where(mock => mock.IsDesign).Select(mock => mock.Title).ToList();

        var page = await Follow(await _browser.Page("/mock"), $"Design a system {designs.Count}");

        Assert.Equivalent(designs, Cells(page), strict: true);
    }

    [Fact]
    public async Task The_figures_of_a_quiz_are_filtered_and_sorted()
    {
        var page = await _browser.Page("/coverage/quizzes/consensus?sort=question");

        Assert.Equal(
            Bank.FindQuiz("consensus")!.Questions.Select(question => question.Title)
                .OrderDescending(StringComparer.InvariantCulture),
            Cells(page));
        var none = await Follow(page, "To review 0");
        Assert.Equal("No question needs a review.", Text(none.QuerySelector(".none p")!));
    }

    [Fact]
    public async Task One_visitors_address_is_in_no_link_that_another_gets()
    {
        var own = await _browser.Page("/scenarios?from=ada");
        var others = await app.CreateClient().Page("/scenarios");

        Assert.NotEmpty(own.QuerySelectorAll("main a[href*='from=ada']"));
        Assert.Empty(others.QuerySelectorAll("main a[href*='from=ada']"));
    }

    private static string Text(IElement element) => element.TextContent.Trim();

    private static string[] Cells(IHtmlDocument page) =>
    [
        .. page.QuerySelectorAll(".data-list, .link-rows").Last(IsMain)
            .QuerySelectorAll("td:first-child > a, .question-row a").Select(Text),
    ];

    /// <summary>Identifies the main list. Other lists prefix their sort parameter.</summary>
    private static bool IsMain(IElement list) => list.QuerySelector("th a[href*='-sort=']") is null;

    private static string Next(IHtmlDocument page) => page.QuerySelector("a[rel=next]")!.GetAttribute("href")!;

    private static IElement Head(IHtmlDocument page, string column) =>
        page.QuerySelectorAll(".data-list th").Single(head => Text(head) == column);

    private static string SortLink(IHtmlDocument page, string column) =>
        Head(page, column).QuerySelector("a")!.GetAttribute("href")!;

    private static int[] Figures(IHtmlDocument page, string column)
    {
        var head = Head(page, column);
        var index = head.ParentElement!.Children.ToList().IndexOf(head);
        return
        [
            .. head.Closest("table")!.QuerySelectorAll("tbody tr")
                .Select(row => Text(row.Children[index]))
                .Select(text => char.IsLetter(text[0])
                    ? Enumerable.Range(1, 5).Single(level => LevelLabels.GetLabel(level) == text)
                    : int.Parse(text, CultureInfo.InvariantCulture)),
        ];
    }

    private static IElement Chip(IHtmlDocument page, string text) =>
        page.QuerySelectorAll("a.chip").Single(chip => Text(chip) == text);

    private Task<IHtmlDocument> Follow(IHtmlDocument page, string chip) =>
        _browser.Page(Chip(page, chip).GetAttribute("href")!);

    private async Task Bookmark(string item)
    {
        using var kept = await _browser.Submit(
            "/questions/replication/quorum-overlap", "main form.keep", ("item", item), ("bookmark", "on"));
    }
}
