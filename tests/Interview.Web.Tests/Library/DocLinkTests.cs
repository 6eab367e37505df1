using System.Net;
using System.Text.RegularExpressions;
using Interview.Architecture.Tests;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Library;

[Collection(nameof(SharedApp))]
public sealed partial class DocLinkTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    [GeneratedRegex("href=\"(?<url>/docs/[a-z#-]+)\"", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex DocLink { get; }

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

    [Fact]
    public async Task Every_link_from_the_app_finds_its_page_and_section()
    {
        var urls = Repository.Files("src/Interview.Web", "*.razor")
            .SelectMany(file => DocLink.Matches(File.ReadAllText(file)))
            .Select(match => new Uri(_browser.BaseAddress!, match.Groups["url"].Value))
            .ToList();

        Assert.NotEmpty(urls);
        await Assert.AllAsync(urls, async url =>
            Assert.NotNull((await _browser.Page(url.AbsolutePath)).QuerySelector($"h2{url.Fragment}")));
    }
}
