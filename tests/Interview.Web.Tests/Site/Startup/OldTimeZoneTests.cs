using System.Diagnostics;
using Interview.Questions.Tests;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Site.Startup;

[Trait("Category", "External")]
public sealed class OldTimeZoneTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("interview-zones-").FullName;

    private readonly ContentFolder _bank =
        new ContentFolder().Write("questions/replication/overlap.md", Samples.SingleChoice);

    public void Dispose()
    {
        Directory.Delete(_folder, recursive: true);
        _bank.Dispose();
    }

    /// <summary>Browsers still send Asia/Calcutta, but many systems have only Asia/Kolkata.</summary>
    [Fact]
    public async Task A_time_zone_is_known_by_its_old_name_where_the_system_has_only_the_new_one()
    {
        const string ZoneFile = "/usr/share/zoneinfo/Asia/Kolkata";
        Assert.SkipUnless(File.Exists(ZoneFile), "This system doesn't keep its time zones in zoneinfo files.");
        var zones = Path.Combine(_folder, "zones");
        Directory.CreateDirectory(Path.Combine(zones, "Asia"));
        File.Copy(ZoneFile, Path.Combine(zones, "Asia", "Kolkata"));
        var start = AppProcess.CreateStartInfo(
            AppProcess.Program,
            "--urls=http://127.0.0.1:0",
            $"--Content:Path={_bank.Path}",
            $"--ConnectionStrings:Interview=Data Source={Path.Combine(_folder, "data", "interview.db")}");
        start.Environment["TZDIR"] = zones;
        using var app = Process.Start(start)!;
        try
        {
            using var browser = new HttpClient { BaseAddress = await AppProcess.Address(app) };
            browser.DefaultRequestHeaders.Add("Cookie", "time-zone=Asia%2FCalcutta");

            var now = (await browser.Page("/settings")).QuerySelectorAll(".hint")[^1].TextContent;

            Assert.DoesNotContain("UTC", now, StringComparison.Ordinal);
        }
        finally
        {
            app.Kill();
            await app.WaitForExitAsync(CancellationToken.None);
        }
    }
}
