using System.Net;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Site;

[Collection(nameof(SharedApp))]
public sealed class MovedAssetsTests(App app)
{
    private readonly HttpClient _client = app.CreateClient();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/app.css", "/shared/app.css")]
    [InlineData("/embed/frame.css", "/simulations/embed/frame.css")]
    [InlineData("/embed/frame.js", "/simulations/embed/frame.js")]
    [InlineData("/sandbox.css", "/simulations/sandbox/sandbox.css")]
    [InlineData("/stage.0a1b2c3d4e.js", "/simulations/stage/stage.js")]
    [InlineData("/stage/cluster.js", "/simulations/stage/cluster.js")]
    [InlineData("/code/stage.js", "/library/code/stage.js")]
    [InlineData("/code-editor.0a1b2c3d4e.js", "/library/code/code-editor.js")]
    public async Task An_old_URL_redirects_any_origin_to_the_moved_file(string oldPath, string newPath)
    {
        using var redirect = await _client.GetAsync(oldPath, Cancel);
        using var file = await _client.GetAsync(newPath, Cancel);

        Assert.Equal(newPath, redirect.Headers.Location?.OriginalString);
        Assert.Equal(["*"], redirect.Headers.GetValues("Access-Control-Allow-Origin"));
        Assert.Equal(HttpStatusCode.OK, file.StatusCode);
    }

    [Theory]
    [InlineData("/robots.txt", HttpStatusCode.OK)]
    [InlineData("/service-worker.js", HttpStatusCode.OK)]
    [InlineData("/guides", HttpStatusCode.OK)]
    [InlineData("/unknown.js", HttpStatusCode.NotFound)]
    public async Task Other_URLs_are_not_redirected(string path, HttpStatusCode status)
    {
        using var response = await _client.GetAsync(path, Cancel);

        Assert.Equal(status, response.StatusCode);
    }
}
