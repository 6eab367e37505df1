using System.Net;
using AngleSharp.Dom;
using Interview.Data.Hiring;
using Interview.Web.Tests.Hiring;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Library.Questions;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using TeamStore = Interview.Data.Hiring.Members.TeamStore;

namespace Interview.Web.Tests.Site;

/// <summary>A tab posts a form that its page no longer has.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class MissingFormTests(SmallApp app)
{
    [Theory]
    [InlineData("Production")]
    [InlineData("Development")]
    public async Task A_second_import_of_one_preview_says_that_it_has_expired(string environment)
    {
        await using var host = app.WithWebHostBuilder(builder => builder.UseEnvironment(environment));
        var browser = host.CreateClient();
        var url = await browser.Previews("## What is a quorum?\nA majority.");
        var fields = ReadFields(await browser.Page(url), "save");
        using var first = await browser.Post(url, fields);

        using var second = await browser.Post(url, fields);

        Assert.Equal(HttpStatusCode.NotFound, second.StatusCode);
        Assert.Equal("This preview has expired", (await second.Page()).QuerySelector("h1")?.TextContent);
    }

    [Fact]
    public async Task A_page_that_still_exists_says_that_the_form_did_not_go_through()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var curator = await owner.Invites(team, TeamRole.Curator);
        var fields = ReadFields(await curator.Browser.Page(team), "new-set");
        var teamId = Guid.Parse(team.Split('/')[^1]);
        await app.Services.GetRequiredService<TeamStore>()
            .ChangeRole(owner.Id, teamId, curator.Id, TeamRole.Viewer, TestContext.Current.CancellationToken);

        using var response = await curator.Browser.Post(team, fields);

        var alert = (await response.Page()).QuerySelector("main [role=alert]");
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains("didn't go through", alert?.TextContent, StringComparison.Ordinal);
        Assert.Contains("script-src", $"{response.Headers}", StringComparison.Ordinal);
    }

    private static (string Name, string Value)[] ReadFields(IDocument page, string form) =>
    [
        .. page.QuerySelectorAll($"form:has([name=_handler][value={form}]) [type=hidden]")
            .Select(field => (field.GetAttribute("name")!, field.GetAttribute("value")!)),
    ];
}
