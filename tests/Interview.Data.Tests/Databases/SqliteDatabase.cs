namespace Interview.Data.Tests.Databases;

/// <summary>A SQLite database in a folder that doesn't exist yet.</summary>
public sealed class SqliteDatabase : Database
{
    private static readonly Lazy<Task<byte[]>> Template = new(ReadTemplate);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("interview-");

    public string File => Path.Combine(_folder.FullName, "data", "interview.db");

    public override Task<DatabaseOptions> Options() =>
        Task.FromResult(new DatabaseOptions(DatabaseProvider.Sqlite, $"Data Source={File}"));

    protected override async Task CopyTemplate()
    {
        if (!Directory.Exists(Path.GetDirectoryName(File)))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(File)!);
            await System.IO.File.WriteAllBytesAsync(File, await Template.Value, CancellationToken.None);
        }
    }

    protected override Task Drop()
    {
        SqlitePool.Clear(File);
        _folder.Delete(recursive: true);
        return Task.CompletedTask;
    }

    private static async Task<byte[]> ReadTemplate()
    {
        await using var template = new SqliteDatabase();
        await template.Migrate();
        SqlitePool.Clear(template.File); // the last connection to close moves the log into the file
        return await System.IO.File.ReadAllBytesAsync(template.File, CancellationToken.None);
    }
}
