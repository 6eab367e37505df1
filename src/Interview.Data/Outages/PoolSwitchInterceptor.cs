using System.Data.Common;
using Interview.Data.Startup;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Npgsql;

namespace Interview.Data.Outages;

/// <summary>Gives requests an empty connection pool after an outage, by alternating between two pools.</summary>
/// <remarks>
/// Clearing one pool isn't enough: queries to a server that went silent keep their slots until they time out. Npgsql
/// has a pool for each connection string, so the two differ in their application name.
/// </remarks>
internal sealed class PoolSwitchInterceptor(PostgreSqlServer server) : DbConnectionInterceptor
{
    private string _spare = CreateSecondConnectionString(server);

    /// <summary>The active pool's connection string, or null until the first outage.</summary>
    private volatile string? _active;

    /// <summary>Opens all later connections from the other pool.</summary>
    public void Switch()
    {
        ClearSpare();
        var previous = _active ?? server.ConnectionString;
        _active = _spare;
        _spare = previous;
    }

    /// <summary>Closes the connections left open in the previous pool.</summary>
    public void ClearSpare()
    {
        if (_active is null)
        {
            return;
        }

        using var connection = new NpgsqlConnection(_spare);
        NpgsqlConnection.ClearPool(connection);
    }

    /// <inheritdoc/>
    public override InterceptionResult ConnectionOpening(
        DbConnection connection, ConnectionEventData eventData, InterceptionResult result)
    {
        if (_active is { } active)
        {
            connection.ConnectionString = active;
        }

        return result;
    }

    /// <inheritdoc/>
    public override ValueTask<InterceptionResult> ConnectionOpeningAsync(
        DbConnection connection,
        ConnectionEventData eventData,
        InterceptionResult result,
        CancellationToken cancellationToken = default) => new(ConnectionOpening(connection, eventData, result));

    private static string CreateSecondConnectionString(PostgreSqlServer server)
    {
        var settings = new NpgsqlConnectionStringBuilder(server.ConnectionString);
        settings.ApplicationName = $"{settings.ApplicationName ?? "Interview"} (second pool)";
        return settings.ConnectionString;
    }
}
