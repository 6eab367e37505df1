using System.Net;
using System.Net.Sockets;

namespace Interview.Benchmarks.Circuits;

/// <summary>A simulated user with their own cookies.</summary>
internal sealed class Visitor : IDisposable
{
    private const string Quiz = "/quiz/distributed-systems-30";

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
    public async Task<LivePage> StartQuiz(string mode, CancellationToken cancel)
    {
        var form = await Load(Quiz, cancel);
        return await Submit(
            form, $"{Quiz}/start", new() { ["mode"] = mode, ["replaces"] = form.RunningSession }, cancel);
    }

    /// <summary>Submits a form and returns the resulting page.</summary>
    /// <param name="page">The page with the form.</param>
    /// <param name="action">The URL to post to.</param>
    /// <param name="fields">The form values.</param>
    public async Task<LivePage> Submit(
        LivePage page, string action, Dictionary<string, string> fields, CancellationToken cancel)
    {
        using var form = new FormUrlEncodedContent(
            new Dictionary<string, string>(fields) { ["_owner"] = page.FormOwner });
        using var response = await Client.PostAsync(action, form, cancel);
        return await Page(response, cancel);
    }

    /// <inheritdoc/>
    public void Dispose() => Client.Dispose();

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
