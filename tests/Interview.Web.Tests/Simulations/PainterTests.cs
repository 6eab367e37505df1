using System.ComponentModel;
using System.Diagnostics;
using System.Text.Json.Nodes;
using Interview.Simulation.Scenarios;
using Interview.Web.Simulations.Catalog;
using Interview.Web.Tests.Hosting;
using Xunit.Sdk;

namespace Interview.Web.Tests.Simulations;

/// <summary>Runs tests/scripts/painters.mjs on the pictures in the gallery.</summary>
[Trait("Category", "External")]
public sealed class PainterTests(App app) : IClassFixture<App>, IDisposable
{
    private readonly string _stillsPath = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_picture_can_be_drawn_at_any_time()
    {
        var stills = await DownloadStills();
        Assert.NotEmpty(stills);
        await File.WriteAllTextAsync(_stillsPath, stills.ToJsonString(), Cancel);

        using var node = StartNode();
        var output = await node.StandardOutput.ReadToEndAsync(Cancel);
        await node.WaitForExitAsync(Cancel);

        Assert.True(node.ExitCode == 0, output);
    }

    public void Dispose() => File.Delete(_stillsPath);

    private async Task<JsonObject> DownloadStills()
    {
        using var client = app.CreateClient();
        var stills = new JsonObject();
        foreach (var url in ScenarioCatalog.All.Select(ScenarioThumbnails.GetUrl))
        {
            stills[url] = JsonNode.Parse(await client.GetStringAsync(url, Cancel));
        }

        return stills;
    }

    private Process StartNode()
    {
        var start = new ProcessStartInfo("node", "--test --test-reporter=dot painters.mjs")
        {
            WorkingDirectory = Path.GetFullPath("../../../../scripts", AppContext.BaseDirectory),
            Environment = { ["STILLS"] = _stillsPath },
            UseShellExecute = false,
            RedirectStandardOutput = true,
        };
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception exception)
        {
            throw SkipException.ForSkip($"This test needs Node.js. {exception.Message}");
        }
    }
}
