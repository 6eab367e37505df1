using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Browser;

/// <summary>Forwards one direction of a page's circuit, and can delay its messages, as a slow network would.</summary>
internal sealed class SocketGate
{
    private readonly Lock _lock = new();
    private readonly List<(IWebSocketRoute Target, IWebSocketFrame Message)> _pending = [];
    private bool _isPaused;

    /// <summary>Puts gates on the circuits that the page opens from now on.</summary>
    public static async Task<(SocketGate ToServer, SocketGate ToBrowser)> Attach(IPage page)
    {
        var toServer = new SocketGate();
        var toBrowser = new SocketGate();
        await page.RouteWebSocketAsync("**/_blazor*", browser =>
        {
            var server = browser.ConnectToServer();
            browser.OnMessage(message => toServer.Forward(server, message));
            server.OnMessage(message => toBrowser.Forward(browser, message));
        });
        return (toServer, toBrowser);
    }

    public void Pause()
    {
        lock (_lock)
        {
            _isPaused = true;
        }
    }

    public void Resume()
    {
        lock (_lock)
        {
            _isPaused = false;
            _pending.ForEach(pending => Forward(pending.Target, pending.Message));
            _pending.Clear();
        }
    }

    private void Forward(IWebSocketRoute target, IWebSocketFrame message)
    {
        lock (_lock)
        {
            if (_isPaused)
            {
                _pending.Add((target, message));
            }
            else if (message.Binary is { } bytes)
            {
                target.Send(bytes);
            }
            else
            {
                target.Send(message.Text!);
            }
        }
    }
}
