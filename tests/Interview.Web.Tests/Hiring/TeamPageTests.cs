using System.Net;
using AngleSharp.Html.Dom;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Web.Hiring.Api;
using Interview.Web.Hiring.Sets;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedSmallApps))]
public sealed class TeamPageTests(SmallApp app)
{
    [Fact]
    public async Task A_team_gets_from_nothing_to_an_invitation_and_each_page_names_the_next_step()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        Assert.NotNull((await owner.Browser.Page(team)).QuerySelector("button.primary[form=new-set]"));

        var set = await owner.Publishes(team);
        var candidates = await owner.Assesses(team, set);
        Assert.Equal("No one invited yet", await Next(owner, team));

        using var invited = await owner.Sends(
            candidates, "invite", ("people", "Name;Email\r\nSome Name;name@example.org"), ("extra", "15"));
        var page = await invited.Page();
        var link = page.QuerySelector("#invitation-link")!.GetAttribute("value")!;
        var text = page.QuerySelector("#invitation")!.TextContent;
        Assert.Contains("Hi Some Name,", text, StringComparison.Ordinal);
        Assert.Contains("It takes 45 minutes.", text, StringComparison.Ordinal);
        Assert.Contains(link, text, StringComparison.Ordinal);
        Assert.Equal("0 of 1 started", await Next(owner, team));

        var invitation = await app.CreateClient().Page(new Uri(link).AbsolutePath);
        Assert.Contains("Payments", invitation.Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_member_of_one_team_goes_straight_to_it_and_a_member_of_two_chooses()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();

        using var opened = await owner.Browser.GetAsync(
            new Uri("/teams", UriKind.Relative), TestContext.Current.CancellationToken);
        await owner.CreatesTeam();

        Assert.Equal(team, opened.Target());
        Assert.Equal(2, (await owner.Browser.Page("/teams")).QuerySelectorAll("main li a").Length);
    }

    [Fact]
    public async Task A_published_set_leads_on_to_its_candidates_after_a_reload()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var set = await owner.Publishes(team);

        var before = await owner.Browser.Page(set);
        var candidates = await owner.Assesses(team, set);
        var after = await owner.Browser.Page(set);

