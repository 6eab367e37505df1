using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Interview.Data.Live;
using Interview.Data.Startup;
using Interview.Data.Tests.Databases;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Interview.Data.Tests.Startup;

[Trait("Category", "External")]
public sealed class PoolerTests(OwnServer server)
{
    [Fact]
    public async Task Where_no_notice_comes_through_the_log_says_what_to_change()
    {
        using var pooler = new TcpListener(IPAddress.Loopback, 0);
        pooler.Start();
        var address = new NpgsqlConnectionStringBuilder(await server.CreateDatabase())
        {
            Port = ((IPEndPoint)pooler.LocalEndpoint).Port,
            SslMode = SslMode.Disable,
            GssEncryptionMode = GssEncryptionMode.Disable,
        };
        _ = Task.WhenAll(PassOn(pooler), PassOn(pooler));
        var log = new FirstLine();
        using var changes = new PostgreSqlChangeListener(PostgreSqlServer.Of(address.ConnectionString), new(), log);

        await changes.StartAsync(Learner.Cancel);
        var said = await log.Text.Task.WaitAsync(TimeSpan.FromSeconds(60), Learner.Cancel);
        await changes.StopAsync(Learner.Cancel);

        Assert.Contains("session mode", said, StringComparison.Ordinal);
    }

    /// <summary>Proxies one connection like a transaction-mode pooler, which drops notifications.</summary>
    private async Task PassOn(TcpListener pooler)
    {
        using var app = await pooler.AcceptTcpClientAsync(Learner.Cancel);
        using var database = new TcpClient();
        await database.ConnectAsync(IPAddress.Loopback, server.Port, Learner.Cancel);
        var (front, back, head) = (app.GetStream(), database.GetStream(), new byte[5]);
        var requests = front.CopyToAsync(back, Learner.Cancel);
        while (!requests.IsCompleted)
        {
            await back.ReadExactlyAsync(head, Learner.Cancel);
            var body = new byte[BinaryPrimitives.ReadInt32BigEndian(head.AsSpan(1)) - sizeof(int)];
            await back.ReadExactlyAsync(body, Learner.Cancel);
            byte[] passed = head[0] == 'A' ? [] : [.. head, .. body];
            await front.WriteAsync(passed, Learner.Cancel);
        }
    }

    private sealed class FirstLine : ILogger<PostgreSqlChangeListener>
    {
        public TaskCompletionSource<string> Text { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool IsEnabled(LogLevel logLevel) => true;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter) => Text.TrySetResult(formatter(state, exception));
    }
}
