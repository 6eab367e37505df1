using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedSmallApps))]
public sealed class TeamRedirectTests(SmallApp app)
{
    [Fact]
    public async Task The_links_in_emails_that_were_already_sent_still_open_their_pages()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var assessment = Member.GetListUrl(await owner.Assesses(team, await owner.Publishes(team)));
        (string From, string To)[] links =
            [($"{team}/emails", $"{team}/settings"), ($"{assessment}/records", $"{assessment}#records")];

        foreach (var (from, to) in links)
        {
            using var response =
                await owner.Browser.GetAsync(new Uri(from, UriKind.Relative), TestContext.Current.CancellationToken);

            Assert.Equal(to, response.Headers.Location?.OriginalString);
            await owner.Browser.Page(to);
        }
    }
}
