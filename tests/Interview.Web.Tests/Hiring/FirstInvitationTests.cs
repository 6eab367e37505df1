using AngleSharp.Dom;
using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Sessions;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Visitors;
using Interview.Web.Hiring.Deciding;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>From an empty team to the first invitation, and on to the decision.</summary>
public sealed class FirstInvitationTests(MailingApp app) : IClassFixture<MailingApp>
{
    private const string Ines = "Name\tEmail\nDuarte, Ines\tines@example.org";
    private const string Welcome = "We move money for <b>40,000</b> shops.";

    private static readonly (string, string)[] Choices =
    [
        ("send", "on"),
        ("set", "backend"), ("help", "None"), ("contact", "Kim"), ("contactEmail", "kim@example.org"),
        ("welcome", Welcome), ("extraMost", "25"),
    ];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task One_page_leads_from_an_empty_team_to_an_email_and_a_first_page_that_say_the_same()
    {
        var (owner, _, team) = await Team();
        var start = (await owner.Browser.Page(team)).QuerySelector(".head a")!.GetAttribute("href")!;

        using var previewed = await owner.Sends(start, "invite", [.. Choices, ("people", Ines), ("step", "preview")]);
        Assert.Empty(await app.Emails());
        using var sent = await owner.Sends(start, "invite", [.. Choices, ("people", Ines)]);

        var email = Assert.Single(await app.Emails());
        Assert.Equal(("ines@example.org", "kim@example.org"), (email.Address, email.ReplyTo));
        Assert.StartsWith("Hi Ines Duarte,", email.Text, StringComparison.Ordinal);
        Assert.Equal(
            string.Join(
                "\n\n", (await previewed.Page()).QuerySelectorAll("#mail p").Select(element => element.TextContent))
                .Split("before")[0],
            email.Text.Split("before")[0]);
        var page = await app.CreateClient().Page(LinkIn(email));
        Assert.All(
            [Welcome, "no notes, no search, no AI", "Kim, kim@example.org", "45 minutes", "asked about your answers"],
            words =>
                Assert.All([email.Text, Words(page)], text => Assert.Contains(words, text, StringComparison.Ordinal)));
        var deadline = page.QuerySelectorAll("dt").Single(term => term.TextContent == "Start by").NextElementSibling!;
        Assert.Contains(deadline.TextContent.Split('.')[0].Trim(), email.Text, StringComparison.Ordinal);
        Assert.Equal(
            ["0", "12"], page.QuerySelectorAll("[name=extra] option").Select(element => element.GetAttribute("value")));
    }

    [Fact]
    public async Task An_edited_email_goes_to_oneself_first_and_keeps_its_link()
    {
        var (owner, address, team) = await Team();
        (string, string)[] edited =
            [("people", Ines), ("send", "on"), ("edits", "on"), ("letter", "Dear {name}: {minutes} minutes.")];

        using var sampled = await owner.Sends($"{team}/start", "invite", [.. edited, ("step", "sample")]);
        var sample = Assert.Single(await app.Emails());
        using var sent = await owner.Sends($"{team}/start", "invite", edited);

        Assert.Equal(address, sample.Address);
        Assert.Equal("Dear Ines Duarte: 60 minutes.\n\n(their personal link)\n", sample.Text);
        Assert.Matches(
            @"^Dear Ines Duarte: 60 minutes.\s+https://localhost/assess/\S+\n$", (await app.Emails())[0].Text);
    }

    [Fact]
    public async Task Bad_rows_are_each_named_nothing_is_sent_and_what_was_entered_stays()
    {
        var (owner, _, team) = await Team();
        var people = $"{Ines}\n{string.Join('\n', Enumerable.Range(1, 12).Select(row => $"Sam\tsam{row}@example"))}";

        using var refused = await owner.Sends(
            $"{team}/start", "invite", [.. Choices, ("people", people), ("colleagues", "on")]);

        var page = await refused.Page();
        Assert.Equal(
            Enumerable.Range(3, 12).Select(line => $"Line {line}:"),
            page.QuerySelectorAll("[data-state=Bad] b").Select(line => line.TextContent));
        Assert.Equal([people, Welcome], page.QuerySelectorAll("textarea").Take(2).Select(text => text.TextContent));
        Assert.Equal(
            ["backend", "on", "None"],
            page.QuerySelectorAll("[name=set] [selected], [type=radio][checked], [name=colleagues][checked]")
                .Select(Value));
        Assert.Empty(await app.Emails());
        Assert.Empty((await GetService<Assessments>().ListForTeam(owner.Id, GetId(team), Cancel))!);
    }

