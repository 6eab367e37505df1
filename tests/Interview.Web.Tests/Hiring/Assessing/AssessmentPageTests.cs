using System.Net;
using AngleSharp.Html.Dom;
using Interview.Data.Hiring.Assessing;
using Interview.Web.Hiring.Assessing;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring.Assessing;

public sealed class AssessmentPageTests(SmallApp app) : IClassFixture<SmallApp>
{
    private const string Form = "main form";
    private const string ContinueHere = "Continue here?";

    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task Deleting_practice_data_first_names_the_application_that_it_withdraws()
    {
        using var started = await _browser.Submit(await Link(), Form);

        var warning = (await _browser.Page("/account/data")).QuerySelector(".danger")!.TextContent;

        Assert.Contains($"withdraws your application to {HiringTeam.Name}", warning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invitation_says_who_invites_how_long_it_takes_and_what_is_recorded()
    {
        var page = await _browser.Page(await Link());

        Assert.Equal("60 minutes, 3 questions", Heading(page));
        var text = page.QuerySelector("main")!.TextContent;
        Assert.Contains(HiringTeam.Name, text, StringComparison.Ordinal);
        Assert.Contains(HiringTeam.Terms.Title, text, StringComparison.Ordinal);
        Assert.DoesNotContain("you paste", text, StringComparison.Ordinal);
        Assert.Equal("noindex", page.QuerySelector("meta[name=robots]")!.GetAttribute("content"));
        Assert.Empty(page.QuerySelectorAll("header.site, footer.site"));
    }

    [Theory]
    [InlineData(1, "This test isn't open yet")]
    [InlineData(-8, "This test is closed")]
    public async Task Outside_its_window_a_link_says_when_it_works(int days, string heading)
    {
        var terms = HiringTeam.Terms;
        var link = await Link(terms with
        {
            OpensAt = terms.OpensAt.AddDays(days + 2),
            ClosesAt = terms.ClosesAt.AddDays(days),
        });

        Assert.Equal(heading, Heading(await _browser.Page(link)));
    }

    [Fact]
    public async Task A_link_that_is_unknown_or_withdrawn_says_what_to_do()
    {
        var team = await Team();
        var withdrawn = await team.Invite();
        await team.Withdraw(withdrawn.Candidate);

        foreach (var key in new[] { withdrawn.Key, "unknown" })
        {
            var page = await _browser.Page($"/assess/{key}", HttpStatusCode.NotFound);
            Assert.Equal("This link doesn't work", Heading(page));
            Assert.Equal("noindex", page.QuerySelector("meta[name=robots]")!.GetAttribute("content"));
        }
    }

    [Fact]
    public async Task Opening_a_link_changes_nothing()
    {
        var link = await Link();
        var before = (await app.Count("users"), await app.Count("sessions"));

        using var answer = await _browser.GetAsync(
            new Uri(link, UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.Equal(before, (await app.Count("users"), await app.Count("sessions")));
        var cookies = answer.Headers.TryGetValues("Set-Cookie", out var set) ? set : [];
        Assert.DoesNotContain(cookies, cookie => cookie.StartsWith("__Host-interview.", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Twenty_starts_at_the_same_moment_make_one_attempt()
    {
        var link = await Link();
        await _browser.StartQuiz("first"); // from now on, this browser is known
        var before = await app.Count("sessions");

        var answers = await Task.WhenAll(
            Enumerable.Range(0, 20).Select(_ => _browser.SubmitEarlierForm(link, "start")));

        Assert.All(answers, answer => Assert.Equal(link, answer.Target()));
        Assert.Equal(before + 1, await app.Count("sessions"));
        Assert.StartsWith("Question 1 of 3", Question(await _browser.Page(link)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("start")]
    [InlineData("move")]
    public async Task A_second_press_leads_to_the_running_test(string form)
    {
        var link = await Link();
        using var started = await _browser.Submit(link, Form);

        using var again = await _browser.SubmitEarlierForm(link, form);

        Assert.Equal(link, again.Target());
        Assert.StartsWith("Question 1 of 3", Question(await _browser.Page(link)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Extra_time_that_is_not_offered_is_refused_beside_the_start_button()
    {
        var link = await Link();

        using var refused = await _browser.Submit(link, Form, ("extra", "999"));

        Assert.Contains("The clock hasn't started", await Alert(refused), StringComparison.Ordinal);
        Assert.Equal("60 minutes, 3 questions", Heading(await _browser.Page(link)));
    }

    [Fact]
    public async Task Another_browser_has_to_ask_and_the_first_one_says_that_it_went_on_elsewhere()
    {
        var (link, other) = (await Link(), app.CreateClient());
        using var started = await _browser.Submit(link, Form);

        Assert.Equal(ContinueHere, Heading(await other.Page(link)));
        using var moved = await other.Submit(link, Form);

        Assert.Equal(link, moved.Target());
        Assert.StartsWith("Question 1 of 3", Question(await other.Page(link)), StringComparison.Ordinal);
        Assert.Equal(ContinueHere, Heading(await _browser.Page(link)));
    }

    [Fact]
    public async Task The_public_link_asks_who_one_is_and_gives_each_a_link_of_their_own()
    {
        var link = $"/assess/{await (await Team()).OpenToAll(most: 1)}";

        using var nameless = await _browser.Submit(link, Form, ("name", " "), ("email", "name@example.org"));
        using var taken = await _browser.Submit(link, Form, ("name", "Some Name"), ("email", "name@example.org"));
        using var late = await app.CreateClient().Submit(
            link, Form, ("name", "Another Name"), ("email", "another@example.org"));

        Assert.Contains("Enter your name", await Alert(nameless), StringComparison.Ordinal);
        Assert.Contains("This test is full", await Alert(late), StringComparison.Ordinal);
        var own = taken.Target()!;
        Assert.NotEqual(link, own);
        using var started = await _browser.Submit(own, Form);
        Assert.StartsWith("Question 1 of 3", Question(await _browser.Page(own)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Evidence_is_told_and_then_taken()
    {
        var team = await Team(HiringTeam.Terms with { RecordsPastes = true });
        var invited = await team.Invite();
        var link = $"/assess/{invited.Key}";
        var invitation = await _browser.Page(link);
        using var started = await _browser.Submit(link, Form);

        using var pasted = await _browser.Submit(link, "#evidence", ("kind", "Pasted"), ("size", "120"));
        using var left = await _browser.Submit(link, "#evidence", ("kind", "LeftPage"), ("size", "0"));

        Assert.Contains("how much text you paste", invitation.Body!.TextContent, StringComparison.Ordinal);
        Assert.Equal((HttpStatusCode.NoContent, HttpStatusCode.NoContent), (pasted.StatusCode, left.StatusCode));
        await End(team);
        var evidence = Assert.Single((await team.Report(invited.Candidate)).Evidence);
        Assert.Equal((EvidenceKind.Pasted, 120), (evidence.Kind, evidence.Size));
    }

    [Theory]
    [InlineData(CandidateView.Nothing, null)]
    [InlineData(CandidateView.Score, "0 of 3 points")]
    public async Task The_end_shows_what_the_team_lets_candidates_see(CandidateView shows, string? score)
    {
        var team = await Team(HiringTeam.Terms with { Shows = shows });
        var link = $"/assess/{(await team.Invite()).Key}";
        using var started = await _browser.Submit(link, Form);
        await End(team);

        var page = await _browser.Page(link);

        Assert.Equal("Submitted", Heading(page));
        Assert.Equal(score, page.QuerySelector(".score")?.TextContent);
        Assert.Empty(page.QuerySelectorAll(".review-item"));
    }

    [Fact]
    public void The_end_says_why_questions_are_missing()
    {
        var terms = HiringTeam.Terms with { Shows = CandidateView.Answers };

        var words = AssessmentText.GetSeeMoreHint(terms, new AssessmentResult(1, 3, []) { Withheld = 3 });

        Assert.StartsWith("The team still asks other candidates 3 of your questions.", words, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_candidate_asks_the_team_to_delete_their_data()
    {
        var team = await Team();
        var link = $"/assess/{(await team.Invite()).Key}";
        using var started = await _browser.Submit(link, Form);
        await End(team);

        using var asked = await _browser.Submit(link, "form:has([value=request-deletion])");

        Assert.StartsWith(link, asked.Target(), StringComparison.Ordinal);
        var page = await _browser.Page(link);
        Assert.Contains("You asked", page.QuerySelector("main [role=status]")!.TextContent, StringComparison.Ordinal);
        Assert.Null(page.QuerySelector(Form));
    }

    private static string Heading(IHtmlDocument page) => page.QuerySelector("h1")!.TextContent;

    private static string Question(IHtmlDocument page) => page.QuerySelector("#question-heading")!.TextContent.Trim();

    private Task<HiringTeam> Team(AssessmentTerms? terms = null) => HiringTeam.Create(
        app.Services,
        terms ?? HiringTeam.Terms,
        "replication/overlap",
        "replication/several",
        "replication/claim");

    private async Task<string> Link(AssessmentTerms? terms = null) =>
        $"/assess/{(await (await Team(terms)).Invite()).Key}";

    /// <summary>Returns the text of a refused form's alert.</summary>
    private static async Task<string> Alert(HttpResponseMessage refused) =>
        (await refused.Page()).QuerySelector("[role=alert]")!.TextContent;

    /// <summary>Ends all attempts at once, as if everybody had submitted.</summary>
    private Task<object?> End(HiringTeam team) => app.Query(
        "UPDATE sessions SET finished_at = started_at WHERE quiz = $quiz",
        ("$quiz", $"assessment/{team.Assessment:n}"));
}
