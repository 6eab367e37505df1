using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Sessions;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Visitors;
using Interview.Web.Hiring.Webhooks;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using StandardWebhooks;

namespace Interview.Web.Tests.Hiring;

public sealed class WebhookTests(WebhookApp app) : IClassFixture<WebhookApp>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_finished_candidate_is_told_with_a_signature_and_can_be_told_again()
    {
        await using var receiver = new WebhookReceiver();
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var (candidate, seat) = await Start(owner, team, await owner.Assesses(team, await owner.Publishes(team)));
        var page = $"{team}/integrations";
        using var added = await owner.Sends(page, "add", ("address", receiver.Address));
        var secret = (await added.Page()).QuerySelector("#webhook-secret")!.GetAttribute("value")!;

        await app.Services.GetRequiredService<QuizSessions>().Finish(seat.Learner, seat.Session, Cancel);
        var (body, headers) = await NextFinished();
        AssertSigned(secret, body, headers);
        Assert.Contains($"{candidate}", body, StringComparison.Ordinal);

        using var again = await owner.Browser.Submit(page, "li:contains('candidate.finished') form");
        Assert.EndsWith($"{page}#webhooks", again.Headers.Location!.OriginalString, StringComparison.Ordinal);
        Assert.Equal(headers["webhook-id"], (await NextFinished()).Headers["webhook-id"]);

        // Other events about the candidate are due too. Each outcome is recorded before the test continues.
        async Task<(string Body, IHeaderDictionary Headers)> NextFinished()
        {
            using var sender = ActivatorUtilities.CreateInstance<WebhookSender>(app.Services);
            foreach (var due in await app.Services.GetRequiredService<DeliveryQueue>().Take(10, Cancel))
            {
                await sender.Deliver(due, Cancel);
            }

            var message = await receiver.Next();
            return message.Body.Contains("candidate.finished", StringComparison.Ordinal)
                ? message
                : await NextFinished();
        }
    }

    [Fact]
    public async Task A_retried_event_keeps_its_own_decision_and_has_the_current_latest_one()
    {
        await using var receiver = new WebhookReceiver();
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var (candidate, _) = await Start(owner, team, await owner.Assesses(team, await owner.Publishes(team)));
        using var added = await owner.Sends($"{team}/integrations", "add", ("address", receiver.Address));
        var secret = (await added.Page()).QuerySelector("#webhook-secret")!.GetAttribute("value")!;
        var queue = app.Services.GetRequiredService<DeliveryQueue>();
        using var sender = ActivatorUtilities.CreateInstance<WebhookSender>(app.Services);
        var advance = await Decide(Decision.Advance);
        await queue.RecordOutcome(advance.Id, new DeliveryOutcome(HasArrived: false, "Answered 500"), Cancel);
        await sender.Deliver(await Decide(Decision.Decline), Cancel);
        await receiver.Next();

        await sender.Deliver(advance, Cancel);

        var (body, headers) = await receiver.Next();
        var (queued, sent) = (JsonNode.Parse(advance.Body)!, JsonNode.Parse(body)!);
        Assert.Equal(("advance", "decline"), ($"{sent["data"]!["decision"]}", $"{sent["data"]!["latestDecision"]}"));
        Assert.Equal($"{queued["timestamp"]}", $"{sent["timestamp"]}");
        AssertSigned(secret, body, headers);

        async Task<DueDelivery> Decide(Decision decision)
        {
            await app.Services.GetRequiredService<CandidateDecisions>()
                .Decide(owner.Id, Guid.Parse(team.Split('/')[^1]), candidate, decision, "A reason", Cancel);
            return (await queue.Take(100, Cancel)).Single(due => due.Address == receiver.Address);
        }
    }

    [Theory]
    [InlineData(204, "The test event reached", "Delivered")]
    [InlineData(500, "The test event didn't reach", "Answered 500. We gave up.")]
    public async Task A_test_is_sent_at_once_and_only_once(int status, string said, string listed)
    {
        await using var receiver = new WebhookReceiver { Status = status };
        var owner = await Member.Register(app);
        var page = $"{await owner.CreatesTeam()}/integrations";
        using var added = await owner.Sends(page, "add", ("address", receiver.Address));
        var form = await added.Page();

        using var sent = await owner.Browser.Submit(page, "form:has([value^=test-])");

        var (body, headers) = await receiver.Next();
        AssertSigned(form.QuerySelector("#webhook-secret")!.GetAttribute("value")!, body, headers);
        var shown = (await sent.Page()).QuerySelector("main")!.TextContent;
        Assert.Contains("webhook.test", body, StringComparison.Ordinal);
        Assert.Contains(said, shown, StringComparison.Ordinal);
        Assert.Contains(listed, shown, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_the_setting_nothing_reaches_this_machine()
    {
        await using var receiver = new WebhookReceiver();
        using var client = new WebhookClient(new WebhookUrlPolicy(allowsPrivate: false), TimeProvider.System);
        var secure = receiver.Address.Replace("http:", "https:", StringComparison.Ordinal);

        var plain = await client.Send(new DueDelivery(Guid.NewGuid(), receiver.Address, "whsec_AAAA", "{}"), Cancel);
        var refused = await client.Send(new DueDelivery(Guid.NewGuid(), secure, "whsec_AAAA", "{}"), Cancel);

        Assert.Equal(new DeliveryOutcome(HasArrived: false, "This address isn't allowed anymore"), plain);
        Assert.Equal(new DeliveryOutcome(HasArrived: false, "Couldn't connect"), refused);
        Assert.True(receiver.IsEmpty);
    }

    [Theory]
    [InlineData(410, null, true, 0)]
    [InlineData(429, "120", false, 120)]
    [InlineData(503, "soon", false, 0)]
    public async Task A_receiver_is_heard_when_it_is_gone_or_asks_for_a_pause(
        int status, string? retryAfter, bool isGone, int seconds)
    {
        await using var receiver = new WebhookReceiver { Status = status, RetryAfter = retryAfter };
        using var client = new WebhookClient(new WebhookUrlPolicy(allowsPrivate: true), TimeProvider.System);

        var outcome = await client.Send(new DueDelivery(Guid.NewGuid(), receiver.Address, "whsec_AAAA", "{}"), Cancel);

        Assert.Equal((isGone, TimeSpan.FromSeconds(seconds)), (outcome.IsGone, outcome.RetryAfter));
    }

    [Theory]
    [InlineData("93.184.216.34", true)]
    [InlineData("2606:2800:220:1:248:1893:25c8:1946", true)]
    [InlineData("127.0.0.1", false)]
    [InlineData("10.1.2.3", false)]
    [InlineData("172.31.0.1", false)]
    [InlineData("192.168.0.1", false)]
    [InlineData("169.254.1.1", false)]
    [InlineData("::1", false)]
    [InlineData("fe80::1", false)]
    [InlineData("fd00::1", false)]
    [InlineData("::ffff:10.1.2.3", false)]
    [InlineData("64:ff9b::93.184.216.34", true)]
    [InlineData("64:ff9b::10.1.2.3", false)]
    [InlineData("64:ff9b::127.0.0.1", false)]
    public void Only_the_internet_can_be_reached(string address, bool isAllowed)
    {
        var server = IPAddress.Parse(address);

        Assert.Equal(isAllowed, new WebhookUrlPolicy(allowsPrivate: false).Allows(server));
        Assert.True(new WebhookUrlPolicy(allowsPrivate: true).Allows(server));
    }

    [Theory]
    [InlineData("https://hooks.example.org/interview", true)]
    [InlineData("http://hooks.example.org/interview", false)]
    [InlineData("https://user:password@hooks.example.org/", false)]
    [InlineData("file:///etc/hosts", false)]
    [InlineData("hooks.example.org", false)]
    public void An_address_begins_with_https(string text, bool isAddress) =>
        Assert.Equal(isAddress, new WebhookUrlPolicy(allowsPrivate: false).Parse(text) is not null);

    /// <summary>Invites a candidate who starts right away.</summary>
    private async Task<(Guid Candidate, Seat Seat)> Start(Member owner, string team, string candidates)
    {
        var services = app.Services;
        var (id, assessment) = (Guid.Parse(team.Split('/')[^1]), Guid.Parse(candidates.Split('/')[^2]));
        var links = (await services.GetRequiredService<IdempotentInvitations>().InviteAll(
            owner.Id, id, assessment, [new NewCandidate("Some Name", "name@example.org")], Cancel)).Succeeded();
        var browser = await services.GetRequiredService<VisitorAccounts>().Create(Cancel);
        var seats = services.GetRequiredService<AssessmentSeats>();
        var candidate = (await seats.Start(links!.Single().Key, browser, Cancel)).Succeeded();
        return (candidate, (await seats.Find(browser, candidate, Cancel))!);
    }

    /// <summary>Checks what the library's <c>Verify</c> does, but on the app's clock instead of the real one.</summary>
    private void AssertSigned(string secret, string body, IHeaderDictionary headers)
    {
        var seconds = long.Parse(headers["webhook-timestamp"]!, CultureInfo.InvariantCulture);
        var sentAt = DateTimeOffset.FromUnixTimeSeconds(seconds);

        Assert.Equal(app.Clock.GetUtcNow(), sentAt, TimeSpan.FromMinutes(5));
        Assert.Equal(
            new StandardWebhook(secret).Sign(headers["webhook-id"]!, sentAt, body), $"{headers["webhook-signature"]}");
    }
}
