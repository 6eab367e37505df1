using AngleSharp.Dom;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedSmallApps))]
public sealed class InviteFormTests(SmallApp app)
{
    private const string Ann = "Ann <ann@example.org>";
    private const string Both = "Ann <ANN@example.org>\nBen <ben@example.org>";

    [Theory]
    [InlineData(0, "Ann,Ann")]
    [InlineData(1, "Ann,Ben")]
    public async Task A_known_address_with_another_name_is_a_question(int choice, string names)
    {
        const string Ben = "Ben <ann@example.org>";
        var (owner, page) = await Assessment();
        using var first = await owner.Sends(page, "invite", ("people", Ann));

        using var asked = await owner.Sends(page, "invite", ("people", Ben), ("known", "again"));
        var answer = Value((await asked.Page()).QuerySelectorAll("[name=same]")[choice]);
        using var edited = await owner.Sends(page, "invite", ("people", "Cy <ann@example.org>"), ("same", answer));
        Assert.Single(Listed(await owner.OpenList(page)));
        using var answered = await owner.Sends(page, "invite", ("people", Ben), ("same", answer), ("known", "again"));

        var listed = (await owner.OpenList(page)).QuerySelectorAll(".name-cell b");
        Assert.Equal(names.Split(','), listed.Select(name => name.TextContent));
    }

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
        Assert.Equal(invited, Listed(await owner.OpenList(page)).Length);
    }

    [Fact]
    public async Task Extra_time_is_added_to_an_invitation_and_its_link_stays()
    {
        var (owner, page) = await Assessment();
        using var invited = await owner.Sends(page, "invite", ("people", Ann));
        var shown = await invited.Page();
        var link = new Uri(Value(shown.QuerySelector("#invitation-link")!)).AbsolutePath;
        var candidate = Member.FindCandidate(await owner.OpenList(page));
        var editor = $"{Member.GetListUrl(page)}?edit={candidate}";

        using var wrong = await owner.Sends(editor, "extra", ("minutes", "-5"));
        using var set = await owner.Sends(editor, "extra", ("minutes", "15"));

        Assert.Contains("0 to 1440", await wrong.Text(), StringComparison.Ordinal);
        var saved = await set.Page();
        Assert.Contains("45 minutes", saved.Read("#deadline-message"), StringComparison.Ordinal);

        // A link to a fragment of the current page would only scroll, and leave the message open.
        Assert.DoesNotContain('#', saved.QuerySelector("#invited .actions a")!.GetAttribute("href")!);
        var offer = await app.CreateClient().Page(link);
        Assert.Contains("45 minutes", offer.Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_list_of_all_candidates_renews_a_link_in_the_test_that_its_form_names()
    {
        var (owner, page) = await Assessment();
        using var invited = await owner.Sends(page, "invite", ("people", Ann));
        var candidate = Member.FindCandidate(await owner.OpenList(page));
        var path = page.Split('/');

        using var renewed = await owner.Sends(
            $"/teams/{path[2]}/candidates", "renew", ("candidate", candidate), ("test", path[4]));

        var link = Value((await renewed.Page()).QuerySelector("#invitation-link")!);
        await app.CreateClient().Page(new Uri(link).AbsolutePath);
    }

    [Fact]
    public async Task Candidates_come_fifty_on_a_page_and_a_change_stays_on_its_page()
    {
        var (owner, page) = await Assessment();
        using var invited = await owner.Sends(page, "invite", ("people", People(52)));
        page = Member.GetListUrl(page);

        var first = await owner.Browser.Page(page);
        var second = await owner.Browser.Page($"{page}?page=9");
        var last = Member.FindCandidate(second);
        using var withdrawn = await owner.Browser.Submit($"{page}?page=2", "#withdraw", ("candidate", last));

        Assert.Equal(50, Listed(first).Length);
        Assert.Contains(
            "51-52 of 52", second.QuerySelector(".mud-table-pagination")!.TextContent, StringComparison.Ordinal);
        Assert.Equal(["p51@example.org", "p52@example.org"], Listed(second));
        Assert.StartsWith($"{page}?page=2", withdrawn.Target(), StringComparison.Ordinal);
        var states = (await owner.Browser.Page($"{page}?page=2")).QuerySelectorAll(".round-result p");
        Assert.Single(states, state => state.TextContent.Contains("Withdrawn", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Somebody_on_another_page_is_found_and_is_known_to_be_invited()
    {
        var (owner, page) = await Assessment();
        using var invited = await owner.Sends(page, "invite", ("people", $"{People(50)}\nÉva <eva@example.org>"));

        using var again = await owner.Sends(page, "invite", ("people", "Éva <eva@example.org>"));

        Assert.Equal(["eva@example.org"], Listed(await owner.OpenList(page, "?q=%C3%A9v")));
        Assert.Empty(Listed(await owner.OpenList(page, "?q=%25")));
        Assert.Equal("eva@example.org: Invited", (await again.Page()).QuerySelector("[role=alert] li")!.TextContent);
    }

    [Theory]
    [InlineData("renew", "candidate")]
    [InlineData("open", "most")]
    [InlineData("invite", "other")]
    public async Task A_field_that_means_nothing_changes_nothing(string form, string field)
    {
        var (owner, page) = await Assessment();

        using var sent = await owner.Sends(form == "renew" ? Member.GetListUrl(page) : page, form, (field, "?"));

        var shown = await sent.Page();
        Assert.True(sent.IsSuccessStatusCode);
        Assert.Empty(Listed(await owner.OpenList(page)));
        Assert.Empty(shown.QuerySelectorAll("#invitation-link, #public-link"));
    }

    private static string People(int count) =>
        string.Join('\n', Enumerable.Range(1, count).Select(number => $"Some Name <p{number}@example.org>"));

    private static string[] Listed(IDocument page) =>
        [.. page.QuerySelectorAll("td.name-cell small:first-of-type").Select(address => address.TextContent)];

    private static string Value(IElement element) => element.GetAttribute("value")!;

    private async Task<(Member Owner, string Page)> Assessment()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        return (owner, await owner.Assesses(team, await owner.Publishes(team)));
    }
}
