using Interview.Data.Tests.Databases;
using Npgsql;

namespace Interview.EndToEnd.Tests.App;

/// <summary>The app with a database on the tests' own PostgreSQL server.</summary>
public sealed class PostgreSqlAppProcess(OwnServer server) : AppProcess
{
    private CutLine? _line;

    /// <summary>The direct connection string, or empty before startup.</summary>
    public string Connection { get; private set; } = "";

    /// <summary>The network between the app and its database.</summary>
    internal CutLine Line => _line ??= new(new UriBuilder { Port = server.Port }.Uri);

    /// <inheritdoc/>
    protected override IEnumerable<string> Settings =>
    [
        "--Database:Provider", "PostgreSQL",
        "--ConnectionStrings:Interview",
        new NpgsqlConnectionStringBuilder(Connection) { Port = Line.Address.Port }.ConnectionString,
    ];

    /// <inheritdoc/>
    public override async ValueTask InitializeAsync()
    {
        Connection = await server.CreateDatabase();
        await base.InitializeAsync();
    }

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _line?.Dispose();
    }
}
