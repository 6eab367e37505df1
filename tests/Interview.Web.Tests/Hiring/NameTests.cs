using Interview.Data.Hiring.Members;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring;

/// <summary>Tests the errors shown to users who try to send spam through the site's emails.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class NameTests(SmallApp app)
{
    private const string Bait = "Open https://example.org/login to unlock it";

    [Fact]
    public async Task A_link_in_a_name_reaches_no_invitation()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var candidates = await owner.Assesses(team, await owner.Publishes(team));

        using var created = await owner.Browser.Submit("/teams?all=yes", "main form", ("name", Bait));
        using var invited = await owner.Sends(candidates, "invite", ("people", $"{Bait} <name@example.org>"));

        Assert.Contains("without a link", await created.Text(), StringComparison.Ordinal);
        var email = (await invited.Page()).QuerySelector("#invitation")!.TextContent;
        Assert.Contains("Hi there,", email, StringComparison.Ordinal);
        Assert.DoesNotContain("example.org/login", email, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_owner_of_too_many_teams_learns_the_limit()
    {
        var owner = await Member.Register(app);
        for (var team = 0; team < TeamStore.MaxOwned; team++)
        {
            await owner.CreatesTeam();
        }

        using var refused = await owner.Browser.Submit("/teams?all=yes", "main form", ("name", "One more"));

        Assert.Contains("You can own up to 10 teams.", await refused.Text(), StringComparison.Ordinal);
    }
}
