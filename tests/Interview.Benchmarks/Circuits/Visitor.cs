using System.Net;
using System.Net.Sockets;

namespace Interview.Benchmarks.Circuits;

/// <summary>A simulated user with their own cookies.</summary>
internal sealed class Visitor : IDisposable
{
    private const string Quiz = "/quiz/distributed-systems-30";
    private const int MaxTries = 20;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1.5);

    private readonly CookieContainer _jar = new();
    private readonly Uri _site;

    /// <summary>Creates a visitor who connects from 127.0.0.1.</summary>
    public Visitor(Uri site) : this(site, IPAddress.Loopback)
    {
    }

    /// <summary>Creates a visitor who connects from a local address, such as 127.0.0.2.</summary>
    public Visitor(Uri site, IPAddress from)
    {
        _site = site;
        Client = new HttpClient(new SocketsHttpHandler
        {
            CookieContainer = _jar,
            ConnectCallback = (to, stop) => Connect(to.DnsEndPoint, from, stop),
        })
        {
            BaseAddress = site,
        };
    }

    /// <summary>Sends requests with the visitor's cookies, from their address.</summary>
    public HttpClient Client { get; }

    /// <summary>The cookies that the site has set.</summary>
    public IEnumerable<Cookie> Cookies => _jar.GetCookies(_site);

    /// <summary>The value of the Cookie request header.</summary>
    public string CookieHeader => _jar.GetCookieHeader(_site);

    /// <summary>Loads a page.</summary>
    public async Task<LivePage> Load(string path, CancellationToken cancel)
    {
        using var response = await Client.GetAsync(path, cancel);
        return await Page(response, cancel);
    }

    /// <summary>Submits the form that starts a quiz, and returns the first question's page.</summary>
    /// <param name="mode">Such as <c>practice</c> or <c>exam</c>.</param>
    public async Task<LivePage> StartQuiz(string mode, CancellationToken cancel) =>
        await StartQuiz(await Load(Quiz, cancel), mode, cancel);

    /// <summary>Starts the quiz of a page that's already loaded.</summary>
    public Task<LivePage> StartQuiz(LivePage page, string mode, CancellationToken cancel) => Submit(
        page,
        page.Address.AbsolutePath,
        new() { ["_handler"] = "start", ["mode"] = mode, ["replaces"] = page.RunningSession },
        cancel);

    /// <summary>Submits a form and returns the resulting page.</summary>
    /// <remarks>Like forms.js, it sends the same press again while the site is unavailable.</remarks>
    /// <param name="page">The page with the form.</param>
    /// <param name="action">The URL to post to.</param>
    /// <param name="fields">The form values.</param>
    public async Task<LivePage> Submit(
        LivePage page, string action, Dictionary<string, string> fields, CancellationToken cancel)
    {
        var key = $"{Guid.NewGuid():n}";
        var values = new Dictionary<string, string>(fields) { ["_owner"] = page.FormOwner };
        for (var tries = 1; ; tries++)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, action)
            {
                Content = new FormUrlEncodedContent(values),
                Headers = { { "Idempotency-Key", key } },
            };
            using var response = await Client.SendAsync(request, cancel);
            if (tries == MaxTries || !IsPressUnanswered(response))
            {
                return await Page(response, cancel);
            }

            await Task.Delay(RetryDelay, cancel);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => Client.Dispose();

    /// <summary>After a redirect, the request is a GET, and the press has been answered.</summary>
    private static bool IsPressUnanswered(HttpResponseMessage response) =>
        response.RequestMessage!.Method == HttpMethod.Post
        && response.StatusCode
            is HttpStatusCode.BadGateway or HttpStatusCode.ServiceUnavailable or HttpStatusCode.GatewayTimeout;

    private static async ValueTask<Stream> Connect(EndPoint to, IPAddress from, CancellationToken cancel)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            socket.Bind(new IPEndPoint(from, 0));
            await socket.ConnectAsync(to, cancel);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static async Task<LivePage> Page(HttpResponseMessage response, CancellationToken cancel)
    {
        var address = response.RequestMessage!.RequestUri!;
        return response.IsSuccessStatusCode
            ? new LivePage(address, await response.Content.ReadAsStringAsync(cancel))
            : throw new NotMeasuredException($"{address} answers {(int)response.StatusCode}.");
    }
}
