using Interview.Data;
using Interview.Web.Shared.Configuration;
using Interview.Web.Site.Hosting;
using Interview.Web.Tests.Hosting;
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

    private void AddFile(string name, int daysOld)
    {
        var path = Path.Combine(Backups.FullName, name);
        File.WriteAllText(path, "");
        File.SetLastWriteTimeUtc(path, _time.GetUtcNow().UtcDateTime.AddDays(-daysOld));
    }

    private IEnumerable<string> ListFiles() =>
        Backups.GetFiles().Select(file => file.Name).Order(StringComparer.Ordinal);
}
