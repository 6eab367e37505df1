using System.Diagnostics;
using Interview.Data;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;

namespace Interview.EndToEnd.Tests.Cluster;

/// <summary>Runs the services of the single-node Compose file as processes.</summary>
public sealed class SingleNodeTests(Chromium chromium) : IDisposable
{
    private readonly DirectoryInfo _backups = Directory.CreateTempSubdirectory("interview-backups-");

    public void Dispose() => _backups.Delete(recursive: true);

    [Fact]
    public async Task The_installation_serves_a_quiz_over_HTTPS_and_writes_a_backup_that_can_be_restored()
    {
        var services = await ReadEnvironments();
        await using var app = new ComposedApp(services["app"], _backups.FullName);
        await app.InitializeAsync();
        await using var caddy = new Caddy();
        await caddy.Start(app.Address, services["proxy"]);
        await using var browser = await chromium.Browser.NewContextAsync(
            new() { BaseURL = caddy.HttpsAddress.ToString(), IgnoreHTTPSErrors = true });

        var quiz = await QuizPage.Start(await browser.NewPageAsync());
        await quiz.Pick(2);
        await quiz.Primary.ClickAsync();

        await Expect(quiz.OpenTabNumber).ToHaveTextAsync("3");
        Assert.Contains(await browser.CookiesAsync(), cookie => cookie.Name.Split('.')[0] == "__Host-interview");
        Assert.DoesNotContain("There is no setting", app.Log, StringComparison.Ordinal);
        var restored = new DatabaseOptions(DatabaseProvider.Sqlite, $"Data Source={_backups.FullName}/restored.db");
        await DatabaseBackup.Restore(restored, await WaitForBackup(), TestContext.Current.CancellationToken);
    }

    /// <summary>Resolves the Compose file with the example settings, a hostname, and a certificate.</summary>
    internal static async Task<Dictionary<string, Dictionary<string, string>>> ReadEnvironments()
    {
        var example = await File.ReadAllTextAsync(Path.Combine(Repository.Deploy, "single-node", ".env.example"));
        return await ComposeFile.ReadEnvironments("single-node/compose.yaml", example
            .Replace("SITE_HOST=", "SITE_HOST=127.0.0.1", StringComparison.Ordinal)
            .Replace("#CADDY_TLS", "CADDY_TLS", StringComparison.Ordinal));
    }

    private async Task<string> WaitForBackup()
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(250));
        while (_backups.GetFiles("daily-*.db").Length == 0)
        {
            await timer.WaitForNextTickAsync(deadline.Token);
        }

        return _backups.GetFiles("daily-*.db")[0].FullName;
    }

    private sealed class ComposedApp(Dictionary<string, string> environment, string backups) : AppProcess
    {
        protected override IEnumerable<string> Settings => ["--environment", "Production"];

        protected override bool WarmsUp => true;

        protected override ProcessStartInfo StartInfo()
        {
            var program = base.StartInfo();
            foreach (var (name, value) in environment)
            {
                program.Environment[name] = value == "/backups" ? backups : value;
            }

            return program;
        }
    }
}
