using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Interview.Web.Tests.Library.Questions;

/// <summary>A fake clamd that supports INSTREAM, and flags any file that contains <see cref="Virus"/>.</summary>
public sealed class ScanningServer : IDisposable
{
    public const string Virus = "virus-of-the-test";

    private static readonly byte[] Command = "zINSTREAM\0"u8.ToArray();

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public ScanningServer()
    {
        _listener.Start();
        _ = Listen();
    }

    public string Address => $"localhost:{((IPEndPoint)_listener.LocalEndpoint).Port}";

    public void Dispose() => _listener.Dispose();

    private async Task Listen()
    {
        while (true)
        {
            using var client = await _listener.AcceptTcpClientAsync();
            await using var stream = client.GetStream();
            var answer = "UNKNOWN COMMAND\0";
            if (await Read(stream) is { } file)
            {
                answer = file.Contains(Virus, StringComparison.Ordinal) ? $"stream: {Virus} FOUND\0" : "stream: OK\0";
            }

            await stream.WriteAsync(Encoding.UTF8.GetBytes(answer));
        }
    }

    private static async Task<string?> Read(NetworkStream stream)
    {
        var command = new byte[Command.Length];
        await stream.ReadExactlyAsync(command);
        if (!command.SequenceEqual(Command))
        {
            return null;
        }

        var file = new List<byte>();
        var length = new byte[sizeof(int)];
        while (true)
        {
            await stream.ReadExactlyAsync(length);
            var piece = new byte[BinaryPrimitives.ReadInt32BigEndian(length)];
            if (piece.Length == 0)
            {
                return Encoding.UTF8.GetString([.. file]);
            }

            await stream.ReadExactlyAsync(piece);
            file.AddRange(piece);
        }
    }
}
