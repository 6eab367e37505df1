using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Formats;

/// <summary>Upgrades a data format's database, as the app does at startup.</summary>
internal static class Upgrade
{
    public static async Task<Database> OnSqlite(DataFormat format)
    {
        var database = new SqliteDatabase { Questions = DataFormat.NoQuestions() };
        Directory.CreateDirectory(Path.GetDirectoryName(database.File)!);
        File.Copy(format.File, database.File);
        await database.InitializeAsync();
        return database;
    }

    /// <summary>Copies the file's rows into a database with the tables of that format, then upgrades it.</summary>
    public static async Task<Database> OnPostgreSql(DataFormat format, OwnServer server)
    {
        var database = new PostgreSqlDatabase(server) { Questions = DataFormat.NoQuestions() };
        await using (var services = await database.Start())
        {
            await PostgreSqlCopy.Fill(services, format.File);
        }

        await database.InitializeAsync();
        return database;
    }
}
