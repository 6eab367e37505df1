using System.Runtime.Versioning;
using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Startup;

/// <summary>The database holds the keys that protect cookies, so only the app's user may read it.</summary>
[UnsupportedOSPlatform("windows")]
public sealed class FileModeTests : IAsyncDisposable
{
    private const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly SqliteDatabase _database = new();

    public FileModeTests()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no file modes.");
    }

    private string[] Files => [_database.File, $"{_database.File}-wal", $"{_database.File}-shm"];

    public ValueTask DisposeAsync() => _database.DisposeAsync();

    [Fact]
    public async Task A_new_database_and_its_folder_are_private()
    {
        await using var services = await _database.Start();

        await services.PrepareInterviewDatabase(Learner.Cancel);

        Assert.Equal([Private, Private, Private], Files.Select(file => File.GetUnixFileMode(file)));
        Assert.Equal(Private | UnixFileMode.UserExecute, File.GetUnixFileMode(Path.GetDirectoryName(_database.File)!));
    }

    [Fact]
    public async Task A_database_that_everyone_could_read_is_private_after_the_next_start()
    {
        await _database.InitializeAsync();
        await _database.Visitors.Create(Learner.Cancel);
        foreach (var file in Files)
        {
            File.SetUnixFileMode(file, Private | UnixFileMode.GroupRead | UnixFileMode.OtherRead);
        }

        await _database.Services.PrepareInterviewDatabase(Learner.Cancel);

        Assert.Equal([Private, Private, Private], Files.Select(file => File.GetUnixFileMode(file)));
    }
}
