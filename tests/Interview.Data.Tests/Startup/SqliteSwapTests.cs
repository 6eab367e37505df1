using Interview.Data.Backups;

namespace Interview.Data.Tests.Startup;

/// <summary>The old file is damaged, so SQLite couldn't move its write-ahead log into it.</summary>
public sealed class SqliteSwapTests : IDisposable
{
    private const string Previous = "interview.db.before-restore-20260301-090000-000";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("interview-");
    private readonly SqliteSwap _swap;

    public SqliteSwapTests()
    {
        var now = new DateTimeOffset(2026, 3, 1, 9, 0, 0, TimeSpan.Zero);
        _swap = SqliteSwap.Of(Path.Combine(_folder.FullName, "interview.db"), now);
        File.WriteAllText(_swap.Database, "old");
        File.WriteAllText($"{_swap.Database}-wal", "old log");
        File.WriteAllText(_swap.Staged, "restored");
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void The_old_log_goes_with_the_old_file()
    {
        _swap.SetLogsAside();
        _swap.Commit();

        SqliteSwap.UndoUnfinished(_swap.Database);

        Assert.Equal(["interview.db: restored", $"{Previous}: old", $"{Previous}-wal: old log"], ListFiles());
    }

    [Theory, InlineData("one name"), InlineData("both names"), InlineData("only its new name")]
    public void A_swap_that_stopped_before_its_rename_leaves_the_old_file_with_its_log(string oldFileHas)
    {
        File.WriteAllText($"{_swap.Staged}-journal", "private");
        _swap.SetLogsAside();
        if (oldFileHas == "both names")
        {
            File.Copy(_swap.Database, _swap.Previous);
        }
        else if (oldFileHas == "only its new name")
        {
            File.Move(_swap.Database, _swap.Previous);
        }

        SqliteSwap.UndoUnfinished(_swap.Database);

        Assert.Equal(["interview.db: old", "interview.db-wal: old log"], ListFiles());
    }

    [Fact]
    public void The_log_of_a_deleted_database_is_not_applied_to_the_restored_one()
    {
        File.Delete(_swap.Database);

        _swap.SetLogsAside();
        _swap.Commit();

        Assert.Equal(["interview.db: restored"], ListFiles());
    }

    private IEnumerable<string> ListFiles() => _folder.GetFiles()
        .OrderBy(file => file.Name, StringComparer.Ordinal)
        .Select(file => $"{file.Name}: {File.ReadAllText(file.FullName)}");
}
