using Interview.Data.Tests.Formats;

namespace Interview.Data.Tests.Databases;

/// <summary>A database for a class of tests that write real questions.</summary>
public abstract class WithoutBank(Database database) : IAsyncLifetime
{
    public Database Database => database;

    public ValueTask InitializeAsync() => database.InitializeAsync();

    public async ValueTask DisposeAsync()
    {
        await database.DisposeAsync();
        GC.SuppressFinalize(this);
    }
}

public sealed class SqliteWithoutBank() : WithoutBank(new SqliteDatabase { Questions = DataFormat.NoQuestions() });

public sealed class PostgreSqlWithoutBank(OwnServer server)
    : WithoutBank(new PostgreSqlDatabase(server) { Questions = DataFormat.NoQuestions() });
