using System.Net;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Tests.Shortcuts;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring.Assessing;

[Collection(nameof(SharedSmallApps))]
public sealed class InvitationPageTests(SmallApp app)
{
    private const string Form = "main form";

    private readonly HttpClient _browser = app.CreateClient();

    [Theory, InlineData(false), InlineData(true)]
    public async Task Two_people_who_share_a_browser_get_their_own_invitations(bool hasFirstStarted)
    {
        var team = await CreateTeam();
        var link = $"/assess/{await team.OpenToAll(most: 5)}";
        var first = await Enroll(_browser, link, "first@example.org");
        using var firstStart = hasFirstStarted ? await _browser.Submit(first, Form) : null;

        var second = await Enroll(_browser, link, "second@example.org");
        Assert.Contains("second@example.org", await Read(_browser, second), StringComparison.Ordinal);
        using var secondStart = await _browser.Submit(second, Form);

        Assert.Equal(
            [("first@example.org", hasFirstStarted), ("second@example.org", true)],
            (await team.ListCandidates()).Select(candidate => (candidate.Email, candidate.StartedAt is not null)));
        Assert.Contains("first@example.org", await Read(_browser, first), StringComparison.Ordinal);
        var export = await _browser.GetStringAsync("/account/data.json", TestContext.Current.CancellationToken);
        Assert.Contains("second@example.org", export, StringComparison.Ordinal);
        Assert.DoesNotContain("first@example.org", export, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Signing_up_again_does_not_undo_a_withdrawal()
    {
        var team = await CreateTeam();
        var link = $"/assess/{await team.OpenToAll(most: 5)}";
        await Enroll(_browser, link, "first@example.org");
        await team.Withdraw(Assert.Single(await team.ListCandidates()).Id);

        using var refused = await _browser.Submit(link, Form, ("name", "Some Name"), ("email", "First@Example.org"));

        Assert.Equal(InvitationStatus.Withdrawn, Assert.Single(await team.ListCandidates()).Status);
        Assert.Contains("You can't sign up", await refused.Text(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refused_sign_up_keeps_what_was_typed()
    {
        var team = await CreateTeam();
        var link = $"/assess/{await team.OpenToAll(most: 5)}";

        using var refused = await _browser.Submit(link, Form, ("name", "Some Name"), ("email", "first"));

        var page = await refused.Page();
        Assert.Contains("like name@example.org", page.QuerySelector(Form)!.TextContent, StringComparison.Ordinal);
        Assert.Equal("Some Name", page.QuerySelector("[name=name]")!.GetAttribute("value"));
        Assert.Equal("first", page.QuerySelector("[name=email]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task A_sign_up_that_arrives_after_the_test_has_closed_leads_back_to_its_page()
    {
        var team = await CreateTeam();
        var link = $"/assess/{await team.OpenToAll(most: 5)}";
        var form = (await _browser.Page(link)).QuerySelector(Form)!;
        var fields = form.QuerySelectorAll("[type=hidden]")
            .ToDictionary(field => field.GetAttribute("name")!, field => field.GetAttribute("value"));
        fields["name"] = "Some Name";
        fields["email"] = "first@example.org";
        var terms = HiringTeam.Terms;
        (await team.Change(terms with { ClosesAt = terms.OpensAt.AddSeconds(1) })).Succeeded();

        using var content = new FormUrlEncodedContent(fields!);
        using var late = await _browser.PostAsync(link, content, TestContext.Current.CancellationToken);

        Assert.Equal(link, late.Target());
        Assert.Empty(await team.ListCandidates());
    }

    [Fact]
    public async Task An_interview_with_a_sign_ups_name_and_address_asks_whether_it_is_the_same_person()
    {
        var team = await CreateTeam();
        await Enroll(_browser, $"/assess/{await team.OpenToAll(most: 5)}", "first@example.org");
        var owner = await SignIn(team);

        using var asked = await owner.Submit(
            $"{team.Address}/candidates",
            ".start-interview form",
            ("name", "Some Name"),
            ("email", "first@example.org"));

        Assert.Null(asked.Headers.Location);
        var choices = (await asked.Page()).QuerySelector("fieldset.people")!.TextContent;
        Assert.Contains("address not verified", choices, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Deadlines_follow_a_postponed_opening()
    {
        var terms = HiringTeam.Terms with { DaysToStart = 2 };
        var team = await CreateTeam(terms);
        await team.Invite();
        var opening = new DateTimeOffset(TestClock.Start.Date, TimeSpan.Zero).AddDays(7);

        (await team.Change(terms with { OpensAt = opening, ClosesAt = opening.AddDays(7) })).Succeeded();

        Assert.Equal(opening.AddDays(2), Assert.Single(await team.ListCandidates()).Deadline);
    }

    [Fact]
    public async Task A_withdrawal_that_comes_too_late_says_so()
    {
        var team = await CreateTeam();
        var invited = await team.Invite();
        var owner = await SignIn(team);
        using var started = await _browser.Submit($"/assess/{invited.Key}", Form);

        using var refused = await owner.Submit(GetListUrl(team), "#withdraw", ("candidate", $"{invited.Candidate}"));

        Assert.Contains("has already started", await refused.Text(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_report_and_the_audit_log_show_an_extension_and_a_reopening()
    {
        var team = await CreateTeam();
        var invited = await team.Invite();
        var owner = await SignIn(team);
        var link = $"/assess/{invited.Key}";
        var report = $"{GetListUrl(team)}/candidates/{invited.Candidate}/report";
        using var started = await _browser.Submit(link, Form);

        using var extended = await owner.Submit(
            $"{GetListUrl(team)}?edit={invited.Candidate}", ".invitations form.card", ("added", "5"));
        Assert.Equal(HttpStatusCode.Redirect, extended.StatusCode);
        await Finish(team);
        using var reopened = await owner.Submit(report, "#reopen", ("minutes", "7"));
        Assert.Contains("7 more minutes", await Read(_browser, link), StringComparison.Ordinal);
        Assert.Contains("Reopened", await ReadRanking(owner, team), StringComparison.Ordinal);
        using var resumed = await _browser.Submit(link, Form);
        Assert.Contains("Question 1 of 1", await Read(_browser, link), StringComparison.Ordinal);
        Assert.Contains("This attempt is running", await Read(owner, report), StringComparison.Ordinal);
        await Finish(team);

        Assert.Matches("(?s)added 5 minutes.*reopened the attempt for 7 minutes", await Read(owner, report));
        Assert.Matches("(?s)Continued a.*for 7 min.*Added 5 min", await Read(owner, $"{team.Address}/log"));
    }

    [Fact]
    public async Task On_a_shared_computer_only_the_last_person_can_withdraw_and_repeats_are_flagged()
    {
        var team = await CreateTeam();
        var link = $"/assess/{await team.OpenToAll(most: 5)}";
        var links = new List<string>();
        foreach (var email in new[] { "first@example.org", "second@example.org", "first@example.org" })
        {
            links.Add(await Enroll(_browser, link, email));
            using var started = await _browser.Submit(links[^1], Form);
            await Finish(team);
        }

        Assert.DoesNotContain("Delete everything", await Read(_browser, links[1]), StringComparison.Ordinal);
        Assert.Contains("Delete everything", await Read(_browser, links[2]), StringComparison.Ordinal);
        Assert.Contains("made as Some Name", await Read(_browser, "/account/data"), StringComparison.Ordinal);
        var ranking = await ReadRanking(await SignIn(team), team);
        Assert.Equal(2, ranking.AsSpan().Count("Another candidate has this address"));
    }

    [Fact]
    public async Task A_decision_is_refused_if_the_page_showed_an_outdated_score_or_decision()
    {
        var team = await CreateTeam();
        var invited = await team.Invite();
        var owner = await SignIn(team);
        var report = $"{GetListUrl(team)}/candidates/{invited.Candidate}/report";
        using var started = await _browser.Submit($"/assess/{invited.Key}", Form);
        await Finish(team);

        // The page showed the candidate with 1 point, but they now have none.
        Assert.Contains("score has changed", await Decide(Decision.Decline, points: 1), StringComparison.Ordinal);
        Assert.Empty((await owner.Page(report)).QuerySelectorAll("blockquote.typed"));
        Assert.Null(await Decide(Decision.Decline, points: 0));

        Assert.Contains("has a newer decision", await Decide(Decision.Advance, points: 0), StringComparison.Ordinal);
        Assert.Equal("Low", Assert.Single((await owner.Page(report)).QuerySelectorAll("blockquote.typed")).TextContent);

        Task<string?> Decide(Decision decision, int points)
        {
            var id = invited.Candidate;
            return app.Decide(team.Owner, team.Id, id, decision, "Low", shown: $"{id:n}:{points} {id:n}:Open");
        }
    }

    private Task<object?> Finish(HiringTeam team) => app.Query(
        "UPDATE sessions SET finished_at = started_at WHERE quiz = $quiz",
        ("$quiz", $"assessment/{team.Assessment:n}"));

    private static async Task<string> ReadRanking(HttpClient owner, HiringTeam team) =>
        (await owner.Page(GetListUrl(team))).QuerySelector("#candidates")!.TextContent;

    private static string GetListUrl(HiringTeam team) => $"{team.Address}/assessments/{team.Assessment}";

    private static async Task<string> Read(HttpClient browser, string url) =>
        (await browser.Page(url)).QuerySelector("main")!.TextContent;

    private static async Task<string> Enroll(HttpClient browser, string link, string email)
    {
        using var response = await browser.Submit(link, Form, ("name", "Some Name"), ("email", email));
        return response.Target()!;
    }

    private Task<HiringTeam> CreateTeam(AssessmentTerms? terms = null) =>
        HiringTeam.Create(app.Services, terms ?? HiringTeam.Terms, "replication/overlap");

    private async Task<HttpClient> SignIn(HiringTeam team)
    {
        var owner = app.CreateClient();
        using var response =
            await owner.Submit("/account/sign-in", Form, ("email", team.Email), ("password", HiringTeam.Password));
        return owner;
    }
}
