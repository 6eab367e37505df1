using Bunit;
using Interview.Web.Shared.Controls;

namespace Interview.Web.UnitTests.Shared;

public sealed class KitTests : BunitContext
{
    [Theory]
    [InlineData(0, "0", "-100%")]
    [InlineData(0.25, "25", "-75%")]
    [InlineData(1.0 / 3, "33", "-67%")]
    [InlineData(1, "100", "-0%")]
    public void A_meter_is_as_long_as_its_share_and_says_it(double share, string percent, string offset)
    {
        var meter = Render<Meter>(it => it.Add(shown => shown.Share, share).Add(shown => shown.Label, "Score"));

        Assert.Equal(percent, meter.Find("[aria-label=Score][aria-busy=false]").GetAttribute("aria-valuenow"));
        Assert.Contains($"translateX({offset})", meter.Markup, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("3", 3)]
    [InlineData("1", 1)]
    [InlineData("0", 1)]
    [InlineData("-2", 1)]
    [InlineData("+2", 1)]
    [InlineData(" 2", 1)]
    [InlineData("two", 1)]
    [InlineData("99999999999", 1)]
    [InlineData("", 1)]
    [InlineData(null, 1)]
    public void A_page_that_cannot_be_is_the_first(string? text, int page) => Assert.Equal(page, Pager.ParsePage(text));

    [Theory]
    [InlineData(0, 20, 1)]
    [InlineData(20, 20, 1)]
    [InlineData(21, 20, 2)]
    [InlineData(40, 20, 2)]
    public void A_list_has_as_many_pages_as_it_fills(int total, int size, int pages) =>
        Assert.Equal(pages, Pager.CountPages(total, size));

    [Theory]
    [InlineData(1, 3, null, "/list/2")]
    [InlineData(2, 3, "/list/1", "/list/3")]
    [InlineData(3, 3, "/list/2", null)]
    public void A_pager_leads_one_page_back_and_one_on(int page, int pages, string? before, string? next)
    {
        var pager = Page(page, pages);

        Assert.Equal(before, pager.FindAll("a[rel=prev]").SingleOrDefault()?.GetAttribute("href"));
        Assert.Equal(next, pager.FindAll("a[rel=next]").SingleOrDefault()?.GetAttribute("href"));
    }

    [Fact]
    public void A_single_page_needs_no_pager() => Assert.Empty(Page(1, 1).Markup.Trim());

    private IRenderedComponent<Pager> Page(int page, int pages) => Render<Pager>(it => it
        .Add(shown => shown.Page, page)
        .Add(shown => shown.Pages, pages)
        .Add(shown => shown.Address, number => $"/list/{number}"));
}
