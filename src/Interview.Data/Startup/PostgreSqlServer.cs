using Npgsql;

namespace Interview.Data.Startup;

/// <summary>The connection details of a PostgreSQL database.</summary>
/// <param name="Address">Host and port.</param>
/// <param name="Database">The database's name.</param>
/// <param name="User">The role's name.</param>
/// <param name="ConnectionString">The connection string. It contains the password, so it's never displayed.</param>
internal sealed record PostgreSqlServer(string Address, string Database, string User, string ConnectionString)
{
    /// <summary>Advice for operators when connections lose their locks or receive no notifications.</summary>
    public const string PoolerAdvice =
        "If a pooler such as PgBouncer is in between, use its session mode, or connect to PostgreSQL directly.";

    /// <summary>Four nodes fit into PostgreSQL's default of 100 connections. Npgsql's default is 100 each.</summary>
    private const int DefaultMaxPoolSize = 20;

    /// <summary>One for the heartbeat, and one for updates from other nodes.</summary>
    private const int UnpooledConnections = 2;

    private const int UnpooledTimeoutSeconds = 5;

    /// <summary>The maximum number of connections per node.</summary>
    public int MaxConnections => new NpgsqlConnectionStringBuilder(ConnectionString).MaxPoolSize + UnpooledConnections;

    /// <summary>Parses a connection string.</summary>
    /// <exception cref="DatabaseUnavailableException">The connection string is invalid or has no host.</exception>
    public static PostgreSqlServer Of(string connectionString)
    {
        try
        {
            var parts = new NpgsqlConnectionStringBuilder(connectionString);
            var host = parts.Host ?? throw new FormatException("no host");
            var user = parts.Username ?? Environment.UserName;
            if (!parts.ShouldSerialize("Maximum Pool Size"))
            {
                parts.MaxPoolSize = Math.Max(DefaultMaxPoolSize, parts.MinPoolSize);
            }

            return new PostgreSqlServer($"{host}:{parts.Port}", parts.Database ?? user, user, parts.ConnectionString);
        }
        catch (Exception reason) when (reason is ArgumentException or FormatException)
        {
            throw new DatabaseUnavailableException(
                "The connection string for PostgreSQL cannot be read: it should look like "
                + "'Host=db.example;Database=interview;Username=interview;Password=...'.",
                reason);
        }
    }

    /// <summary>Settings for a long-lived connection that must give up on a dead server quickly.</summary>
    public NpgsqlConnectionStringBuilder CreateUnpooledSettings() => new(ConnectionString)
    {
        Pooling = false,
        Timeout = UnpooledTimeoutSeconds,
        CommandTimeout = UnpooledTimeoutSeconds,
    };

    /// <inheritdoc/>
    public override string ToString() => $"{Database} at {Address}";
}
