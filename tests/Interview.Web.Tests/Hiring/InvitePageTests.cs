using System.Web;
using AngleSharp.Dom;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring;

/// <summary>What the invitation page shows at first, and how it hands out links.</summary>
public sealed class InvitePageTests(MailingApp app) : IClassFixture<MailingApp>
{
    private static readonly (string Name, string Value)[] Defaults = [("send", "on"), ("reminds", "on")];

    [Fact]
    public async Task A_new_test_asks_only_who_which_set_and_until_when()
    {
        var (owner, start) = await CreateTeam();

        var page = await owner.Browser.Page(start);

        Assert.Equal(
            ["people", "file", "set", "closes"],
            page.QuerySelectorAll(".inviting :is(input:not([type=hidden]), select, textarea)")
                .Where(field => field.Closest(".more-settings:not([open])") is null)
                .Select(field => field.GetAttribute("name")));
    }

    [Theory]
    [InlineData("people", "Sam <sam@example>", false)]
    [InlineData("closes", "2001-01-01T09:00", false)]
    [InlineData("closes", "2090-01-01T09:00", false)]
    [InlineData("set", "staff", false)]
    [InlineData("minutes", "0", true)]
    [InlineData("extra", "many", true)]
    [InlineData("contactEmail", "kim", true)]
    [InlineData("keep", "2090-01-01T09:00", true)]
    [InlineData("help", "Ai", true)]
    [InlineData("exercise", "on", true)]
    [InlineData("colleagues", "on", true)]
    [InlineData("send", "", true)]
    public async Task More_settings_opens_only_for_its_own_errors_and_changes(string name, string value, bool isOpen)
    {
        var (owner, start) = await CreateTeam();

        using var refused = await owner.Sends(
            start, "invite", [.. Defaults.Where(field => field.Name != name), (name, value)]);

        Assert.Equal(isOpen, (await refused.Page()).QuerySelector(".more-settings")!.HasAttribute("open"));
    }

    [Fact]
    public async Task A_team_reads_that_an_AI_can_pass_wherever_it_sets_up_a_test_or_invites()
    {
        var (owner, start) = await CreateTeam();
        using var created = await owner.Sends(start, "invite", ("later", "on"));
        var invite = created.Target()!;

        foreach (var url in new[] { start, invite, invite.Replace("/invite", "/terms", StringComparison.Ordinal) })
        {
            var notice = (await owner.Browser.Page(url)).QuerySelector("#unproctored")!;
            Assert.Contains("An AI can pass any unproctored test", notice.TextContent, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Each_link_opens_its_own_message_in_the_members_mail_with_typed_text_as_text()
    {
        var (owner, start) = await CreateTeam();

        using var sent = await owner.Sends(
            start,
            "invite",
            ("people", "Ann <ann@example.org>\nBob <bob@example.org>"),
            ("exercise", "on"),
            ("title", "R&bcc=x #1"));

        var page = await sent.Page();
        var links = ListMailLinks(page).Select(url => url.Split('?')).ToList();
        Assert.Equal(["mailto:ann@example.org", "mailto:bob@example.org"], links.Select(parts => parts[0]));
        var fields = HttpUtility.ParseQueryString(links[1][1]);
        Assert.Equal("subject body", string.Join(' ', fields.AllKeys));
        Assert.Equal("Your test with Payments: R&bcc=x #1", fields["subject"]);
        Assert.Equal(page.QuerySelector("#invitation-1")!.TextContent, fields["body"]!.ReplaceLineEndings("\n"));
    }

    [Fact]
    public async Task A_new_link_opens_in_the_members_mail()
    {
        var (owner, start) = await CreateTeam();
        using var sent = await owner.Sends(start, "invite", ("people", "Ann <ann@example.org>"));
        var list = (await sent.Page()).QuerySelector("main a.primary")!.GetAttribute("href")!;
        var candidate = Member.FindCandidate(await owner.Browser.Page(list));

        using var renewed = await owner.Sends(list, "renew", ("candidate", candidate));

        var page = await renewed.Page();
        var link = page.QuerySelector("#invitation-link")!.GetAttribute("value")!;
        Assert.Contains(link, Uri.UnescapeDataString(Assert.Single(ListMailLinks(page))), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_message_that_a_mail_program_would_cut_can_only_be_copied()
    {
        var (owner, start) = await CreateTeam();

        using var sent = await owner.Sends(
            start, "invite", ("people", "Ann <ann@example.org>"), ("edits", "on"), ("letter", new string('é', 400)));

        var page = await sent.Page();
        Assert.Empty(ListMailLinks(page));
        Assert.Contains("too long to open in your mail", page.Body!.TextContent, StringComparison.Ordinal);
    }

    private static IEnumerable<string> ListMailLinks(IDocument page) => page.QuerySelectorAll("a")
        .Where(link => link.TextContent == "Open in my mail")
        .Select(link => link.GetAttribute("href")!);

    private async Task<(Member Owner, string Start)> CreateTeam()
    {
        var (owner, _) = await app.Register();
        return (owner, $"{await owner.CreatesTeam()}/start");
    }
}
