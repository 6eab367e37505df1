using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Microsoft.AspNetCore.Hosting;
using MimeKit;

namespace Interview.Web.Tests.Accounts;

/// <summary>An SMTP server on loopback that records the emails that it accepts.</summary>
public sealed class MailServer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Channel<MimeMessage> _mails = Channel.CreateUnbounded<MimeMessage>();

    public MailServer()
    {
        _listener.Start();
        _ = Listen();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>The error responses to send, by command prefix.</summary>
    public ConcurrentDictionary<string, string> Refusals { get; } = new(StringComparer.Ordinal);

    /// <summary>Configures an app to use this server.</summary>
    public IWebHostBuilder Serve(IWebHostBuilder app) => app
        .UseSetting("Site:Address", "https://localhost")
        .UseSetting("Mail:Host", "127.0.0.1")
        .UseSetting("Mail:Port", Port.ToString(CultureInfo.InvariantCulture))
        .UseSetting("Mail:Encryption", "None")
        .UseSetting("Mail:From", "Interview <interview@example.org>");

    /// <summary>Waits for the next email.</summary>
    public async Task<MimeMessage> Next()
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        late.CancelAfter(TimeSpan.FromMinutes(2));
        return await _mails.Reader.ReadAsync(late.Token);
    }

    /// <summary>Returns the emails that have arrived and weren't read yet.</summary>
    public IList<MimeMessage> TakeAll()
    {
        var mails = new List<MimeMessage>();
        while (_mails.Reader.TryRead(out var mail))
        {
            mails.Add(mail);
        }

        return mails;
    }

    public void Dispose() => _listener.Dispose();

    private async Task Listen()
    {
        while (true)
        {
            using var client = await _listener.AcceptTcpClientAsync();
            await using var stream = client.GetStream();
            using var reader = new StreamReader(stream);
            await using var writer = new StreamWriter(stream) { AutoFlush = true, NewLine = "\r\n" };

            // A client that was refused may hang up at any point.
            await Talk(reader, writer).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task Talk(StreamReader reader, StreamWriter writer)
    {
        await writer.WriteLineAsync("220 ready");
        while (await reader.ReadLineAsync() is { } line)
        {
            var refusal =
                Refusals.FirstOrDefault(refusal => line.StartsWith(refusal.Key, StringComparison.Ordinal)).Value;
            if (line == "DATA")
            {
                await writer.WriteLineAsync("354 go on");
                var mail = await Read(reader);
                if (refusal is null)
                {
                    _mails.Writer.TryWrite(mail);
                }
            }

            await writer.WriteLineAsync(refusal ?? (line == "QUIT" ? "221 bye" : "250 ok"));
        }
    }

    private static async Task<MimeMessage> Read(StreamReader reader)
    {
        using var text = new MemoryStream();
        await using var copy = new StreamWriter(text);
        while (await reader.ReadLineAsync() is { } line and not ".")
        {
            await copy.WriteLineAsync(line.StartsWith('.') ? line[1..] : line);
        }

        await copy.FlushAsync();
        text.Position = 0;
        return await MimeMessage.LoadAsync(text);
    }
}
