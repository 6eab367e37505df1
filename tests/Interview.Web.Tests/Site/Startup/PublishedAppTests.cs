using System.Diagnostics;
using System.Net;
using System.Text.Json;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Site.Startup;

[Trait("Category", "External")]
public sealed class PublishedAppTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("interview-published-").FullName;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_published_app_has_all_that_it_needs_whatever_folder_it_is_started_from()
    {
        using var app = AppProcess.Start(
            Path.Combine(await PublishedApp.Folder(_folder), "Interview.Web.dll"),
            "--urls=http://127.0.0.1:0",
            "--Logging:Console:FormatterName=json-lines",
            $"--ConnectionStrings:Interview=Data Source={Path.Combine(_folder, "data", "interview.db")}");
        try
        {
            using var browser = new HttpClient { BaseAddress = await AddressInJson(app) };
            await IsComplete(browser);
        }
        finally
        {
            app.Kill();
            await app.WaitForExitAsync(CancellationToken.None);
        }
    }

    /// <summary>Reads the app's URL from its output, every line of which must be JSON.</summary>
    private static async Task<Uri> AddressInJson(Process app)
    {
        const string Sign = "Interview is at ";
        var message = "";
        while (!message.StartsWith(Sign, StringComparison.Ordinal))
        {
            var line = await app.StandardOutput.ReadLineAsync(Cancel);
            message = JsonSerializer.Deserialize<JsonElement>(line!).GetProperty("message").GetString()!;
        }

        return new Uri(message[Sign.Length..].Split(' ')[0]);
    }

    private static async Task IsComplete(HttpClient browser)
    {
        var home = await browser.Page("/");
        await browser.Page("/questions/replication/quorum-overlap");
        await browser.Page("/nowhere", HttpStatusCode.NotFound);

        var files = home.Files();
        Assert.InRange(files.Length, 4, int.MaxValue);
        foreach (var file in files)
        {
            using var answer = await browser.GetAsync(new Uri($"/{file}", UriKind.Relative), Cancel);
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
            Assert.NotEmpty(await answer.Content.ReadAsByteArrayAsync(Cancel));
            Assert.Equal("max-age=31536000, immutable", answer.Headers.CacheControl!.ToString());
            Assert.False(answer.Headers.Contains("Server"), "The answer names its server.");
        }
    }
}
