using System.Diagnostics;
using Interview.Data.Tests.Databases;
using Npgsql;

[assembly: AssemblyFixture(typeof(OwnServer))]

namespace Interview.Data.Tests.Databases;

/// <summary>A PostgreSQL server for the tests, on loopback and in a temporary folder, started when needed.</summary>
public sealed class OwnServer : IAsyncDisposable
{
    public const string User = "interview";
    public const string Password = "only for tests";

    private readonly SemaphoreSlim _starting = new(1);
    private readonly string? _programs = FindPrograms();
    private string? _folder;
    private int _databases;
    private Lazy<Task<string>>? _template;

    /// <summary>Command-line settings. Tests that share a server need more connections than the default.</summary>
    public string Settings { get; init; } = "-c max_connections=300";

    public int Port { get; private set; }

    private static bool IsLinuxRoot => OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess;

    public string Connection(string database) =>
        $"Host=127.0.0.1;Port={Port};Username={User};Password={Password};Database={database}";

    /// <summary>Creates an empty database and returns its connection string.</summary>
    public Task<string> CreateDatabase() => CreateDatabase("template1");

    /// <summary>Copies the template database and returns the copy's connection string.</summary>
    /// <param name="fill">Populates the template, given its connection string. Runs only on the first call.</param>
    public async Task<string> CopyDatabase(Func<string, Task> fill)
    {
        await Start();
        Interlocked.CompareExchange(ref _template, new(FillTemplate), comparand: null);
        return await CreateDatabase(await _template.Value);

        async Task<string> FillTemplate()
        {
            // A database can be copied only while no one is connected to it.
            var template = new NpgsqlConnectionStringBuilder(await CreateDatabase()) { Pooling = false };
            await fill(template.ConnectionString);
            return template.Database!;
        }
    }

    /// <summary>Starts the server unless it's running. Skips the test if PostgreSQL isn't installed.</summary>
    public async Task Start()
    {
        Assert.SkipWhen(_programs is null, "PostgreSQL wasn't found. Install it, or add its bin folder to PATH.");
        await _starting.WaitAsync(TestContext.Current.CancellationToken);
        try
        {
            if (_folder is null)
            {
                await StartNew();
            }
        }
        finally
        {
            _starting.Release();
        }
    }

    public async ValueTask DisposeAsync()
    {
        _starting.Dispose();
        if (_folder is not null)
        {
            await Crash();
            Directory.Delete(_folder, recursive: true);
        }
    }

    /// <summary>Stops the server immediately. Committed data survives.</summary>
    public Task Crash() => Run(_programs + "/pg_ctl", "-D", _folder + "/data", "-m", "immediate", "-s", "-w", "stop");

    /// <summary>Starts the server again after a crash.</summary>
    public Task Resume() => Run(
        _programs + "/pg_ctl", "-D", _folder + "/data", "-l", _folder + "/log", "-s", "-w",
        "-o", $"-h 127.0.0.1 -p {Port} -c unix_socket_directories= {Settings}", "start");

    /// <summary>Starts this server as a streaming replica of another.</summary>
    public async Task StartAsStandbyOf(OwnServer primary)
    {
        await CreateFolder();
        await Run(
            _programs + "/pg_basebackup", "-D", _folder + "/data", "--write-recovery-conf", "--checkpoint=fast", "-N",
            "-d", $"host=127.0.0.1 port={primary.Port} user={User} password='{Password}'");
        await Resume();
    }

    /// <summary>Turns this standby into a primary.</summary>
    public Task Promote() => Run(_programs + "/pg_ctl", "-D", _folder + "/data", "-s", "-w", "promote");

    /// <summary>Starts a crashed primary again as a read-only standby.</summary>
    public async Task ResumeAsStandby()
    {
        await File.WriteAllTextAsync(_folder + "/data/standby.signal", "", TestContext.Current.CancellationToken);
        await Resume();
    }

    private async Task<string> CreateDatabase(string template)
    {
        await Start();
        var name = $"test_{Interlocked.Increment(ref _databases)}";
        await using var source = NpgsqlDataSource.Create(Connection("postgres"));
        await using var create = source.CreateCommand($"CREATE DATABASE {name} TEMPLATE {template}");
        await create.ExecuteNonQueryAsync(TestContext.Current.CancellationToken);
        return Connection(name);
    }

    private async Task StartNew()
    {
        await CreateFolder();
        await Run(
            _programs + "/initdb", "-D", _folder + "/data", "-U", User, "-N", "--no-locale", "-E", "UTF8",
            "-A", "scram-sha-256", "--pwfile", _folder + "/password");
        await Resume();
    }

    private async Task CreateFolder()
    {
        var folder = Directory.CreateTempSubdirectory("interview-postgresql-").FullName;
        var password = Path.Combine(folder, "password");
        await File.WriteAllTextAsync(password, Password, TestContext.Current.CancellationToken);
        if (IsLinuxRoot)
        {
            // PostgreSQL refuses to run as root.
            await RunAsSelf("chown", "-R", "postgres", folder);
        }

        _folder = folder;
        Port = LoopbackPort.FindFree();
    }

    private Task Run(string program, params string[] arguments) =>
        IsLinuxRoot
            ? RunAsSelf("runuser", ["-u", "postgres", "--", program, .. arguments])
            : RunAsSelf(program, arguments);

    private async Task RunAsSelf(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = _folder ?? Path.GetTempPath(),
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var output = Task.WhenAll(
            process.StandardOutput.ReadToEndAsync(CancellationToken.None),
            process.StandardError.ReadToEndAsync(CancellationToken.None));
        await process.WaitForExitAsync(CancellationToken.None);

        // A running server can inherit the pipes and keep them open, so wait for the output only after a failure.
        if (process.ExitCode != 0)
        {
            Assert.Fail($"{program} {string.Join(' ', arguments)} failed: {string.Concat(await output)}");
        }
    }

    /// <summary>Searches PATH, and then the folders that Debian and Homebrew install to.</summary>
    private static string? FindPrograms()
    {
        string[] folders =
        [
            .. (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator),
            .. ListBinFolders("/usr/lib/postgresql", "*"),
            .. ListBinFolders("/opt/homebrew/opt", "postgresql*"),
            .. ListBinFolders("/usr/local/opt", "postgresql*"),
        ];
        var server = OperatingSystem.IsWindows() ? "postgres.exe" : "postgres";
        var found = folders.Select(folder => new FileInfo(Path.Combine(folder, server)))
            .FirstOrDefault(file => file.Exists);

        // PATH may have links to only some of the programs.
        return Path.GetDirectoryName((found?.ResolveLinkTarget(returnFinalTarget: true) ?? found)?.FullName);
    }

    private static IEnumerable<string> ListBinFolders(string parent, string pattern) => Directory.Exists(parent)
        ? Directory.GetDirectories(parent, pattern)
            .OrderDescending(StringComparer.Ordinal)
            .Select(version => Path.Combine(version, "bin"))
        : [];
}
