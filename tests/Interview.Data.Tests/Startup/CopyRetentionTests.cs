using System.Globalization;
using Interview.Data.Backups;
using Interview.Data.Tests.Databases;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Tests.Startup;

/// <summary>Which files next to the database the app deletes. Tests begin on March 1, 2026, at 9:00.</summary>
public sealed class CopyRetentionTests : IAsyncLifetime
{
    private const string Upgrade = "before-upgrade-20260301-090000-000-Format6";

    private readonly SqliteDatabase _database = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Folder => Path.GetDirectoryName(_database.File)!;

    public ValueTask InitializeAsync() => _database.InitializeAsync();

    public ValueTask DisposeAsync() => _database.DisposeAsync();

    [Theory]
    [InlineData($"{Upgrade}.db"), InlineData($"{Upgrade}.dump"), InlineData($"{Upgrade}.retry.db")]
    [InlineData($"{Upgrade}.db.part"), InlineData("before-upgrade-20260301-090000-000-TeamInterviews.db")]
    [InlineData("interview.db.before-restore-20260301-090000-000"), InlineData("interview.db.part")]
    [InlineData("before-upgrade-20260101-090000-000-Format6.db")] // copied here two months after it was made
    public async Task A_copy_that_the_app_made_is_deleted_30_days_after_the_app_first_sees_it(string name)
    {
        var copy = AddFile(name);
        await RunAfter(days: 100);

        await RunAfter(days: 29);
        Assert.True(File.Exists(copy));
        await RunAfter(days: 1);

        Assert.Empty(Directory.GetFiles(Folder, $"{name}*"));
    }

