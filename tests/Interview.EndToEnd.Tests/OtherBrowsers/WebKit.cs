using System.Diagnostics;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Interview.EndToEnd.Tests.App;

namespace Interview.EndToEnd.Tests.OtherBrowsers;

/// <summary>Safari's engine in WebKitGTK's browser, driven by WebDriver on a virtual display.</summary>
public sealed class WebKit : DrivenBrowser
{
    private static readonly string? Driver = Find("WebKitWebDriver");
    private static readonly string? Screen = Find("Xvfb");

    private static readonly string? Program = !Directory.Exists("/usr/lib") ? null
        : Directory.EnumerateDirectories("/usr/lib", "*-linux-gnu")
            .SelectMany(libraries => Directory.EnumerateDirectories(libraries, "webkit*"))
            .Select(folder => Path.Combine(folder, "MiniBrowser"))
            .FirstOrDefault(File.Exists);

    // The mock microphone beeps.
    private static readonly string[] Arguments =
        ["--automation", "--enable-media-stream=true", "--enable-mock-capture-devices=true"];

    private readonly HttpClient _client = new() { BaseAddress = ServerProcess.FreeAddress(), Timeout = WaitTimeout };
    private string _session = "";

    /// <inheritdoc/>
    public override string? Missing => Driver is null || Screen is null || Program is null
        ? "WebKit is missing: install webkit2gtk-driver, gstreamer1.0-plugins-bad, and xvfb."
        : null;

    /// <inheritdoc/>
    public override Task Open(Uri address) => Send($"session/{_session}/url", new { url = address });

    /// <inheritdoc/>
    public override async Task<string> Evaluate(string expression) => (string?)await Send(
        $"session/{_session}/execute/sync",
        new { script = $"return String({expression})", args = Array.Empty<object>() }) ?? "";

    /// <inheritdoc/>
    public override async Task DeleteCookies()
    {
        using var response = await _client.DeleteAsync(new Uri($"session/{_session}/cookie", UriKind.Relative));
        response.EnsureSuccessStatusCode();
    }

    /// <inheritdoc/>
    public override ValueTask DisposeAsync()
    {
        _client.Dispose();
        return base.DisposeAsync();
    }

    /// <inheritdoc/>
    protected override async Task Launch(CancellationToken late)
    {
        var display = await Start(
            new ProcessStartInfo(Screen!, ["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1280x900x24"]),
            line => line.All(char.IsAsciiDigit)).WaitAsync(late);
        _ = Start(
            new ProcessStartInfo(Driver!, [$"--port={_client.BaseAddress!.Port}"])
            {
                Environment =
                {
                    ["DISPLAY"] = $":{display}",
                    ["GDK_BACKEND"] = "x11",
                    ["NO_AT_BRIDGE"] = "1",
                    ["WEBKIT_DISABLE_COMPOSITING_MODE"] = "1", // there is no graphics card to do it
                },
            },
            _ => false);
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (!await IsListening(late))
        {
            await timer.WaitForNextTickAsync(late);
        }

        var alwaysMatch = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["webkitgtk:browserOptions"] = new { binary = Program, args = Arguments },
        };
        _session = (string)(await Send("session", new { capabilities = new { alwaysMatch } }))!["sessionId"]!;
        await Send($"session/{_session}/window/rect", new { width = 1280, height = 900 });
    }

    /// <inheritdoc/>
    protected override Task Perform(object[] actions) => Send($"session/{_session}/actions", new { actions });

    private async Task<bool> IsListening(CancellationToken late)
    {
        try
        {
            using var response = await _client.GetAsync(new Uri("status", UriKind.Relative), late);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private async Task<JsonNode?> Send(string command, object parameters)
    {
        using var body = new StringContent(JsonSerializer.Serialize(parameters), Encoding.UTF8, "application/json");
        using var response = await _client.PostAsync(new Uri(command, UriKind.Relative), body);
        var value = (await response.Content.ReadFromJsonAsync<JsonNode>())!["value"];
        return response.IsSuccessStatusCode ? value : throw new InvalidOperationException($"{command}: {value}");
    }
}
