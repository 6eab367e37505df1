using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Scans uploads with the ClamAV daemon, if one is configured.</summary>
/// <param name="server">The daemon's endpoint, or null to disable scanning.</param>
/// <param name="time">The clock for the scan timeout.</param>
/// <param name="log">Logs detected viruses and failed scans.</param>
internal sealed partial class VirusScanner(EndPoint? server, TimeProvider time, ILogger<VirusScanner> log)
{
    private const string Key = "Uploads:VirusScanner";
    private const int MaxResponseBytes = 1024;

    private static readonly TimeSpan ScanTimeout = TimeSpan.FromSeconds(20);

    /// <summary>Reads <c>Uploads:VirusScanner</c>: a host with its port, or the path of a Unix socket.</summary>
    public static EndPoint? ReadEndpoint(IConfiguration configuration)
    {
        var text = configuration[Key];
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        if (text.StartsWith('/'))
        {
            return new UnixDomainSocketEndPoint(text);
        }

        if (new HostString(text) is not { Host.Length: > 0, Port: > 0 and <= ushort.MaxValue } address)
        {
            throw new SettingException(
                $"{Key} is \"{text}\"; it should be a host and a port, such as localhost:3310, or a Unix socket.");
        }

        return new DnsEndPoint(address.Host, address.Port.Value);
    }

    /// <summary>Returns why a file is rejected, or null if it's acceptable.</summary>
    public async Task<string?> Scan(ReadOnlyMemory<byte> file, CancellationToken cancel)
    {
        if (server is null)
        {
            return null;
        }

        using var timeout = new CancellationTokenSource(ScanTimeout, time);
        using var linkedSource = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancel);
        string answer;
        try
        {
            answer = await SendScanRequest(server, file, linkedSource.Token);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested
            && failure is SocketException or IOException or OperationCanceledException)
        {
            answer = failure.Message;
        }

        if (answer == "stream: OK")
        {
            return null;
        }

        if (answer.EndsWith(" FOUND", StringComparison.Ordinal))
        {
            VirusFound(answer);
            return "Our virus scanner found a problem in this file, so you can't import it.";
        }

        ScanFailed(answer);
        return "We can't check files for viruses right now. Try again later.";
    }

    /// <summary>Sends INSTREAM: the file as one length-prefixed chunk, then an empty chunk to end it.</summary>
    private static async Task<string> SendScanRequest(
        EndPoint server, ReadOnlyMemory<byte> file, CancellationToken cancel)
    {
        using var socket = server is UnixDomainSocketEndPoint
            ? new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified)
            : new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(server, cancel);
        await using var stream = new NetworkStream(socket);
        var length = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(length, file.Length);
        await stream.WriteAsync("zINSTREAM\0"u8.ToArray(), cancel);
        await stream.WriteAsync(length, cancel);
        await stream.WriteAsync(file, cancel);
        await stream.WriteAsync(new byte[sizeof(int)], cancel);

        var answer = new byte[MaxResponseBytes];
        var bytesRead = await stream.ReadAtLeastAsync(answer, answer.Length, throwOnEndOfStream: false, cancel);
        return Encoding.UTF8.GetString(answer, 0, bytesRead).TrimEnd('\0');
    }

    [LoggerMessage(LogLevel.Warning, "The virus scanner rejected an uploaded file: {Answer}")]
    private partial void VirusFound(string answer);

    [LoggerMessage(LogLevel.Error, "The virus scanner didn't check a file, so it was refused: {Answer}")]
    private partial void ScanFailed(string answer);
}
