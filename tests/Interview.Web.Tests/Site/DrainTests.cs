using System.Net;
using Interview.Web.Site.Hosting.Draining;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Site;

public sealed class DrainTests(DrainedApp app) : IClassFixture<DrainedApp>
{
    [Theory]
    [InlineData("/healthz", HttpStatusCode.OK)]
    [InlineData("/healthz/live", HttpStatusCode.OK)]
    [InlineData("/healthz/pages", HttpStatusCode.ServiceUnavailable)]
    [InlineData("/healthz/ready", HttpStatusCode.ServiceUnavailable)]
    [InlineData("/_blazor", HttpStatusCode.ServiceUnavailable)]
    [InlineData("/quiz/first", HttpStatusCode.OK)]
    public async Task A_server_that_is_about_to_stop_still_answers_and_takes_no_new_circuits(
        string address, HttpStatusCode status)
    {
        using var answer = await app.CreateClient()
            .GetAsync(new Uri(address, UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.Equal(status, answer.StatusCode);
    }
}

public sealed class DrainedApp : SmallApp, IAsyncLifetime
{
    public async ValueTask InitializeAsync() => await Services.GetRequiredService<ShutdownDrain>().Run();
}
