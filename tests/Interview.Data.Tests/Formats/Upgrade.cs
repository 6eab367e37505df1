using Interview.Data.Tests.Databases;
using Interview.Questions;

namespace Interview.Data.Tests.Formats;

/// <summary>Upgrades a data format's database, as the app does at startup.</summary>
internal static class Upgrade
{
    public static async Task<Database> OnSqlite(DataFormat format)
    {
        var database = CopyToSqlite(format, DataFormat.NoQuestions());
        await database.InitializeAsync();
        return database;
    }

    public static async Task<Database> OnPostgreSql(DataFormat format, OwnServer server)
    {
        var database = await CopyToPostgreSql(format, DataFormat.NoQuestions(), server);
        await database.InitializeAsync();
        return database;
    }

    /// <summary>Copies the file, without upgrading it.</summary>
    public static Database CopyToSqlite(DataFormat format, IQuestionSource questions)
    {
        var database = new SqliteDatabase { Questions = questions };
        Directory.CreateDirectory(Path.GetDirectoryName(database.File)!);
        File.Copy(format.File, database.File);
        return database;
    }

    /// <summary>Copies the file's rows into a database with the tables of that format.</summary>
    public static async Task<Database> CopyToPostgreSql(DataFormat format, IQuestionSource questions, OwnServer server)
    {
        var database = new PostgreSqlDatabase(server) { Questions = questions };
        await using var services = await database.Start();
        await PostgreSqlCopy.Fill(services, format.File);
        return database;
    }
}
