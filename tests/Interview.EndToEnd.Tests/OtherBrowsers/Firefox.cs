using System.Diagnostics;
using System.Net.WebSockets;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Interview.EndToEnd.Tests.OtherBrowsers;

/// <summary>Firefox, driven through its built-in WebDriver BiDi support.</summary>
public sealed class Firefox : DrivenBrowser
{
    private const string Listening = "WebDriver BiDi listening on ";

    // DNS and proxies are off, so Firefox reaches only the test servers. The fake microphone plays a tone.
    private const string Preferences = """
        user_pref("network.dns.disabled", true);
        user_pref("network.proxy.type", 0);
        user_pref("network.captive-portal-service.enabled", false);
        user_pref("network.connectivity-service.enabled", false);
        user_pref("media.navigator.streams.fake", true);
        user_pref("media.navigator.permission.disabled", true);
        """;

    private static readonly string? Program = Find("firefox-esr", "firefox");

    private readonly ClientWebSocket _socket = new();
    private string _context = "";
    private int _commands;

    /// <inheritdoc/>
    public override string? Missing =>
        Program is null ? "Firefox is missing: install it so that it's on the PATH." : null;

    /// <inheritdoc/>
    /// <remarks>
    /// Firefox's own wait is unreliable: it also ends when the previous page changes its URL. Callers poll instead.
    /// </remarks>
    public override Task Open(Uri address) =>
        Send("browsingContext.navigate", new { context = _context, url = address, wait = "none" });

    /// <inheritdoc/>
    public override async Task<string> Evaluate(string expression)
    {
        var outcome = await Send(
            "script.evaluate",
            new { expression = $"String({expression})", target = new { context = _context }, awaitPromise = false });
        return (string?)outcome["result"]?["value"]
            ?? throw new InvalidOperationException((string?)outcome["exceptionDetails"]?["text"]);
    }

    /// <inheritdoc/>
    public override Task DeleteCookies() => Send("storage.deleteCookies", new { });

    /// <inheritdoc/>
    public override ValueTask DisposeAsync()
    {
        _socket.Dispose();
        return base.DisposeAsync();
    }

    /// <inheritdoc/>
    protected override async Task Launch(CancellationToken late)
    {
        await File.WriteAllTextAsync(Path.Combine(Home, "user.js"), Preferences, late);
        var program = new ProcessStartInfo(
            Program!, ["--headless", "--no-remote", "--profile", Home, "--remote-debugging-port", "0", "about:blank"]);
        var line = await Start(program, said => said.StartsWith(Listening, StringComparison.Ordinal)).WaitAsync(late);
        await _socket.ConnectAsync(new Uri($"{line[Listening.Length..]}/session"), late);
        await Send("session.new", new { capabilities = new { } });
        _context = (string)(await Send("browsingContext.getTree", new { }))["contexts"]![0]!["context"]!;
    }

    /// <inheritdoc/>
    protected override Task Perform(object[] actions) =>
        Send("input.performActions", new { context = _context, actions });

    /// <summary>Nothing is subscribed to, so the next message is the answer.</summary>
    private async Task<JsonNode> Send(string method, object parameters)
    {
        using var late = new CancellationTokenSource(WaitTimeout);
        var command = JsonSerializer.SerializeToUtf8Bytes(new { id = ++_commands, method, @params = parameters });
        await _socket.SendAsync(command, WebSocketMessageType.Text, endOfMessage: true, late.Token);
        await using var message = WebSocketStream.CreateReadableMessageStream(_socket);
        var answer = (await JsonNode.ParseAsync(message, cancellationToken: late.Token))!;
        return answer["result"] ?? throw new InvalidOperationException($"{method}: {answer["message"]}");
    }
}
