using System.Diagnostics;
using Interview.Data.Tests.Databases;
using Interview.EndToEnd.Tests.App;
using Interview.Web.Tests.Accounts;
using Npgsql;

namespace Interview.EndToEnd.Tests.Cluster;

/// <summary>The deployment that ships: nginx, two nodes, and PostgreSQL with its default settings.</summary>
public sealed class Site : IAsyncDisposable
{
    private readonly Nginx _nginx = new();
    private NpgsqlDataSource? _database;

    public Uri Address => _nginx.Address;

    /// <summary>The site's HTTPS URL.</summary>
    public Uri HttpsAddress => _nginx.HttpsAddress;

    /// <summary>The thumbprint of its self-signed certificate.</summary>
    public string Thumbprint => _nginx.Thumbprint;

    /// <summary>The app nodes behind nginx.</summary>
    public IReadOnlyList<AppProcess> Nodes { get; private set; } = [];

    /// <summary>The database server. No other site uses it, so tests can stop it.</summary>
    public OwnServer Server { get; } = new() { Settings = "" };

    /// <summary>The company's sign-in provider.</summary>
    public IdentityProvider Provider { get; } = new();

    /// <summary>The shared database.</summary>
    public NpgsqlDataSource Database => _database ?? throw new InvalidOperationException("not started");

    /// <summary>Starts the deployment on the first call. Skips the test if a program isn't installed.</summary>
    public async ValueTask Start()
    {
        if (_database is null)
        {
            Nginx.SkipWhereMissing();
            var connection = await Server.CreateDatabase();
            _database = NpgsqlDataSource.Create($"{connection};Pooling=false");
            Nodes = [new Node(connection, Provider.Address), new Node(connection, Provider.Address)];
            await Task.WhenAll(Nodes.Select(node => node.Start()));
            await _nginx.Start(Nodes[0].Address, Nodes[1].Address);
        }
    }

    /// <summary>Returns the node that served the latest request containing the given text.</summary>
    public AppProcess NodeOf(string request) => Nodes.Single(node => node.Address.Authority == _nginx.NodeOf(request));

    /// <summary>Returns the number of stored answers for each session and position.</summary>
    public async Task<IReadOnlyDictionary<(Guid Session, int Index), int>> Answers()
    {
        await using var command = Database.CreateCommand(
            "SELECT session_id, place, count(*)::int FROM attempts GROUP BY session_id, place");
        await using var rows = await command.ExecuteReaderAsync();
        var answers = new Dictionary<(Guid, int), int>();
        while (await rows.ReadAsync())
        {
            answers[(rows.GetGuid(0), rows.GetInt32(1))] = rows.GetInt32(2);
        }

        return answers;
    }

    /// <summary>Crashes PostgreSQL, runs the steps, and restarts it.</summary>
    public async Task WhileDatabaseIsDown(Func<Task> steps)
    {
        await Server.Crash();
        try
        {
            await WaitForDatabaseStatus(isUp: false);
            await steps();
        }
        finally
        {
            await Server.Resume();
            await WaitForDatabaseStatus(isUp: true);
        }
    }

    /// <summary>Suspends PostgreSQL during the steps: it accepts connections, and never responds.</summary>
    public async Task WhileDatabaseHangs(Func<Task> steps)
    {
        await using var query = Database.CreateCommand(
            """
            SELECT array_prepend(split_part(pg_read_file('postmaster.pid'), chr(10), 1), array_agg(pid::text))
            FROM pg_stat_activity WHERE pid <> pg_backend_pid()
            """);
        var processes = (string[])(await query.ExecuteScalarAsync())!;
        await Signal("-STOP", processes);
        try
        {
            await WaitForDatabaseStatus(isUp: false);
            await steps();
        }
        finally
        {
            await Signal("-CONT", processes);
            await WaitForDatabaseStatus(isUp: true);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _nginx.DisposeAsync();
        foreach (var node in Nodes)
        {
            await node.DisposeAsync();
        }

        if (_database is not null)
        {
            await _database.DisposeAsync();
        }

        await Provider.DisposeAsync();
        await Server.DisposeAsync();
    }

    private static async Task Signal(string signal, string[] processes)
    {
        using var kill = Process.Start("kill", [signal, .. processes]);
        await kill.WaitForExitAsync();
    }

    private async Task WaitForDatabaseStatus(bool isUp)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(250));
        using var client = new HttpClient();
        client.DefaultRequestHeaders.Authorization = new("Bearer", Node.MetricsToken);
        foreach (var node in Nodes)
        {
            while (ReportsUp(await client.GetStringAsync(new Uri(node.Address, "metrics"), deadline.Token)) != isUp)
            {
                await timer.WaitForNextTickAsync(deadline.Token);
            }
        }

        static bool ReportsUp(string metrics) => metrics.Split('\n')
            .Single(line => line.StartsWith("interview_database_up", StringComparison.Ordinal))
            .Split(' ')[1] == "1";
    }
}
