using System.Globalization;
using System.Net;
using AngleSharp.Html.Dom;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.People;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Hiring.Messages;
using Interview.Web.Tests.Hiring.Api;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>What a mail server gets when things change while an email waits, or after it was sent.</summary>
/// <remarks>Each test starts with Ann's invitation in the queue. She has two weeks.</remarks>
public sealed class OutdatedEmailTests(MailingApp app) : IClassFixture<MailingApp>, IAsyncLifetime
{
    private Member _owner = null!;
    private string _team = "";
    private string _test = "";
    private DateOnly _today;

    private Guid TeamId => Guid.Parse(_team.Split('/')[^1]);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await app.Deliver();
        (_owner, _) = await app.Register();
        _today = app.Today;
        _team = await _owner.CreatesTeam();
        var invite = await _owner.Assesses(_team, await _owner.Publishes(_team, "messaging/idempotent-methods"));
        _test = Member.GetListUrl(invite);
        await CloseIn(days: 14);
        using var ann = await _owner.Sends(invite, "invite", ("people", "Ann <ann@example.org>"), ("send", "on"));
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_deadline_that_was_emailed_is_corrected_when_it_is_extended()
    {
        await app.Deliver();
        await CloseIn(days: 2);
        Assert.Contains(FormatDay(2), Assert.Single(await app.Deliver()).TextBody, StringComparison.Ordinal);

        await CloseIn(days: 22);

        var mail = Assert.Single(await app.Deliver());
        Assert.StartsWith("Later deadline", mail.Subject, StringComparison.Ordinal);
        Assert.Contains(FormatDay(22), mail.TextBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_email_that_waited_for_the_mail_server_has_the_current_deadline()
    {
        await app.Deliver();
        await CloseIn(days: 2);
        await app.FailToDeliver();

        await CloseIn(days: 22);

        var mail = Assert.Single(await app.Deliver());
        Assert.StartsWith("Later deadline", mail.Subject, StringComparison.Ordinal);
        Assert.Contains(FormatDay(22), mail.TextBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_change_that_is_taken_back_before_its_email_leaves_sends_nothing()
    {
        await app.Deliver();
        await CloseIn(days: 2);
        await app.FailToDeliver();

        await CloseIn(days: 14);

        Assert.Empty(await app.Deliver());
    }

    [Theory]
    [InlineData(2)]
    [InlineData(22)]
    public async Task An_invitation_that_waited_has_the_current_deadline_and_needs_no_correction(int days)
    {
        await app.FailToDeliver();

        await CloseIn(days);

        var mail = Assert.Single(await app.Deliver());
        Assert.StartsWith("Your test with", mail.Subject, StringComparison.Ordinal);
        Assert.Contains(FormatDay(days), mail.TextBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invitation_that_waited_has_the_corrected_name()
    {
        await app.FailToDeliver();

        await app.Services.GetRequiredService<CandidateProfiles>()
            .Rename(_owner.Id, TeamId, (await FindAnn()).Id, "Anne", Cancel);

        Assert.StartsWith("Hi Anne,", Assert.Single(await app.Deliver()).TextBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invitation_that_waited_past_its_deadline_is_not_sent()
    {
        await CloseIn(days: 1);

        app.Pass(days: 2);

        Assert.Empty(await app.Deliver());
    }

    [Fact]
    public async Task A_new_time_limit_is_emailed()
    {
        await app.Deliver();

        await CloseIn(days: 14, minutes: 90);

        Assert.Contains("90 minutes", Assert.Single(await app.Deliver()).TextBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Extra_time_through_the_API_is_emailed()
    {
        await app.Deliver();
        var client = await ApiClient.Create(app, _owner, _team, "ManageCandidates");
        var url = $"/assessments/{_test.Split('/')[^1]}/candidates/{(await FindAnn()).Id}";

        await client.Sends(HttpMethod.Patch, url, HttpStatusCode.NoContent, new { extraMinutes = 15 });

        Assert.Contains("45 minutes", Assert.Single(await app.Deliver()).TextBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_member_gets_one_message_for_each_different_deadline_of_those_whom_we_did_not_email()
    {
        var client = await ApiClient.Create(app, _owner, _team, "ManageCandidates");
        var deadline = new DateTimeOffset(_today.AddDays(13), new TimeOnly(12, 0), TimeSpan.Zero);
        object[] candidates =
            [new { name = "Ben", email = "ben@example.org", deadline }, new { name = "Cy", email = "cy@example.org" }];
        await client.Sends(
            HttpMethod.Post,
            $"/assessments/{_test.Split('/')[^1]}/candidates",
            HttpStatusCode.Created,
            new { candidates, sendEmails = false });
        await CloseIn(days: 2);

        var page = await CloseIn(days: 22);

        Assert.Equal(
            ["ben@example.org", "cy@example.org"],
            page.QuerySelectorAll("input[id^=deadline-recipients]").Select(field => field.GetAttribute("value")));
        Assert.Collection(
            page.QuerySelectorAll("textarea[id^=deadline-message]"),
            ben => Assert.Contains(FormatDay(13), ben.TextContent, StringComparison.Ordinal),
            cy => Assert.Contains(FormatDay(22), cy.TextContent, StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_invitation_to_the_team_is_not_emailed_after_it_was_withdrawn()
    {
        await app.Deliver();
        var teams = app.Services.GetRequiredService<TeamStore>();
        using var invited = await _owner.Sends(
            $"{_team}/members", "invite", ("colleague", "kim@example.org"), ("role", "Reviewer"));
        await app.FailToDeliver();

        var invitations = await teams.ListInvitations(_owner.Id, TeamId, Cancel);
        await teams.Withdraw(_owner.Id, TeamId, invitations![0].Id, Cancel);

        Assert.Empty(await app.Deliver());
    }

    [Fact]
    public async Task News_that_waited_is_not_emailed_to_someone_who_has_left_the_team()
    {
        var teams = app.Services.GetRequiredService<TeamStore>();
        var (curator, address) = await app.Register();
        await teams.Join(curator.Id, (await teams.Invite(_owner.Id, TeamId, TeamRole.Curator, Cancel))!, Cancel);
        await app.Query("UPDATE candidates SET email_state = 'Refused'");
        await app.Services.GetRequiredService<Data.Hiring.Webhooks.TimedEvents>().PublishDue(Cancel);
        await app.Services.GetRequiredService<TeamEmails>().SendDue(Cancel);
        Assert.Equal(1L, await app.Query($"SELECT count(*) FROM emails WHERE lower(account_id) = '{curator.Id}'"));

        await teams.Remove(_owner.Id, TeamId, curator.Id, Cancel);

        var mails = await app.Deliver();
        Assert.NotEmpty(mails);
        Assert.DoesNotContain(mails, mail => mail.To.Mailboxes.Single().Address == address);
    }

    private string FormatDay(int days) => _today.AddDays(days).ToString("MMMM d,", CultureInfo.InvariantCulture);

    /// <summary>Changes “Open until”, and confirms that if it shortens a deadline.</summary>
    private async Task<IHtmlDocument> CloseIn(int days, int minutes = 30)
    {
        var closes = _today.AddDays(days).ToString("yyyy-MM-dd'T12:00'", CultureInfo.InvariantCulture);
        using var saved = await _owner.Sends(
            $"{_test}/terms",
            "invite",
            ("title", "Senior engineer"),
            ("minutes", $"{minutes}"),
            ("closes", closes),
            (EarlierDeadlineQuestion.FieldName, closes));
        var page = await saved.Page();
        Assert.Null(page.QuerySelector("main [role=alert]"));
        return page;
    }

    private async Task<Candidate> FindAnn() => (await app.Services.GetRequiredService<Candidates>()
        .ListForAssessment(_owner.Id, TeamId, Guid.Parse(_test.Split('/')[^1]), Cancel))![0];
}
