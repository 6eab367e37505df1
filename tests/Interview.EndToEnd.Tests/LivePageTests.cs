using System.Net.WebSockets;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;

namespace Interview.EndToEnd.Tests;

public sealed class LivePageTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task One_live_page_too_many_says_how_many_there_may_be()
    {
        await QuizPage.Start(Page);
        var address = Page.Url;
        await Page.GotoAsync("/docs");
        var cookies = await Visitor.Context.CookiesAsync();
        var header = string.Join("; ", cookies.Select(cookie => $"{cookie.Name}={cookie.Value}"));
        var others = new List<ClientWebSocket>();
        try
        {
            while (await Open(header) is { } socket)
            {
                others.Add(socket);
            }

            Visitor.ExpectLostServer();
            await Page.GotoAsync(address);

            await Expect(Page.GetByText("A browser can have 50")).ToBeVisibleAsync();
        }
        finally
        {
            others.ForEach(socket => socket.Dispose());
        }
    }

    /// <summary>A stopping server may accept a connection just before it exits.</summary>
    [Fact]
    public async Task A_page_that_is_connected_again_is_loaded_anew_only_once_the_server_is_ready()
    {
        var quiz = await QuizPage.Start(Page);
        await Page.EvaluateAsync("""
            () => {
              window.asked = 0;
              window.fetch = async (address) => {
                window.asked += address === "/healthz/pages" ? 1 : 0;
                return { ok: window.isReady === true || address !== "/healthz/pages" };
              };
              document.getElementById("components-reconnect-modal").classList.add("components-reconnect-hide");
            }
            """);

        await Page.WaitForFunctionAsync("() => window.asked > 1");
        await Page.EvaluateAsync("() => { window.isReady = true; }");

        await Page.WaitForFunctionAsync("() => window.asked === undefined");
        await quiz.IsAt(1);
    }

    /// <summary>A server that is being stopped may have taken the connection a moment before.</summary>
    [Fact]
    public async Task A_page_whose_connection_ends_before_it_is_live_is_loaded_anew()
    {
        var connections = 0;
        await Page.RouteWebSocketAsync("**/_blazor*", socket =>
        {
            var server = socket.ConnectToServer();
            var isFirst = Interlocked.Increment(ref connections) == 1;
            var messages = 0;
            socket.OnMessage(message =>
            {
                if (isFirst && ++messages > 1) // the first one agrees on the protocol
                {
                    _ = socket.CloseAsync();
                }
                else if (message.Binary is { } bytes)
                {
                    server.Send(bytes);
                }
                else
                {
                    server.Send(message.Text!);
                }
            });
        });
        Visitor.ExpectLostServer();

        var quiz = await QuizPage.Start(Page);

        await quiz.Check(0);
        Assert.InRange(connections, 2, int.MaxValue);
    }

    /// <summary>Opens a circuit's WebSocket with the given cookies. Returns null if it's rejected.</summary>
    private async Task<ClientWebSocket?> Open(string cookies)
    {
        var socket = new ClientWebSocket();
        socket.Options.SetRequestHeader("Origin", App.Address.GetLeftPart(UriPartial.Authority));
        socket.Options.SetRequestHeader("Cookie", cookies);
        try
        {
            await socket.ConnectAsync(new UriBuilder(App.Address) { Scheme = "ws", Path = "/_blazor" }.Uri, Cancel);
            return socket;
        }
        catch (WebSocketException)
        {
            socket.Dispose();
            return null;
        }
    }
}