    [Fact]
    public async Task A_new_link_is_emailed_to_who_got_the_old_one_that_way()
    {
        var (owner, _, team) = await Team();
        using var sent = await owner.Sends($"{team}/start", "invite", ("people", Ines), ("send", "on"));
        var list = (await sent.Page()).QuerySelector("main a.primary")!.GetAttribute("href")!;
        var old = LinkIn(Assert.Single(await app.Emails()));
        var candidate = Member.FindCandidate(await owner.Browser.Page(list));

        using var renewed = await owner.Sends(list, "renew", ("candidate", candidate));

        var link = LinkIn(Assert.Single(await app.Emails()));
        Assert.NotEqual(old, link);
        Assert.Contains("Start the clock", Words(await app.CreateClient().Page(link)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_team_hears_of_a_finish_without_a_name_and_the_candidate_of_the_decision_without_its_reason()
    {
        var (owner, address, team) = await Team();
        var (reviewer, reviewerAddress) = await app.Register();
        var key = await GetService<TeamStore>().Invite(owner.Id, GetId(team), TeamRole.Reviewer, Cancel);
        await GetService<TeamStore>().Join(reviewer.Id, key!, Cancel);
        using var sent = await owner.Sends($"{team}/start", "invite", [.. Choices, ("people", Ines)]);
        var link = LinkIn(Assert.Single(await app.Emails()));

        var candidate = await Finish(link);
        var news = await app.Emails();
        await GetService<CandidateDecisions>()
            .Decide(owner.Id, GetId(team), candidate, Decision.Decline, "Too slow", Cancel);
        await GetService<DecisionEmails>()
            .Send(owner.Id, GetId(team), new(Decision.Decline, "Not this time.", [candidate]));

        Assert.Contains("1 candidate finished: Backend engineer", To(address).Text, StringComparison.Ordinal);
        Assert.Equal("Payments: Grade 1 answer", To(reviewerAddress).Subject);
        var waiting = (await reviewer.Browser.Page(team)).QuerySelector("a.to-do")!;
        Assert.Contains($"{waiting.GetAttribute("href")}\n", To(reviewerAddress).Text, StringComparison.Ordinal);
        Assert.All(news, email => Assert.DoesNotMatch("Ines|ines@", $"{email.Subject} {email.Text}"));
        var decision = Assert.Single(await app.Emails());
        Assert.Equal(link, LinkIn(decision));
        Assert.All([decision.Text, Words(await app.CreateClient().Page(link))], text =>
        {
            Assert.Contains("Not this time.", text, StringComparison.Ordinal);
            Assert.DoesNotContain("Too slow", text, StringComparison.Ordinal);
        });

        Email To(string member) => news.Single(email => email.Address == member);
    }

    [Theory, InlineData("ines@example.org", "Sent"), InlineData("", "Not emailed")]
    public async Task The_decision_on_an_interview_is_emailed_if_there_is_an_address(string address, string status)
    {
        var (owner, _, team) = await Team();
        var set = await owner.Publishes(team, "messaging/idempotent-methods");
        var request = new NewLiveInterview([owner.Id]) { Name = "Ines", Email = address };
        var id = (await GetService<LiveInterviews>().Start(
            owner.Id, GetId(team), GetId(set), request, Cancel)).Succeeded();
        using var scored = await owner.Sends($"{team}/interviews/{id}", "scorecard", ("Form.Recommendation", "No"));
        var page = scored.Target()!.Split('#')[0];
        Assert.Null(await app.Decide(owner.Id, GetId(team), id, Decision.Decline, "Vague"));

        var letter = new DecisionMailing(Decision.Decline, "No.", [id]);
        await GetService<DecisionEmails>().Send(owner.Id, GetId(team), letter);

        Assert.Equal(
            address == "" ? [] : [(address, "Your interview with Payments: Senior", "Hi Ines,\n\nNo.\n")],
            (await app.Emails()).Select(email => (email.Address, email.Subject, email.Text)));
        Assert.Equal(status, (await owner.Browser.Page(page)).QuerySelector(".told")!.TextContent);
    }

    [Fact]
    public async Task A_member_turns_off_one_kind_of_email_and_keeps_the_others()
    {
        var (owner, address, team) = await Team();
        using var chosen = await owner.Sends($"{team}/settings", "choose", ("wanted", "DeletionAsked"));
        var settings = await owner.Browser.Page(chosen.Target()!);
        Assert.Equal("DeletionAsked", Value(Assert.Single(settings.QuerySelectorAll("[checked]"))));
        using var sent = await owner.Sends($"{team}/start", "invite", [.. Choices, ("people", Ines)]);
        var link = LinkIn(Assert.Single(await app.Emails()));

        await Finish(link);
        Assert.NotNull((await owner.Browser.Page(team)).QuerySelector("a.to-do[href$='/mark']"));
        Assert.Empty(await app.Emails());
        using var asked = await app.CreateClient().Submit(link, "form:has([value=request-deletion])");

        var email = Assert.Single(await app.Emails());
        Assert.Equal((address, "Payments: 1 candidate asked you to delete their data"), (email.Address, email.Subject));
    }

    private static Guid GetId(string team) => Guid.Parse(team.Split('/')[^1]);

    private static string Value(IElement element) => element.GetAttribute("value")!;

    private static string Words(IDocument page) =>
        string.Join(' ', page.Body!.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static string LinkIn(Email email) =>
        new Uri(
            email.Text.Split('\n').Single(line => line.StartsWith("https:", StringComparison.Ordinal))).AbsolutePath;

    private T GetService<T>()
        where T : notnull => app.Services.GetRequiredService<T>();

    private async Task<(Member Owner, string Address, string Team)> Team()
    {
        var (owner, address) = await app.Register();
        return (owner, address, await owner.CreatesTeam());
    }

    /// <summary>Takes the assessment for backend engineers, and answers only its last question, in writing.</summary>
    private async Task<Guid> Finish(string link)
    {
        var browser = await GetService<VisitorAccounts>().Create(Cancel);
        var candidate = (await GetService<AssessmentSeats>().Start(link.Split('/')[^1], browser, Cancel)).Succeeded();
        var (learner, session) = (await GetService<AssessmentSeats>().Find(browser, candidate, Cancel))!;
        var answer = new Submission(learner, session, 11, 1, "\nI'd cache misses.", Confidence: null);
        await GetService<QuizSessions>().Answer(answer, Cancel);
        await GetService<QuizSessions>().Finish(learner, session, Cancel);
        return candidate;
    }
}
