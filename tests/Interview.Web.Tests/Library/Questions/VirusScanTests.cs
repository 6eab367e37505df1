using System.Net.Sockets;
using System.Text;
using Interview.Web.Tests.Hiring;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Library.Questions;

public sealed class VirusScanTests : IAsyncDisposable
{
    private readonly ScanningServer _scanner = new();
    private readonly ScannedApp _app;
    private readonly HttpClient _browser;

    public VirusScanTests()
    {
        _app = new ScannedApp(_scanner.Address);
        _browser = _app.CreateClient();
    }

    public async ValueTask DisposeAsync()
    {
        _scanner.Dispose();
        await _app.DisposeAsync();
    }

    [Fact]
    public async Task A_clean_file_is_imported() =>
        Assert.Single(await _browser.Imports("::Sky::The sky is green.{F}"));

    [Fact]
    public async Task A_file_with_a_virus_is_refused_and_logged()
    {
        Assert.Equal(
            "Our virus scanner found a problem in this file, so you can't import it.",
            await Refusal($"::Sky::The sky is green.{{F}} // {ScanningServer.Virus}"));
        Assert.Contains($"an uploaded file: stream: {ScanningServer.Virus} FOUND", _app.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_zip_file_of_a_team_is_checked_too()
    {
        var member = await Member.Register(_app);
        var team = Guid.Parse((await member.CreatesTeam()).Split('/')[^1]);

        await using var tab = new ImportTab(_app.Services, member.Id, team);

        await tab.Upload(ScanningServer.Virus, "set.zip");

        Assert.Contains("Our virus scanner found a problem in this file", tab.Preview, StringComparison.Ordinal);
    }

    [Fact]
    public async Task While_the_scanner_is_away_nothing_is_imported()
    {
        _scanner.Dispose();

        Assert.Equal(
            "We can't check files for viruses right now. Try again later.",
            await Refusal("::Sky::The sky is green.{F}"));
        var reason = new SocketException((int)SocketError.ConnectionRefused).Message;
        Assert.Contains($"so it was refused: {reason}", _app.Log, StringComparison.Ordinal);
    }

    private async Task<string?> Refusal(string text)
    {
        using var answer = await _browser.Upload("quiz.txt", Encoding.UTF8.GetBytes(text));
        return (await answer.Page()).QuerySelector("main [role=alert]")?.TextContent.Trim();
    }

    private sealed class ScannedApp(string scanner) : SmallApp
    {
        private readonly KeptLog _log = new();

        public string Log => _log.Text;

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder
                .UseSetting("Uploads:VirusScanner", scanner)
                .ConfigureLogging(logging => logging.AddProvider(_log));
        }
    }
}
