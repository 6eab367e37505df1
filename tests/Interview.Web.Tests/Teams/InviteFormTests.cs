using AngleSharp.Dom;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Teams;

public sealed class InviteFormTests(SmallApp app) : IClassFixture<SmallApp>
{
    private const string Ann = "Ann <ann@example.org>";
    private const string Both = "Ann <ANN@example.org>\nBen <ben@example.org>";

    [Theory]
    [InlineData("", 1)]
    [InlineData("skip", 2)]
    [InlineData("again", 3)]
    public async Task Who_is_invited_already_is_invited_again_only_after_a_question(string answer, int invited)
    {
        var (owner, page) = await Assessment();
        using var first = await owner.Sends(page, "invite", ("people", Ann));

        using var asked = await owner.Sends(page, "invite", ("people", Both));
        using var answered = await owner.Sends(page, "invite", ("people", Both), ("known", answer));

        var question = await asked.Page();
        Assert.Equal("ANN@example.org: Invited", question.QuerySelector("[role=alert] li")!.TextContent);
        Assert.Equal(["skip", "again"], question.QuerySelectorAll("button[name=known]").Select(Value));
        Assert.Equal(invited, Listed(await answered.Page()).Length);
    }

    [Fact]
    public async Task Extra_time_is_added_to_an_invitation_and_its_link_stays()
    {
        var (owner, page) = await Assessment();
        using var invited = await owner.Sends(page, "invite", ("people", Ann));
        var shown = await invited.Page();
        var link = new Uri(Value(shown.QuerySelector("#invitation-link")!)).AbsolutePath;
        var candidate = Value(shown.QuerySelector("select[name=candidate] option")!);

        using var wrong = await owner.Sends(page, "extra", ("candidate", candidate), ("minutes", "-5"));
        using var set = await owner.Sends(page, "extra", ("candidate", candidate), ("minutes", "15"));

        Assert.Contains("from 0 to 1440", await wrong.Text(), StringComparison.Ordinal);
        Assert.Equal(page, set.Target());
        var offer = await app.CreateClient().Page(link);
        Assert.Contains("45 minutes", offer.Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Candidates_come_fifty_on_a_page_and_a_change_stays_on_its_page()
    {
        var (owner, page) = await Assessment();
        using var invited = await owner.Sends(page, "invite", ("people", People(52)));

        var first = await owner.Browser.Page(page);
        var second = await owner.Browser.Page($"{page}?page=9");
        var last = Value(second.QuerySelectorAll("button[form=withdraw]")[^1]);
        using var withdrawn = await owner.Browser.Submit($"{page}?page=2", "#withdraw", ("candidate", last));

        Assert.Equal((50, "52 invited"), (Listed(first).Length, first.QuerySelector("#invited")!.TextContent));
        Assert.Equal($"{page}?page=2", first.QuerySelector("a[rel=next]")!.GetAttribute("href"));
        Assert.Equal(["p51@example.org", "p52@example.org"], Listed(second));
        Assert.Equal(2, second.QuerySelectorAll("select[name=candidate] option").Length);
        Assert.Equal($"{page}?page=2", withdrawn.Target());
        Assert.Single((await owner.Browser.Page($"{page}?page=2")).QuerySelectorAll("button[form=withdraw]"));
    }

    [Fact]
    public async Task Somebody_on_another_page_is_found_and_is_known_to_be_invited()
    {
        var (owner, page) = await Assessment();
        using var invited = await owner.Sends(page, "invite", ("people", $"{People(50)}\nÉva <eva@example.org>"));

        using var again = await owner.Sends(page, "invite", ("people", "Éva <eva@example.org>"));

        Assert.Equal(["eva@example.org"], Listed(await owner.Browser.Page($"{page}?q=%C3%A9v")));
        Assert.Empty(Listed(await owner.Browser.Page($"{page}?q=%25")));
        Assert.Equal("eva@example.org: Invited", (await again.Page()).QuerySelector("[role=alert] li")!.TextContent);
    }

    [Theory]
    [InlineData("renew", "candidate")]
    [InlineData("open", "most")]
    [InlineData("invite", "other")]
    public async Task A_field_that_means_nothing_changes_nothing(string form, string field)
    {
        var (owner, page) = await Assessment();

        using var sent = await owner.Sends(page, form, (field, "?"));

        var shown = await sent.Page();
        Assert.Equal("Invite candidates", shown.QuerySelector("h1")!.TextContent);
        Assert.Empty(shown.QuerySelectorAll("#invited, #invitation-link, #public-link"));
    }

    private static string People(int count) =>
        string.Join('\n', Enumerable.Range(1, count).Select(number => $"Some Name <p{number}@example.org>"));

    private static string[] Listed(IDocument page) =>
        [.. page.QuerySelectorAll("#listed small:first-of-type").Select(address => address.TextContent)];

    private static string Value(IElement element) => element.GetAttribute("value")!;

    private async Task<(Member Owner, string Page)> Assessment()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        return (owner, await owner.Assesses(team, await owner.Publishes(team)));
    }
}
