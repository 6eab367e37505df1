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
        Assert.Equal(invited, (await answered.Page()).QuerySelectorAll(".account-list li").Length);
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

    private static string Value(IElement element) => element.GetAttribute("value")!;

    private async Task<(Member Owner, string Page)> Assessment()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        return (owner, await owner.Assesses(team, await owner.Publishes(team)));
    }
}
