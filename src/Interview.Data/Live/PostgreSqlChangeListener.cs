using System.Net.Sockets;
using Interview.Data.Startup;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Interview.Data.Live;

/// <summary>Listens for other servers' changes through the shared database.</summary>
internal sealed class PostgreSqlChangeListener(
    PostgreSqlServer server, ChangeNotifier changes, ILogger<PostgreSqlChangeListener> log)
    : BackgroundService
{
    /// <summary>The notification channel. Each payload is the ID of the changed entity.</summary>
    public const string Channel = "interview_changes";

    private const int KeepAliveSeconds = 3;

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private bool _isLossLogged;

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await Listen(stoppingToken);
            }
            catch (Exception reason)
                when (reason is NpgsqlException or IOException or SocketException or TimeoutException)
            {
                if (!_isLossLogged)
                {
                    log.LogWarning("Lost the connection for updates from other nodes: {Reason}", reason.Message);
                    _isLossLogged = true;
                }
            }

            await Task.Delay(RetryDelay, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task Listen(CancellationToken cancel)
    {
        var settings = server.CreateUnpooledSettings();
        settings.KeepAlive = KeepAliveSeconds;
        await using var connection = new NpgsqlConnection(settings.ConnectionString);
        connection.Notification += (_, notice) =>
        {
            if (Guid.TryParse(notice.Payload, out var id))
            {
                changes.Publish(id);
            }
        };
        await connection.OpenAsync(cancel);
        await using (var listen = new NpgsqlCommand($"LISTEN {Channel}", connection))
        {
            await listen.ExecuteNonQueryAsync(cancel);
        }

        _isLossLogged = false;
        changes.PublishToAll();
        if (!await CanReceiveNotifications(connection, settings.ConnectionString, cancel))
        {
            log.LogWarning(
                "Updates from other nodes don't arrive, so partners in a mock interview may not see each other's "
                + "work. {Advice}",
                PostgreSqlServer.PoolerAdvice);
        }

        while (!cancel.IsCancellationRequested)
        {
            await connection.WaitAsync(cancel);
        }
    }

    /// <summary>
    /// Sends itself a notification, because a pooler in transaction mode accepts LISTEN but delivers nothing.
    /// </summary>
    private async Task<bool> CanReceiveNotifications(
        NpgsqlConnection listener, string connectionString, CancellationToken cancel)
    {
        var probe = Guid.NewGuid();
        using var subscription = changes.Subscribe(probe);
        await using (var sender = new NpgsqlConnection(connectionString))
        {
            await sender.OpenAsync(cancel);
            await using var notify = new NpgsqlCommand($"SELECT pg_notify('{Channel}', $1)", sender);
            notify.Parameters.Add(new NpgsqlParameter { Value = $"{probe}" });
            await notify.ExecuteNonQueryAsync(cancel);
        }

        while (!subscription.HasChange)
        {
            if (!await listener.WaitAsync(WaitTimeout, cancel))
            {
                return false;
            }
        }

        return true;
    }
}
