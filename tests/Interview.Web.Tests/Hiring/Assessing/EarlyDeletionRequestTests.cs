using Interview.Data.Hiring.Assessing;
using Interview.Data.Tests.Shortcuts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Assessing;

[Collection(nameof(SharedSmallApps))]
public sealed class EarlyDeletionRequestTests(SmallApp app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Someone_who_has_not_started_can_request_deletion(bool isOpen)
    {
        var terms = isOpen ? HiringTeam.Terms : HiringTeam.Terms with { OpensAt = TestClock.Start.AddHours(1) };
        var team = await HiringTeam.Create(app.Services, terms, "replication/overlap");
        var invited = await team.Invite();
        var browser = app.CreateClient();

        using var asked = await browser.Submit($"/assess/{invited.Key}", "form:has([value=request-deletion])");

        var page = await browser.Page($"/assess/{invited.Key}");
        Assert.Contains("This link stops working when", page.Body!.TextContent, StringComparison.Ordinal);
        var requests = await app.Services.GetRequiredService<DeletionRequests>().ListOpen(team.Owner, team.Id, Cancel);
        Assert.Equal(invited.Candidate, Assert.Single(requests!).Candidate);
        (await app.Services.GetRequiredService<CandidateData>()
            .Delete(team.Owner, team.Id, invited.Candidate, Cancel)).Succeeded();
    }
}
