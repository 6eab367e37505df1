using System.Runtime.CompilerServices;
using Interview.Data;
using Interview.Web.Shared.Configuration;
using Interview.Web.Site.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Configuration;

namespace Interview.Web.Tests.Site.Startup;

/// <summary>Where <c>dotnet run</c> keeps the answers. Each test has its own bin and data folder.</summary>
public sealed class CloneDatabaseTests : IDisposable
{
    private readonly string _bin = Directory.CreateTempSubdirectory("interview-bin-").FullName;
    private readonly string _home = Directory.CreateTempSubdirectory("interview-home-").FullName;
    private readonly StringWriter _output = new();

    private string InBin => Path.Combine(_bin, "interview.db");

    private string Data => Path.Combine(_home, "interview");

    private string Own => Path.Combine(Data, "clone.db");

    public void Dispose()
    {
        _output.Dispose();
        Directory.Delete(_bin, recursive: true);
        Directory.Delete(_home, recursive: true);
    }

    [Fact]
    public async Task A_clone_has_a_file_of_its_own_in_the_data_folder()
    {
        Assert.Equal(Own, await Place(LaunchProfile()));
        Assert.Empty(_output.ToString());
    }

    [Fact]
    public async Task Without_the_launch_profile_the_file_is_beside_the_app() => Assert.Equal(InBin, await Place([]));

    [Theory]
    [InlineData("mine.db")]
    [InlineData("interview.db")]
    public async Task A_setting_wins(string file) => Assert.Equal(
        Path.Combine(_bin, file),
        await Place([.. LaunchProfile(), $"--ConnectionStrings:Interview=Data Source={file}"]));

    [Fact]
    public async Task The_file_in_bin_is_taken_over_with_what_a_killed_app_left_in_its_log()
    {
        await LeaveKilledDatabase();

        Assert.Equal(Own, await Place(LaunchProfile()));

        await using var moved = await Open(Own);
        Assert.Equal("saved", await Run(moved, "SELECT answer FROM kept"));
        Assert.Empty(Directory.GetFiles(_bin, "interview.db*"));
        Assert.Equal($"Your answers moved from {InBin} to {Own}.", _output.ToString().TrimEnd());
    }

    [Fact]
    public async Task The_file_of_an_app_that_runs_stays_where_it_is()
    {
        await LeaveKilledDatabase();
        await using var running = await Open(InBin);
        await Run(running, "INSERT INTO kept VALUES ('later')");

        var refusal = await Assert.ThrowsAsync<DatabaseUnavailableException>(() => Place(LaunchProfile()));

        Assert.Equal($"'{InBin}' is in use: stop the app that's running first.", refusal.Message);
        Assert.False(File.Exists(Own));
    }

    [Fact]
    public async Task The_file_of_a_second_clone_replaces_nothing()
    {
        await LeaveKilledDatabase();
        Directory.CreateDirectory(Data);
        await File.WriteAllTextAsync(Own, "first", TestContext.Current.CancellationToken);

        await Place(LaunchProfile());

        Assert.Equal("first", await File.ReadAllTextAsync(Own, TestContext.Current.CancellationToken));
        Assert.True(File.Exists(InBin));
        Assert.StartsWith($"{InBin} isn't used, because {Own} exists.", _output.ToString(), StringComparison.Ordinal);
    }

    /// <summary>The variables that <c>dotnet run</c> sets, as settings.</summary>
    private static string[] LaunchProfile([CallerFilePath] string thisFile = "") =>
    [
        .. new ConfigurationBuilder()
            .AddJsonFile(Path.GetFullPath("../../../../../src/Interview.Web/Properties/launchSettings.json", thisFile))
            .Build()
            .GetSection("profiles:Interview.Web:environmentVariables")
            .GetChildren()
            .Select(variable => $"--{variable.Key}={variable.Value}"),
    ];

    private static async Task<SqliteConnection> Open(string file)
    {
        var connection = new SqliteConnection($"Data Source={file};Pooling=false");
        await connection.OpenAsync(TestContext.Current.CancellationToken);
        return connection;
    }

    private static async Task<object?> Run(SqliteConnection connection, string sql)
    {
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        return await command.ExecuteScalarAsync(TestContext.Current.CancellationToken);
    }

    private async Task<string> Place(string[] words)
    {
        var settings =
            AppLauncher.CreateBuilder([.. words, $"--{AppSettings.FolderKey}={_bin}"], configure: null).Configuration;
        await DevelopmentDatabase.Use(settings, Data, _output);
        return settings.GetDatabaseOptions().DescribeLocation();
    }

    /// <summary>Copies the files of a database that is open, and has its last row only in the log.</summary>
    private async Task LeaveKilledDatabase()
    {
        var file = Path.Combine(_home, "open.db");
        await File.WriteAllBytesAsync(
            file, Interview.Web.Tests.Hosting.App.NewDatabase, TestContext.Current.CancellationToken);
        await using var open = await Open(file);
        await Run(open, "PRAGMA journal_mode = WAL; CREATE TABLE kept (answer); INSERT INTO kept VALUES ('saved')");
        File.Copy(file, InBin);
        File.Copy(file + "-wal", InBin + "-wal");
    }
}
