using System.Data;
using Interview.Data.Startup;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace Interview.Data.Outages;

/// <summary>Keeps <see cref="DatabaseStatus"/> current by holding one connection with a heartbeat.</summary>
/// <remarks>
/// The connection is outside the pool, and the driver's keepalive uses blocking I/O. So neither a full pool nor a busy
/// thread pool looks like an outage.
/// </remarks>
internal sealed class PostgreSqlMonitor(PostgreSqlServer server, DatabaseStatus status, PoolSwitchInterceptor pools)
    : BackgroundService
{
    private const int HeartbeatSeconds = 1;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(500);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(CheckInterval);
        do
        {
            try
            {
                await WatchConnection(timer, stoppingToken);
            }
            catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.TooManyConnections)
            {
                // The server responds, and requests may still get connections.
                MarkUp();
            }
            catch (Exception error) when (!stoppingToken.IsCancellationRequested)
            {
                status.MarkDown(error.GetBaseException().Message);
            }
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    /// <summary>
    /// Detects a read-only server from the parameters that PostgreSQL 14 and later push. A query would take longer to
    /// time out.
    /// </summary>
    private static bool IsReadOnly(NpgsqlConnection connection) =>
        connection.PostgresParameters.GetValueOrDefault("in_hot_standby") is "on"
        || connection.PostgresParameters.GetValueOrDefault("default_transaction_read_only") is "on";

    /// <summary>Ends when the connection is unusable. The next one resolves the server's address again.</summary>
    private async Task WatchConnection(PeriodicTimer timer, CancellationToken cancel)
    {
        var settings = server.CreateUnpooledSettings();
        settings.KeepAlive = HeartbeatSeconds;
        await using var connection = new NpgsqlConnection(settings.ConnectionString);
        await connection.OpenAsync(cancel);
        while (connection.State == ConnectionState.Open)
        {
            if (IsReadOnly(connection))
            {
                status.MarkDown("PostgreSQL is read-only. Its address may lead to a standby.");
                return;
            }

            MarkUp();
            await timer.WaitForNextTickAsync(cancel);
        }

        status.MarkDown("PostgreSQL stopped responding.");
    }

    private void MarkUp()
    {
        if (status.IsDown)
        {
            pools.Switch();
        }

        pools.ClearSpare();
        status.MarkUp();
    }
}