        Assert.Null(before.QuerySelector(".set-buttons a"));
        Assert.Equal(Member.GetListUrl(candidates), after.QuerySelector(".set-buttons a")!.GetAttribute("href"));
    }

    [Fact]
    public async Task A_preview_of_the_settings_shows_the_email_and_saves_nothing()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var set = await owner.Publishes(team);
        var terms = (await owner.Assesses(team, set)).Replace("/invite", "/terms", StringComparison.Ordinal);
        (string, string)[] typed = [("title", "Staff"), ("minutes", "75"), ("step", "preview")];

        using var changed = await owner.Sends(terms, "invite", typed);
        using var created = await owner.Sends(
            $"{team}/assessments/new?set={set.Split('/')[^1]}&version=1", "invite", typed);

        Assert.All(await Task.WhenAll(changed.Page(), created.Page()), page => Assert.Contains(
            "Staff. It takes 75 minutes.", page.QuerySelector("#mail")!.TextContent, StringComparison.Ordinal));
        var listed = Assert.Single((await owner.Browser.Page(team)).QuerySelectorAll(".set-test"));
        var stored = await owner.Browser.Page(listed.GetAttribute("href")!);
        Assert.Equal("Senior engineer", stored.QuerySelector(".filter .link-menu")!.TextContent.Trim());
    }

    [Fact]
    public async Task Whoever_tries_a_question_set_finds_the_way_back_to_it()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        await owner.Publishes(team);
        var id = Guid.Parse(team.Split('/')[^1]);
        var cancel = TestContext.Current.CancellationToken;
        var set = Assert.Single(
            (await app.Services.GetRequiredService<QuestionSets>().ListForTeam(owner.Id, id, cancel))!).Id;

        var run = await app.Services.GetRequiredService<SetTrial>().Start(owner.Id, id, set);
        var back = (await owner.Browser.Page(run!)).QuerySelector(".quiz-bar a")!.GetAttribute("href")!;
        using var answer = await owner.Browser.GetAsync(new Uri(back, UriKind.Relative), cancel);

        Assert.Equal($"{team}/sets/{set}", answer.Target());
    }

    [Fact]
    public async Task A_lost_link_is_replaced_and_a_withdrawn_one_is_dead()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var address = await owner.Assesses(team, await owner.Publishes(team));
        using var invited = await owner.Sends(address, "invite", ("people", "Some Name <name@example.org>"));
        var page = await invited.Page();
        var candidate = Member.FindCandidate(await owner.OpenList(address));
        address = Member.GetListUrl(address);

        using var renewed = await owner.Sends(address, "renew", ("candidate", candidate));
        var link = Link(await renewed.Page());
        await app.CreateClient().Page(Link(page), HttpStatusCode.NotFound);
        await app.CreateClient().Page(link);

        using var withdrawn = await owner.Browser.Submit(address, "#withdraw", ("candidate", candidate));
        Assert.StartsWith(address, withdrawn.Target(), StringComparison.Ordinal);
        await app.CreateClient().Page(link, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_public_link_works_until_it_is_closed()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var address = await owner.Assesses(team, await owner.Publishes(team));
        using var opened = await owner.Sends(address, "open", ("most", "3"));
        var link = new Uri((await opened.Page()).QuerySelector("#public-link")!.GetAttribute("value")!).AbsolutePath;
        await app.CreateClient().Page(link);

        using var closed = await owner.Browser.Submit(address, "form:has([value=close])");

        Assert.Equal(address, closed.Target());
        await app.CreateClient().Page(link, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_candidate_who_wants_their_data_to_be_deleted_is_listed_until_somebody_does_it()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var address = await owner.Assesses(team, await owner.Publishes(team));
        using var invited = await owner.Sends(address, "invite", ("people", "Some Name <name@example.org>"));
        var key = Link(await invited.Page()).Split('/')[^1];
        await app.Services.GetRequiredService<DeletionRequests>().Submit(key, TestContext.Current.CancellationToken);

        using var deleted = await owner.Browser.Submit(team, "form:has([value^=delete-])", ("sure", "on"));

        Assert.Equal($"{team}/candidates", deleted.Target());
        Assert.Null((await owner.Browser.Page(team)).QuerySelector("form:has([value^=delete-])"));
        Assert.Null((await owner.OpenList(address)).QuerySelector("button[form=renew]"));
    }

    [Fact]
    public async Task Lines_without_an_address_invite_nobody_and_are_named()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var address = await owner.Assesses(team, await owner.Publishes(team));
        const string People = "Some Name <name@example.org>\nAnother Name";

        using var refused = await owner.Sends(address, "invite", ("people", People));

        var page = await refused.Page();
        Assert.Equal("Line 2: Another Name", page.QuerySelector("[data-state=Bad] span")!.TextContent.Trim());
        Assert.Equal(People, page.QuerySelector("[name=people]")!.TextContent);
        Assert.Null((await owner.OpenList(address)).QuerySelector("button[form=renew]"));
    }

    [Fact]
    public async Task A_viewer_reads_and_finds_no_button_to_change_anything()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var set = await owner.Publishes(team);
        var candidates = await owner.Assesses(team, set);
        var viewer = await owner.Invites(team, TeamRole.Viewer);

        Assert.Null((await viewer.Browser.Page(team)).QuerySelector("main form"));
        var setPage = await viewer.Browser.Page(set);
        Assert.Null(setPage.QuerySelector("main :is(form, .primary, .add-row, input:enabled)"));
        Assert.Null((await viewer.Browser.Page($"{team}/items")).QuerySelector("main .primary"));
        var leaving = Assert.Single((await viewer.Browser.Page($"{team}/members")).QuerySelectorAll("main form"));
        Assert.Equal($"remove-{viewer.Id}", leaving.QuerySelector("[name=_handler]")!.GetAttribute("value"));
        foreach (var page in new[] { $"{team}/log", $"{team}/items/new", $"{team}/assessments/new", candidates })
        {
            await viewer.Browser.Page(page, HttpStatusCode.NotFound);
        }

        using var promoted = await viewer.Browser.SubmitEarlierForm(
            $"{team}/members", $"role-{viewer.Id}", ("role", "Owner"));
        Assert.Equal(HttpStatusCode.BadRequest, promoted.StatusCode);
        await viewer.Browser.Page($"{team}/log", HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Members_leave_but_the_last_owner_stays()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var reviewer = await owner.Invites(team, TeamRole.Reviewer);

        using var left = await reviewer.Sends($"{team}/members", $"remove-{reviewer.Id}");

        Assert.Equal("/teams", left.Target());
        await reviewer.Browser.Page(team, HttpStatusCode.NotFound);
        var page = await owner.Browser.Page($"{team}/members");
        Assert.Null(page.QuerySelector($"form:has([value='remove-{owner.Id}'])"));
        var log = (await owner.Browser.Page($"{team}/log")).QuerySelectorAll(".audit-log strong");
        Assert.Matches(@"^Removed \S+@example\.org from the team$", log[0].TextContent);
    }

    [Fact]
    public async Task Terms_that_cannot_be_read_are_refused_in_words_and_the_rest_stays_as_typed()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var terms = (await owner.Assesses(team, await owner.Publishes(team)))
            .Replace("/invite", "/terms", StringComparison.Ordinal);

        using var empty = await owner.Sends(terms, "invite");
        Assert.Equal("Enter a title.", await Problem(empty));
        foreach (var minutes in new[] { "", "many", "1.5", "99999999999" })
        {
            using var refused = await owner.Sends(
                terms,
                "invite",
                [("title", "Staff"), ("title", "Twice"), ("minutes", minutes), ("shows", "All"), ("focus", "on")]);

            Assert.Equal("Set a time limit from 1 minute to 24 hours.", await Problem(refused));
            Assert.Equal(2, (await refused.Page()).QuerySelectorAll("[value=Staff], [name=focus][checked]").Length);
        }
    }

    [Fact]
    public async Task A_key_has_each_scope_that_was_checked_and_withdrawing_it_twice_does_no_harm()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var keys = $"{team}/integrations";
        using var refused = await owner.Sends(keys, "create", ("name", "Tracker"), ("scope", "Everything"));
        using var created = await owner.Sends(
            keys, "create", ("name", "Tracker"), ("scope", "ReadSets"), ("scope", "ManageCandidates"));
        var page = await created.Page();
        var withdraw = page.QuerySelector("[value^=withdraw-]")!.GetAttribute("value")!;

        using var first = await owner.Browser.SubmitEarlierForm(keys, withdraw);
        using var second = await owner.Browser.SubmitEarlierForm(keys, withdraw);

        Assert.StartsWith("Choose what the key", await Problem(refused), StringComparison.Ordinal);
        Assert.Equal(
            ApiScopeLabels.DescribeAll(ApiScopes.ReadSets | ApiScopes.ManageCandidates),
            page.QuerySelector(".account-list small")!.TextContent);
        Assert.Equal((keys, HttpStatusCode.BadRequest), (first.Target(), second.StatusCode));
        Assert.Null((await second.Page()).QuerySelector("[value^=withdraw-]"));
    }

    [Fact]
    public async Task Revoke_looks_the_same_for_members_and_keys()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();

        using var member = await owner.Sends($"{team}/members", "invite", ("role", "Viewer"));
        using var key = await owner.Sends($"{team}/integrations", "create", ("name", "Tracker"), ("scope", "ReadSets"));

        var pages = await Task.WhenAll(member.Page(), key.Page());
        Assert.All(pages, page => Assert.Empty(
            page.QuerySelectorAll("button").Single(button => button.TextContent == "Revoke").ClassList));
    }

    [Fact]
    public async Task Without_an_account_one_signs_in_first_and_comes_back()
    {
        var visitor = app.CreateClient();

        Assert.NotNull((await visitor.Page("/teams")).QuerySelector("a[href='/account/sign-in?returnUrl=/teams']"));
        using var answer = await visitor.GetAsync(
            new Uri($"/teams/{Guid.NewGuid()}", UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.StartsWith("/account/sign-in?returnUrl=%2Fteams%2F", answer.Target(), StringComparison.Ordinal);
        await visitor.Page("/teams/join/unknown", HttpStatusCode.NotFound);
    }

    private static async Task<string> Problem(HttpResponseMessage answer)
    {
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return (await answer.Page()).QuerySelector("main form .callout p")!.TextContent;
    }

    private static async Task<string> Next(Member member, string team) =>
        (await member.Browser.Page(team)).QuerySelector(".set-test")!.TextContent;

    private static string Link(IHtmlDocument page) =>
        new Uri(page.QuerySelector("#invitation-link")!.GetAttribute("value")!).AbsolutePath;
}
