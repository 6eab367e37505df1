using System.Net;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Library;

[Collection(nameof(SharedApp))]
public sealed class DocLinkTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData("architecture"), InlineData("authoring"), InlineData("data-formats"), InlineData("embedding")]
    [InlineData("interviewer-files"), InlineData("inviting"), InlineData("monitoring"), InlineData("own-content")]
    [InlineData("partners"), InlineData("plan"), InlineData("protocols"), InlineData("records")]
    [InlineData("releases"), InlineData("sandbox"), InlineData("scenario-files"), InlineData("security")]
    [InlineData("simulation"), InlineData("speed")]
    public async Task A_former_page_redirects_to_a_section(string slug)
    {
        using var response = await _browser.GetAsync(
            new Uri($"/docs/{slug}", UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.Found, response.StatusCode);
        var target = response.Headers.Location!;
        var page = await _browser.Page(target.AbsolutePath);
        Assert.NotEmpty(target.Fragment);
        Assert.NotNull(page.QuerySelector($"h2{target.Fragment}"));
    }
}
