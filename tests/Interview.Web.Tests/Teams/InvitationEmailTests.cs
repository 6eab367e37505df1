using Interview.Data.Teams;
using Interview.Web.Features.Accounts.Mails;
using Interview.Web.Features.Teams.Inviting;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using MimeKit;

namespace Interview.Web.Tests.Teams;

public sealed class InvitationEmailTests(SmallApp app) : IClassFixture<SmallApp>
{
    [Fact]
    public async Task A_team_has_a_limit_a_day_and_learns_who_got_no_email_because_too_many_wait()
    {
        using var outbox = new Outbox(new Nowhere(), NullLogger<Outbox>.Instance);
        var invitations = new Invitations(
            outbox, new SiteAddress(Address: null), app.Services.GetRequiredService<InvitationEmails>());
        var (owner, stranger) = (await Member.Register(app), await Member.Register(app));
        var (team, other) = (await Team(owner), await Team(stranger));
        var invitation = new Invitation("Some Name", "name@example.org", "https://example.org/", "Hi");
        var all = Enumerable.Repeat(invitation, InvitationEmails.PerDay).ToList();

        Assert.Null(await invitations.Send(owner.Id, team, "Payments", all));

        var limited = await invitations.Send(owner.Id, team, "Payments", [invitation]);
        Assert.Contains("a day", limited, StringComparison.Ordinal);
        var dropped = await invitations.Send(stranger.Id, other, "Billing", [invitation]);
        Assert.Contains("name@example.org", dropped, StringComparison.Ordinal);
    }

    private static async Task<Guid> Team(Member owner) => Guid.Parse((await owner.CreatesTeam()).Split('/')[^1]);

    /// <summary>A mail server that nobody asks, as nothing sends the mails that wait.</summary>
    private sealed class Nowhere : IDelivery
    {
        public MailboxAddress From { get; } = new("Interview", "interview@example.org");

        public string? Note => null;

        public Task Send(MimeMessage mail, CancellationToken cancel) => Task.CompletedTask;
    }
}
