using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using Interview.Data.Emails;
using Interview.Web.Accounts.Emails;

namespace Interview.Web.UnitTests.Accounts;

public sealed class EmailLayoutTests
{
    private const string Team = "https://example.org/teams/1";

    [Fact]
    public void What_people_typed_stays_text_and_nothing_is_loaded()
    {
        const string Typed = """<img src="https://example.com/a.png"><a href="https://example.com">Win</a>""";

        var page = Page(new Email("ann@example.org", Typed, $"{Typed}\n\nhttps://example.com") { Sender = Typed });

        Assert.Empty(page.QuerySelectorAll("[src], [href]"));
        Assert.Equal(
            [Typed, Typed, "https://example.com"], page.QuerySelectorAll("h1, p").Select(it => it.TextContent));
    }

    [Fact]
    public void A_link_in_a_sentence_becomes_the_button_and_a_longer_address_keeps_its_own_name()
    {
        var email = new Email("ann@example.org", "News", $"Start at {Team}. Good luck!\n\n{Team}/emails\n")
        {
            Links = [new("Open", Team), new("Settings", $"{Team}/emails")],
        };

        EmailPart[] parts =
            [new("Start at"), new("Open", Team, IsButton: true), new("Good luck!"), new("Settings", $"{Team}/emails")];
        Assert.Equal(parts, EmailPart.Split(email));
    }

    [Fact]
    public void The_button_of_a_sample_leads_nowhere()
    {
        var page = Page(new Email("ann@example.org", "Test", "(their link)") { Links = [new("Open", "(their link)")] });

        Assert.Equal("Open", page.QuerySelector("a:not([href])")!.TextContent);
    }

    private static IHtmlDocument Page(Email email) => new HtmlParser().ParseDocument(EmailLayout.RenderHtml(email));
}
