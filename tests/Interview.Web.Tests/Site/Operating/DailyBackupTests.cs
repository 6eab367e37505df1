using Interview.Data;
using Interview.Web.Shared.Configuration;
using Interview.Web.Site.Hosting;
using Interview.Web.Tests.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Interview.Web.Tests.Site.Operating;

public sealed class DailyBackupTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("interview-daily-");
    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2020, 3, 1, 9, 0, 0, TimeSpan.Zero));
    private readonly KeptLog _log = new();

    public DailyBackupTests()
    {
        File.WriteAllBytes(DatabaseFile, App.NewDatabase);
        SetCreationTime(_time.GetUtcNow().AddYears(-1));
    }

    private string DatabaseFile => Path.Combine(_folder.FullName, "interview.db");

    private DirectoryInfo Backups => _folder.CreateSubdirectory("backups");

    public void Dispose()
    {
        _folder.Delete(recursive: true);
        _log.Dispose();
    }

    [Fact]
    public async Task Each_day_gets_one_backup_and_the_latest_ones_stay()
    {
        for (var halfDay = 0; halfDay < 6; halfDay++)
        {
            await BackUp(keep: 2);
            _time.Advance(TimeSpan.FromHours(12));
        }

        Assert.Equal(["daily-2020-03-02.db", "daily-2020-03-03.db"], ListFiles());
        Assert.Equal(3, _log.Text.Split('\n').Length);
    }

    [Fact]
    public async Task Cleanup_spares_todays_backup_one_in_progress_and_other_files()
    {
        AddFile("before-upgrade-1.db", daysOld: 9);
        AddFile("daily-2020-02-21.db.1.tmp.part", daysOld: 9);
        AddFile("daily-2020-03-01.db.2.tmp.part", daysOld: 0);
        AddFile("daily-2099-01-01.db", daysOld: 0);
        AddFile("daily-mine.db", daysOld: 9);

        await BackUp(keep: 1);

        Assert.Equal(
            ["before-upgrade-1.db", "daily-2020-03-01.db", "daily-2020-03-01.db.2.tmp.part", "daily-mine.db"],
            ListFiles());
    }

    [Fact]
    public async Task A_failed_backup_is_logged_and_deletes_no_other()
    {
        AddFile("daily-2020-02-21.db", daysOld: 9);
        File.Delete(DatabaseFile);

        await BackUp(keep: 1);

        Assert.Equal(["daily-2020-02-21.db"], ListFiles());
        Assert.StartsWith("The daily backup failed", _log.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_empty_database_is_not_backed_up_and_pushes_out_no_backup()
    {
        AddFile("daily-2020-02-28.db", daysOld: 2);
        AddFile("daily-2020-02-29.db", daysOld: 1);
        SetCreationTime(_time.GetUtcNow());

        await BackUp(keep: 2);

        Assert.Equal(["daily-2020-02-28.db", "daily-2020-02-29.db"], ListFiles());
        Assert.StartsWith("The database is newer than the backup", _log.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_database_in_use_pushes_out_only_its_own_backups()
    {
        AddFile("daily-2020-02-29.db", daysOld: 0); // copied here today
        AddFile("daily-2020-03-01.db", daysOld: 0);
        SetCreationTime(_time.GetUtcNow().AddHours(1));
        Execute("INSERT INTO users (id, created_at) VALUES ('a visitor', 0)");

        for (var day = 0; day < 3; day++)
        {
            _time.Advance(TimeSpan.FromDays(1));
            await BackUp(keep: 1);
        }

        Assert.Equal(["daily-2020-02-29.db", "daily-2020-03-01.db", "daily-2020-03-04.db"], ListFiles());
    }

    [Theory]
    [InlineData("0")]
    [InlineData("two weeks")]
    public void An_invalid_number_of_backups_is_refused(string keep)
    {
        using var configuration = new ConfigurationManager { ["Backups:Keep"] = keep };

        Assert.Throws<SettingException>(() => BackupSettings.Read(configuration));
    }

    private async Task BackUp(int keep)
    {
        using var logging = new LoggerFactory([_log]);
        using var service = new DailyBackupService(
            new BackupSettings(Backups.FullName, keep),
            new DatabaseOptions(DatabaseProvider.Sqlite, $"Data Source={DatabaseFile}"),
            _time,
            logging.CreateLogger<DailyBackupService>());
        await service.BackUpIfDue(TestContext.Current.CancellationToken);
    }

    private void SetCreationTime(DateTimeOffset time) =>
        Execute($"UPDATE database_origins SET created_at = {time.ToUnixTimeMilliseconds()}");

    private void Execute(string sql)
    {
        using var connection = new SqliteConnection($"Data Source={DatabaseFile};Pooling=false");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    private void AddFile(string name, int daysOld)
    {
        var path = Path.Combine(Backups.FullName, name);
        File.WriteAllText(path, "");
        File.SetLastWriteTimeUtc(path, _time.GetUtcNow().UtcDateTime.AddDays(-daysOld));
    }

    private IEnumerable<string> ListFiles() =>
        Backups.GetFiles().Select(file => file.Name).Order(StringComparer.Ordinal);
}