    [Fact]
    public async Task A_copy_keeps_its_date_when_its_folder_is_copied_and_the_log_names_both()
    {
        var copy = AddFile($"{Upgrade}.db");
        await RunAfter(days: 2);
        _database.Clock.Advance(TimeSpan.FromDays(20));
        foreach (var file in Directory.GetFiles(Folder, $"{Upgrade}*"))
        {
            File.SetLastWriteTimeUtc(file, _database.Clock.Now.UtcDateTime);
        }

        var log = new LogLines<CopyRetentionService>();
        await using var node =
            await _database.Start(services => services.AddSingleton<ILogger<CopyRetentionService>>(log));
        await RunAfter(days: 10, node);

        Assert.False(File.Exists(copy));
        Assert.Contains($"{copy}, is due for deletion at 2026-04-02 09:00:00Z", log.All[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_copy_that_was_renamed_and_gets_its_name_back_has_30_more_days()
    {
        var copy = AddFile($"{Upgrade}.db");
        await RunAfter(days: 0);
        File.Move(copy, $"{copy}.keep");
        await RunAfter(days: 40);

        File.Move($"{copy}.keep", copy);
        await RunAfter(days: 1);

        Assert.True(File.Exists(copy));
    }

    [Fact]
    public async Task A_clock_that_is_behind_when_the_app_first_sees_a_copy_does_not_shorten_its_time()
    {
        var copy = AddFile($"{Upgrade}.db");
        var clock = new SettableClock(_database.Clock) { Error = TimeSpan.FromDays(-400) };
        await using var node = await _database.Start(services => services.AddSingleton<TimeProvider>(clock));
        await node.RunPeriodicServices();

        await RunAfter(days: 1);

        Assert.True(File.Exists(copy));
    }

    [Theory]
    [InlineData($"{Upgrade}-keep.db"), InlineData($"{Upgrade}keep.db"), InlineData($"{Upgrade}.db.keep")]
    [InlineData($"keep-{Upgrade}.db"), InlineData($"{Upgrade} (1).db"), InlineData($"backups/{Upgrade}.db")]
    [InlineData("before-upgrade.db"), InlineData("before-upgrade-20260301.db"), InlineData("daily-2026-03-01.db")]
    [InlineData("interview.db.20260301-090000"), InlineData("interview.db.before-restore"), InlineData("my.db.part")]
    [InlineData("other.db.before-restore-20260301-090000-000")]
    public async Task A_file_that_an_operator_made_or_renamed_stays(string name)
    {
        var file = AddFile(name);
        await RunAfter(days: 0);

        await RunAfter(days: 400);

        Assert.True(File.Exists(file));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task The_backup_of_an_unfinished_upgrade_stays_only_if_it_is_of_another_database(bool isOther)
    {
        var copy = AddFile($"{Upgrade}.db");
        var location = isOther ? "/other/interview.db" : _database.File;
        await File.WriteAllTextAsync($"{copy}.pending", $"Upgrading {location} to Format7", Cancel);
        await RunAfter(days: 0);

        await RunAfter(days: 31);

        Assert.Equal((isOther, isOther), (File.Exists(copy), File.Exists($"{copy}.pending")));
    }

    [Fact]
    public async Task A_restore_says_that_the_old_file_expires_and_the_backup_that_was_restored_stays()
    {
        var options = await _database.Options();
        var backup = await DatabaseBackup.Write(options, Path.Combine(Folder, "mine.db"), Cancel);
        SqlitePool.Clear(_database.File);
        var result = await DatabaseBackup.Restore(options, backup, Cancel);
        var previous = Assert.Single(Directory.GetFiles(Folder, "interview.db.*-*-*"), IsDatabase);
        _database.Clock.Advance(DateTimeOffset.UtcNow - _database.Clock.Now);
        await RunAfter(days: 0);

        await RunAfter(days: 31);

        Assert.Contains($"{previous}, which the app deletes after 30 days", $"{result}", StringComparison.Ordinal);
        Assert.Equal((false, true), (File.Exists(previous), File.Exists(backup)));
    }

    [Fact]
    public async Task What_an_earlier_release_left_in_a_restore_is_told_from_an_operators_files_with_such_names()
    {
        await _database.Transactions.Run(db => RestoreLog.Add(db, _database.Clock.Now.AddSeconds(2)), Cancel);
        var left = AddEarlierCopy(namedSecondsAgo: 0, writtenSecondsAgo: 0, "DELETE");
        var copiedByHand = AddEarlierCopy(namedSecondsAgo: 5, writtenSecondsAgo: 5, "WAL");
        var backedUp = AddEarlierCopy(namedSecondsAgo: 9, writtenSecondsAgo: 6, "DELETE");
        var unrelated = AddEarlierCopy(namedSecondsAgo: 3600, writtenSecondsAgo: 3600, "DELETE");
        await RunAfter(days: 0);

        await RunAfter(days: 31);

        Assert.False(File.Exists(left));
        Assert.All([copiedByHand, backedUp, unrelated], file => Assert.True(File.Exists(file)));
    }

    [Fact]
    public async Task The_log_names_an_earlier_restores_file_once_if_copying_it_has_changed_its_date()
    {
        await _database.Transactions.Run(db => RestoreLog.Add(db, _database.Clock.Now.AddDays(-1)), Cancel);
        var moved = AddEarlierCopy(namedSecondsAgo: 86_400, writtenSecondsAgo: 0, "DELETE");
        var log = new LogLines<CopyRetentionService>();
        await using var node = await _database.Start(
            services => services.AddSingleton<ILogger<CopyRetentionService>>(log));

        await RunAfter(days: 0, node);
        await RunAfter(days: 31, node);

        Assert.Contains(moved, Assert.Single(log.All), StringComparison.Ordinal);
        Assert.True(File.Exists(moved));
    }

    [Fact]
    public async Task A_clock_that_jumps_ahead_deletes_nothing()
    {
        var copy = AddFile($"{Upgrade}.db");
        var clock = new SettableClock(_database.Clock);
        await using var node = await _database.Start(services => services.AddSingleton<TimeProvider>(clock));
        await node.RunPeriodicServices();

        clock.Error = TimeSpan.FromDays(400);
        await RunAfter(days: 1, node);

        Assert.True(File.Exists(copy));
    }

    [Fact]
    public async Task A_clock_that_is_ahead_when_the_app_starts_deletes_nothing_if_it_is_corrected_soon()
    {
        var copy = AddFile($"{Upgrade}.db");
        await RunAfter(days: 0);
        var clock = new SettableClock(_database.Clock) { Error = TimeSpan.FromDays(400) };
        await using var node = await _database.Start(services => services.AddSingleton<TimeProvider>(clock));
        await node.RunPeriodicServices();

        clock.Error = TimeSpan.Zero;
        await RunAfter(days: 1, node);

        Assert.True(File.Exists(copy));
    }

    private static bool IsDatabase(string path) => char.IsAsciiDigit(path[^1]);

    private string AddFile(string name)
    {
        var path = Path.Combine(Folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, "Ann's answers");
        File.SetLastWriteTimeUtc(path, _database.Clock.Now.UtcDateTime);
        return path;
    }

    private string AddEarlierCopy(int namedSecondsAgo, int writtenSecondsAgo, string journalMode)
    {
        var time = _database.Clock.Now.AddSeconds(-namedSecondsAgo);
        var path = string.Create(CultureInfo.InvariantCulture, $"{_database.File}.{time:yyyyMMdd-HHmmss}");
        using (var connection = new SqliteConnection($"Data Source={path};Pooling=false"))
        {
            connection.Open();
            using var command = new SqliteCommand(
                journalMode == "WAL" ? "PRAGMA journal_mode = WAL" : "CREATE TABLE users (name)", connection);
            command.ExecuteNonQuery();
        }

        File.SetLastWriteTimeUtc(path, _database.Clock.Now.AddSeconds(-writtenSecondsAgo).UtcDateTime);
        return path;
    }

    /// <summary>Runs the background work on that day, and again ten minutes later.</summary>
    private async Task RunAfter(int days, IServiceProvider? node = null)
    {
        var services = (node ?? _database.Services).GetServices<IHostedService>().ToList();
        _database.Clock.Advance(TimeSpan.FromDays(days));
        await PeriodicServices.Run(services);
        _database.Clock.Advance(TimeSpan.FromMinutes(10));
        await PeriodicServices.Run(services);
    }

    /// <summary>A clock whose date can be wrong, while it measures elapsed time correctly.</summary>
    private sealed class SettableClock(HandClock clock) : TimeProvider
    {
        public TimeSpan Error { get; set; }

        public override long TimestampFrequency => clock.TimestampFrequency;

        public override DateTimeOffset GetUtcNow() => clock.Now + Error;

        public override long GetTimestamp() => clock.GetTimestamp();
    }
}
