using Interview.Data.Tests.Databases;
using MySqlConnector;

namespace Interview.Conformance.Tests.Servers;

/// <summary>MySQL itself. MariaDB also installs a mysqld, but its locks and isolation levels differ.</summary>
public sealed class MySqlServer : SqlServer
{
    /// <summary>The binary log stays on, as by default. It affects what a read sees after a no-op UPDATE.</summary>
    private static readonly string[] Settings =
    [
        "--performance-schema=ON", "--sync-binlog=0", "--loose-mysqlx=OFF", "--secure-file-priv=NULL", "--console",
        "--innodb-flush-log-at-trx-commit=0", "--innodb-doublewrite=OFF", "--innodb-redo-log-capacity=32M",
        "--innodb-use-native-aio=OFF", "--auto-generate-certs=OFF",
        .. OperatingSystem.IsWindows() ? [] : new[] { "--innodb-flush-method=nosync" },
        .. Environment.IsPrivilegedProcess ? new[] { "--user=root" } : [],
    ];

    private readonly ServerProcess _process = new("mysql");
    private readonly string _password = Guid.NewGuid().ToString();
    private readonly Lazy<Task<int>> _port;

    public MySqlServer()
    {
        _port = new(Start);
    }

    protected override string SystemDatabase => "mysql";

    public override ValueTask DisposeAsync() => _process.DisposeAsync();

    internal override async Task<Version> GetVersion()
    {
        await using var session = await Connect(SystemDatabase);
        return Version.Parse((await session.Read("SELECT VERSION()"))!.Split('-')[0]);
    }

    internal override async Task<SqlSession> Connect(string database)
    {
        var settings = new MySqlConnectionStringBuilder
        {
            Server = "127.0.0.1",
            Port = (uint)await _port.Value,
            UserID = "root",
            Password = _password,
            Database = database,
            Pooling = false,
            SslMode = MySqlSslMode.Disabled,
            AllowPublicKeyRetrieval = true,

            // Behave like the mysql client.
            AllowUserVariables = true,
            TreatTinyAsBoolean = false,
            UseAffectedRows = true,
        };
        var connection = new MySqlConnection(settings.ConnectionString);
        await connection.OpenAsync(TestContext.Current.CancellationToken);
        return new(connection, connection.ServerThread);
    }

    internal override async Task<bool> IsWaiting(SqlSession observer, SqlSession session) => await observer.Read($"""
        SELECT COUNT(*) FROM performance_schema.data_lock_waits
        WHERE requesting_thread_id = PS_THREAD_ID({session.Id})
        """) != "0";

    private static async Task<string?> FindProgram()
    {
        foreach (var program in Executables.Find("mysqld"))
        {
            var version = await Executables.Run(program, "--no-defaults", "--version");
            if (!version.Contains("MariaDB", StringComparison.OrdinalIgnoreCase))
            {
                return program;
            }
        }

        return null;
    }

    private async Task<int> Start()
    {
        var program = await FindProgram();
        Assert.SkipWhen(program is null, "MySQL wasn't found (MariaDB doesn't count). Add its mysqld to PATH.");

        string[] settings = ["--no-defaults", $"--datadir={_process.Folder}/data", .. Settings];
        await Executables.Run(program, [.. settings, "--initialize-insecure"]);

        var script = Path.Combine(_process.Folder, "init.sql");
        await File.WriteAllTextAsync(
            script, $"ALTER USER root@localhost IDENTIFIED BY '{_password}';", CancellationToken.None);

        var port = LoopbackPort.FindFree();
        await _process.Start(
            program,
            [.. settings, $"--init-file={script}", "--bind-address=127.0.0.1", $"--port={port}", "--socket="],
            "ready for connections");
        return port;
    }
}
