using System.Net;
using Interview.Data.Tests.Databases;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Site.Startup;

public sealed class StartupLogTests(OwnServer server)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_readiness_check_during_warmup_fails_without_a_warning()
    {
        using var log = new KeptLog();
        await using var app = new SmallApp(); // it never warms up
        await using var logged = app.WithWebHostBuilder(
            host => host.ConfigureLogging(logging => logging.AddProvider(log)));

        using var response = await logged.CreateClient().GetAsync("/healthz/ready", Cancel);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        Assert.Equal("Unhealthy", await response.Content.ReadAsStringAsync(Cancel));
        Assert.DoesNotContain("Health check", log.Text, StringComparison.Ordinal);
    }

    [Theory, InlineData("Sqlite"), InlineData("PostgreSQL"), Trait("Category", "External")]
    public async Task A_first_start_logs_no_errors(string provider)
    {
        var postgreSql = provider == "PostgreSQL" ? await server.CreateDatabase() : null;
        var folder = Directory.CreateTempSubdirectory("interview-start-");
        var connection = postgreSql ?? $"Data Source={Path.Combine(folder.FullName, "interview.db")}";
        using var app = AppProcess.Start(
            AppProcess.Program,
            "--urls=http://127.0.0.1:0",
            $"--Database:Provider={provider}",
            $"--ConnectionStrings:Interview={connection}",
            "--Logging:Console:LogToStandardErrorThreshold=Error");
        var errors = app.StandardError.ReadToEndAsync(Cancel);
        try
        {
            await ProbeUntilReady(await AppProcess.Address(app));
        }
        finally
        {
            app.Kill();
            await app.WaitForExitAsync(CancellationToken.None);
            folder.Delete(recursive: true);
        }

        Assert.Empty(await errors);
    }

    private static async Task ProbeUntilReady(Uri address)
    {
        using var client = new HttpClient { BaseAddress = address };
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (await poll.WaitForNextTickAsync(deadline.Token))
        {
            using var response = await client.GetAsync("/healthz/ready", deadline.Token);
            if (response.IsSuccessStatusCode)
            {
                await client.Page("/");
                return;
            }
        }
    }
}
