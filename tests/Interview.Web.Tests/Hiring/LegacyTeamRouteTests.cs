using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedSmallApps))]
public sealed class LegacyTeamRouteTests(SmallApp app)
{
    [Fact]
    public async Task Each_page_that_moved_leads_to_its_new_place_with_its_query()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var set = await owner.Publishes(team);
        var assessment = (await owner.Assesses(team, set))[..^"/invite".Length];
        (string From, string To)[] moves =
        [
            ($"{team}/emails", $"{team}/settings"),
            ($"{team}/keys", $"{team}/integrations"),
            ($"{team}/trackers", $"{team}/integrations"),
            ($"{team}/webhooks?test=1", $"{team}/integrations?test=1"),
            ($"{team}/members/{Guid.Empty}", $"{team}/members"),
            ($"{set}/changes?from=1&to=1", $"{set}?from=1&to=1#changes"),
            ($"{assessment}/candidates?q=ann", $"{assessment}?q=ann"),
            ($"{assessment}/candidates?colleagues=on", $"{assessment}/invite?colleagues=on"),
            ($"{assessment}/share", $"{assessment}#share"),
            ($"{assessment}/records", $"{assessment}#records"),
            ($"{assessment}/questions?view=estimates", $"{assessment}/marking?view=estimates"),
            ($"{assessment}/line", $"{assessment}/marking?view=estimates"),
            ($"{assessment}/estimate?question=1", $"{assessment}/marking?view=estimates&question=1"),
        ];

        foreach (var (from, to) in moves)
        {
            using var response =
                await owner.Browser.GetAsync(new Uri(from, UriKind.Relative), TestContext.Current.CancellationToken);

            Assert.Equal(to, response.Headers.Location?.OriginalString);
            await owner.Browser.Page(to);
        }
    }
}
