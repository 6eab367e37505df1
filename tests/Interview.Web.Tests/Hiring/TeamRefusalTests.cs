using System.Net;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedSmallApps))]
public sealed class TeamRefusalTests(SmallApp app)
{
    [Fact]
    public async Task The_last_owner_learns_why_they_cannot_leave_and_a_stranger_learns_nothing()
    {
        var owner = await Member.Register(app);
        var stranger = await Member.Register(app);
        var url = $"{await owner.CreatesTeam()}/members";

        using var left = await owner.Browser.SubmitEarlierForm(url, $"remove-{owner.Id}");
        using var demoted = await owner.Browser.SubmitEarlierForm(url, $"role-{owner.Id}", ("role", "Viewer"));
        using var removed = await stranger.Browser.SubmitEarlierForm(url, $"remove-{owner.Id}");

        Assert.All(await Task.WhenAll(left.Page(), demoted.Page()), page => Assert.StartsWith(
            "A team needs an owner.", page.Read("form [role=alert]"), StringComparison.Ordinal));
        Assert.Equal(HttpStatusCode.NotFound, removed.StatusCode);
        Assert.Equal("Page not found", (await removed.Page()).Read("h1"));
    }

    [Fact]
    public async Task A_public_link_with_an_invalid_limit_shows_the_range()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var url = await owner.Assesses(team, await owner.Publishes(team));

        using var refused = await owner.Sends(url, "open", ("most", "0"));

        Assert.Contains("Enter a limit from 1 to 10,000.", await refused.Text(), StringComparison.Ordinal);
    }
}
