using Interview.Data.Drafts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

[Collection(nameof(SharedSmallApps))]
public sealed class SettingsDraftTests(SmallApp app)
{
    [Fact]
    public async Task A_restored_draft_of_a_tests_settings_shows_the_text_that_it_would_replace()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var invite = await owner.Assesses(team, await owner.Publishes(team, "replication/overlap"));
        var settings = $"{Member.GetListUrl(invite)}/terms";
        var closes = (await owner.Browser.Page(settings)).QuerySelector("[name=closes]")!.GetAttribute("value")!;
        using var saved = await owner.Sends(
            settings,
            "invite",
            [("title", "Senior"), ("minutes", "30"), ("closes", closes), ("welcome", "Written later.")]);
        var draft = new Draft("""{"welcome":["Typed earlier."]}""", 0);
        await app.Services.GetRequiredService<FormDrafts>()
            .Write(owner.Id, $"{settings}#", draft, TestContext.Current.CancellationToken);

        var page = await owner.Browser.Page(settings);

        Assert.Equal("Written later.", page.QuerySelector("form blockquote")?.TextContent);
    }
}
