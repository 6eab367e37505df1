using System.Net;
using System.Text.Json;
using AngleSharp.Html.Parser;
using Interview.Web.Accounts.Emails;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hiring.Api;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

public sealed class InvitationEmailTests(InvitationEmailTests.HandSendingApp app)
    : IClassFixture<InvitationEmailTests.HandSendingApp>
{
    private const string Three = "Ann <ann@example.org>\nBen <ben@example.org>\nCleo <cleo@example.org>";

    [Fact]
    public async Task After_4xx_an_email_waits_after_5xx_it_does_not_and_the_team_learns_who_got_none()
    {
        var (owner, team, page) = await Assessment();
        var client = await ApiClient.Create(app, owner, team, "ManageCandidates");
        app.Smtp.Refusals["RCPT TO:<ben@example.org>"] = "452 mailbox busy";
        app.Smtp.Refusals["RCPT TO:<cleo@example.org>"] = "550 no such user";

        using var invited = await owner.Sends(page, "invite", ("people", Three), ("send", "on"));
        Assert.True(await app.SendDue());
        app.Smtp.Refusals.Clear();
        await app.SendDue();

        Assert.Equal("ann@example.org", (await app.Smtp.Next()).To.Mailboxes.Single().Address);
        Assert.Equal(["sent", "waiting", "failed"], await Emails(client, page));
        var shown = (await owner.OpenList(page)).QuerySelector("main")!.TextContent;
        Assert.Matches(@"1 candidate got no email:\s+cleo@example.org", shown);
        Assert.Contains("Email delayed", shown, StringComparison.Ordinal);

        await app.SendLater();
        Assert.Equal("ben@example.org", (await app.Smtp.Next()).To.Mailboxes.Single().Address);
        Assert.Equal(["sent", "sent", "failed"], await Emails(client, page));
        Assert.Equal(0, await app.Count("emails"));
    }

    [Theory]
    [InlineData("RCPT TO", "550 5.1.1 User unknown in relay recipient table")]
    [InlineData("RCPT TO", "552 5.2.2 Mailbox is over quota")]
    [InlineData("DATA", "554 5.6.0 Invalid message content")]
    [InlineData("DATA", "550 5.7.1 Message rejected as spam")]
    public async Task A_permanent_error_about_one_email_does_not_pause_the_queue(string command, string refusal)
    {
        var (owner, _, page) = await Assessment();
        app.Smtp.Refusals[command] = refusal;

        using var invited = await owner.Sends(page, "invite", ("people", Three), ("send", "on"));
        var canContinue = await app.SendDue();
        app.Smtp.Refusals.Clear();

        Assert.True(canContinue);
        Assert.Equal(0, await app.Count("emails"));
    }

    [Theory]
    [InlineData("DATA", "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException")]
    [InlineData("DATA", "554 5.2.252 SendAsDenied")]
    [InlineData("RCPT TO", "550 5.4.5 Daily limit exceeded")]
    [InlineData("RCPT TO", "553 5.7.1 Sender address rejected: not owned by user")]
    [InlineData("RCPT TO", "554 5.7.1 Relay access denied")]
    [InlineData("MAIL FROM", "550 not allowed")]
    [InlineData("MAIL FROM", "421 too many messages a minute")]
    [InlineData("MAIL FROM", "530 sign in first")]
    [InlineData("EHLO", "421 shutting down")]
    public async Task A_server_that_takes_nothing_gets_a_rest_and_later_every_email(string command, string refusal)
    {
        var (owner, _, page) = await Assessment();
        app.Smtp.Refusals[command] = app.Smtp.Refusals["HELO"] = refusal;

        using var invited = await owner.Sends(page, "invite", ("people", Three), ("send", "on"));
        Assert.False(await app.SendDue());
        Assert.Equal(1L, await app.Query("SELECT sum(tries) FROM emails"));
        app.Smtp.Refusals.Clear();
        await app.SendLater();

        var mails = await Task.WhenAll(app.Smtp.Next(), app.Smtp.Next(), app.Smtp.Next());
        Assert.Equal(3, mails.DistinctBy(mail => $"{mail.To}", StringComparer.Ordinal).Count());
        Assert.Equal(0, await app.Count("emails"));
    }

    [Fact]
    public async Task After_an_error_the_form_still_has_the_extra_time_and_the_box_as_they_were()
    {
        var (owner, _, page) = await Assessment();
        Assert.True((await owner.Browser.Page(page)).QuerySelector("[name=send]")!.HasAttribute("checked"));

        using var refused = await owner.Sends(page, "invite", ("people", $"{Three}\nDan Doe"), ("extra", "15"));

        var form = await refused.Page();
        Assert.Equal("15", form.QuerySelector("[name=extra]")!.GetAttribute("value"));
        Assert.False(form.QuerySelector("[name=send]")!.HasAttribute("checked"));
    }

    [Fact]
    public async Task An_invitation_comes_from_the_company_with_a_button_and_the_same_link_in_plain_text()
    {
        var (owner, _, page) = await Assessment();

        using var invited = await owner.Sends(page, "invite", ("people", "Ann <ann@example.org>"), ("send", "on"));
        await app.SendDue();

        var mail = await app.Smtp.Next();
        var link = (await invited.Page()).QuerySelector("#invitation-link")!.GetAttribute("value")!;
        var button = Assert.Single(new HtmlParser().ParseDocument(mail.HtmlBody!).Links);
        Assert.StartsWith("Payments via ", mail.From.Mailboxes.Single().Name, StringComparison.Ordinal);
        Assert.Equal(("Open your test", link), (button.TextContent, button.GetAttribute("href")));
        Assert.Contains(link, mail.TextBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_colleague_is_invited_by_email_and_a_mistyped_address_makes_no_link()
    {
        var (owner, team, _) = await Assessment();

        using var refused = await owner.Sends($"{team}/members", "invite", ("colleague", "kim"), ("role", "Reviewer"));
        using var invited = await owner.Sends(
            $"{team}/members", "invite", ("colleague", "kim@example.org"), ("role", "Reviewer"));
        await app.SendDue();

        var mail = await app.Smtp.Next();
        var link = new HtmlParser().ParseDocument(mail.HtmlBody!).Links.Single().GetAttribute("href")!;
        var joining = await app.CreateClient().Page(new Uri(link).AbsolutePath);
        Assert.Equal("kim@example.org", mail.To.Mailboxes.Single().Address);
        Assert.Contains("invited as a reviewer", joining.Body!.TextContent, StringComparison.Ordinal);
        Assert.NotNull((await refused.Page()).QuerySelector("main [role=alert]"));
        Assert.Single((await invited.Page()).QuerySelectorAll("form:has([value^=withdraw-])"));
    }

    private static async Task<List<string?>> Emails(ApiClient client, string page)
    {
        var listed = await client.Gets($"/assessments/{page.Split('/')[^2]}/candidates");
        return [.. listed.GetProperty("items").EnumerateArray().Select(Status)];

        static string? Status(JsonElement candidate) => candidate.GetProperty("emailStatus").GetString();
    }

    private async Task<(Member Owner, string Team, string Page)> Assessment()
    {
        var (browser, email) = (app.CreateClient(), Owner.NewAddress());
        using var asked = await browser.Submit("/account/register", "main form", ("email", email));
        await app.SendDue();
        var link = (await app.Smtp.Next()).TextBody!.Split('\n')[2];
        using var made = await browser.Submit(new Uri(link).PathAndQuery, "main form", ("password", Owner.Password));
        Assert.Equal(HttpStatusCode.Redirect, made.StatusCode);
        var owner = await Member.FindByEmail(app, browser, email);
        var team = await owner.CreatesTeam();
        return (owner, team, await owner.Assesses(team, await owner.Publishes(team)));
    }

    /// <summary>The app with a mail server. Tests trigger sending manually.</summary>
    public sealed class HandSendingApp : SmallApp
    {
        public MailServer Smtp { get; } = new();

        public Task<bool> SendDue() =>
            Services.GetRequiredService<EmailOutbox>().SendDue(TestContext.Current.CancellationToken);

        /// <summary>Sends emails as if all retry delays had elapsed.</summary>
        public async Task SendLater()
        {
            await Query("UPDATE emails SET due_at = (SELECT min(created_at) FROM users)");
            Assert.True(await SendDue());
        }

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            Smtp.Dispose();
        }

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            Smtp.Serve(builder);
        }
    }
}
