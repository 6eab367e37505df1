using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Web.Accounts.Emails;
using Interview.Web.Hiring.Deciding;
using Interview.Web.Hiring.Messages;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hiring.Reports;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>A site that writes its emails to a folder reaches no one.</summary>
public sealed class MailFolderTests(MailFolderTests.FolderApp app) : IClassFixture<MailFolderTests.FolderApp>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_member_gets_invitation_links_to_send_themselves()
    {
        var team = await HiringTeam.Create(app);
        var test = await team.Assesses("replication/overlap");

        using var invited = await team.Browser.Submit(
            $"{test}/invite", "form.inviting", ("people", "Ann <ann@example.org>"), ("extra", "0"), ("send", "on"));

        Assert.Contains("Open in my mail", (await invited.Page()).Read("main"), StringComparison.Ordinal);
        Assert.Null((await team.Browser.Page($"/teams/{team.Id}/members")).QuerySelector("[name=colleague]"));
    }

    [Fact]
    public async Task Decisions_and_reminders_are_not_offered_as_emails()
    {
        await using var scope = app.Services.CreateAsyncScope();

        Assert.False(scope.ServiceProvider.GetRequiredService<DecisionEmails>().CanSend);
        Assert.False(scope.ServiceProvider.GetRequiredService<TeamEmails>().CanSend);
    }

    [Fact]
    public async Task An_invitation_that_was_queued_earlier_does_not_read_email_sent()
    {
        var team = await HiringTeam.Create(app);
        var test = await team.Assesses("replication/overlap");
        var request = new InvitationRequest([new NewCandidate("Ann", "ann@example.org")])
        {
            WantsEmails = true,
            CanEmail = true,
        };
        await app.Services.GetRequiredService<IdempotentInvitations>()
            .Invite(team.Owner, team.Id, Guid.Parse(test.Split('/')[^1]), request, Cancel);

        await app.Services.GetRequiredService<EmailOutbox>().SendDue(Cancel);

        Assert.Contains("Got no email", (await team.Browser.Page(test)).Read("#candidates"), StringComparison.Ordinal);
    }

    /// <summary>The app with <c>Mail:Folder</c> set.</summary>
    public sealed class FolderApp : TeamApp
    {
        private readonly DirectoryInfo _mails = Directory.CreateTempSubdirectory("interview-mails-");

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            _mails.Delete(recursive: true);
        }

        internal override async Task<(HttpClient Browser, Guid User)> Register()
        {
            var (browser, account) = (CreateClient(), await NewAccount());
            using var signedIn = await browser.SignIn(account.Email!);
            return (browser, account.Id);
        }

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("Mail:Folder", _mails.FullName).UseSetting("Site:Address", "https://localhost");
        }
    }
}
