using System.Net;
using System.Net.Sockets;

namespace Interview.Web.Tests.Hosting;

/// <summary>Stands in for a DNS name: new connections go to the current target, and open ones stay put.</summary>
internal sealed class TcpForwarder : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public TcpForwarder()
    {
        _listener.Start();
        _ = Accept();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public int TargetPort { get; set; }

    /// <summary>A target whose traffic is dropped without an error, as if its machine had lost power.</summary>
    public int? SilentPort { get; set; }

    public void Dispose() => _listener.Dispose();

    private async Task Accept()
    {
        try
        {
            while (true)
            {
                _ = Forward(await _listener.AcceptTcpClientAsync(), TargetPort);
            }
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException)
        {
            // The test is over.
        }
    }

    private async Task Forward(TcpClient client, int port)
    {
        using (client)
        {
            using var server = new TcpClient { NoDelay = true };
            client.NoDelay = true;
            await server.ConnectAsync(IPAddress.Loopback, port);
            await Task.WhenAny(
                Copy(client.GetStream(), server.GetStream(), port), Copy(server.GetStream(), client.GetStream(), port));
        }
    }

    private async Task Copy(NetworkStream source, NetworkStream destination, int port)
    {
        var buffer = new byte[8192];
        while (await source.ReadAsync(buffer) is > 0 and var count)
        {
            if (port != SilentPort)
            {
                await destination.WriteAsync(buffer.AsMemory(0, count));
            }
        }
    }
}
