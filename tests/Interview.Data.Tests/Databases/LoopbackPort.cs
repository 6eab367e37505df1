using System.Net;
using System.Net.Sockets;

namespace Interview.Data.Tests.Databases;

/// <summary>Chooses ports for the servers that tests start, stop, and start again.</summary>
/// <remarks>
/// Asking for port 0 won't do. The system takes those ports from its ephemeral range, so it can give the same one to
/// any other socket while our server isn't running. The server then fails to start.
/// </remarks>
internal static class LoopbackPort
{
    // The ephemeral range starts at 32768 on Linux, and higher elsewhere.
    private const int First = 20_000;
    private const int Count = 12_000;

    // Test processes that run together start far apart.
    private static int _lastIndex = Random.Shared.Next(Count);

    public static int FindFree() => Enumerable.Range(0, Count)
        .Select(_ => First + (Interlocked.Increment(ref _lastIndex) % Count))
        .First(IsFree);

    private static bool IsFree(int port)
    {
        try
        {
            using var listener = new TcpListener(IPAddress.Loopback, port);
            listener.Start();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
