using System.Data.Common;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Npgsql;

namespace Interview.Data.Outages;

/// <summary>Refuses to open a connection during an outage, so that callers don't wait for a timeout.</summary>
internal sealed class FailFastInterceptor(DatabaseStatus status) : DbConnectionInterceptor
{
    /// <inheritdoc/>
    /// <remarks>It throws what a real timeout would, so callers handle both the same way.</remarks>
    public override InterceptionResult ConnectionOpening(
        DbConnection connection, ConnectionEventData eventData, InterceptionResult result)
    {
        if (status.Failure is { } failure)
        {
            throw new NpgsqlException("The database is unreachable.", new TimeoutException(failure));
        }

        return result;
    }

    /// <inheritdoc/>
    public override ValueTask<InterceptionResult> ConnectionOpeningAsync(
        DbConnection connection,
        ConnectionEventData eventData,
        InterceptionResult result,
        CancellationToken cancellationToken = default) => new(ConnectionOpening(connection, eventData, result));
}
