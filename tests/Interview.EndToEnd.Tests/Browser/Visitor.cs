using System.Collections.Concurrent;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Browser;

/// <summary>A user with their own browser context. Records all page errors.</summary>
public sealed partial class Visitor
{
    private readonly ConcurrentQueue<string> _errors = new();
    private readonly ConcurrentQueue<string> _received = new();
    private volatile bool _expectsLostServer;
    private volatile string[] _expected = [];
    private int _circuits;

    private Visitor(IBrowserContext context)
    {
        Context = context;
        context.Console += (_, message) =>
        {
            if (message.Type == "error")
            {
                RecordError($"{message.Text} ({message.Page?.Url})");
            }
        };
        context.WebError += (_, error) => RecordError(error.Error);
        context.Page += (_, page) => page.WebSocket += (_, socket) =>
        {
            Interlocked.Increment(ref _circuits);
            socket.FrameReceived += (_, frame) =>
                _received.Enqueue(frame.Text ?? Encoding.UTF8.GetString(frame.Binary ?? []));
        };
    }

    public IBrowserContext Context { get; }

    /// <summary>The first page of this visitor.</summary>
    public IPage Page { get; private set; } = null!;

    /// <summary>How many WebSockets the pages have opened.</summary>
    public int Circuits => Volatile.Read(ref _circuits);

    /// <summary>The page errors that the test didn't expect.</summary>
    public IEnumerable<string> Errors => _errors;

    public static async Task<Visitor> Arrive(IBrowser browser, Uri address, bool hasServiceWorker, bool isPhone = false)
    {
        var context = await browser.NewContextAsync(new()
        {
            BaseURL = address.ToString(),
            Locale = "en-US",
            ViewportSize = isPhone ? new() { Width = 390, Height = 844 } : new() { Width = 1280, Height = 720 },
            HasTouch = isPhone,
            IsMobile = isPhone,
            ReducedMotion = ReducedMotion.Reduce,
            ServiceWorkers = hasServiceWorker ? ServiceWorkerPolicy.Allow : ServiceWorkerPolicy.Block,
        });
        var visitor = new Visitor(context);
        visitor.Page = await context.NewPageAsync();
        return visitor;
    }

    /// <summary>A client with this visitor's cookies, for more requests than a browser should make.</summary>
    public async Task<HttpClient> Client(Uri site)
    {
        var handler = new SocketsHttpHandler();
        foreach (var cookie in await Context.CookiesAsync())
        {
            handler.CookieContainer.Add(site, new System.Net.Cookie(cookie.Name, cookie.Value, cookie.Path));
        }

        return new HttpClient(handler) { BaseAddress = site };
    }

    /// <summary>Allows lost-connection errors from now on, including those from clicks while disconnected.</summary>
    public void ExpectLostServer() => _expectsLostServer = true;

    /// <summary>Allows 404 responses from now on.</summary>
    public void ExpectNotFound() => ExpectStatus(404);

    /// <summary>Allows responses with the given status from now on.</summary>
    public void ExpectStatus(int status) => _expected = [.. _expected, $"status of {status}"];

    /// <summary>Returns all WebSocket data received so far, decoded as text.</summary>
    public string Received() => string.Concat(_received);

    private void RecordError(string text)
    {
        var isExpected = (_expectsLostServer && LostServer().IsMatch(text))
            || _expected.Any(status => text.Contains(status, StringComparison.Ordinal));
        if (!isExpected)
        {
            _errors.Enqueue(text);
        }
    }

    [GeneratedRegex(
        "net::ERR_|(status of|response code:) (400|429|503)|No interop methods|WebSocket|[Cc]onnection|"
            + "Failed to (fetch|start the circuit)|during negotiation",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex LostServer();
}
