using System.Data.Common;
using Interview.Data.Startup;
using Microsoft.Data.Sqlite;

namespace Interview.Data.Tests.Startup;

/// <summary>A cached command must behave like a new one.</summary>
public sealed class PlannedConnectionTests : IDisposable
{
    private readonly StatementCachingConnection _connection = new("Data Source=:memory:");

    public PlannedConnectionTests()
    {
        _connection.Open();
        Run("CREATE TABLE numbers (it INTEGER UNIQUE)");
    }

    [Fact]
    public void Each_run_has_its_own_values()
    {
        foreach (var number in (int[])[1, 2, 3])
        {
            Assert.Equal(1, Run("INSERT INTO numbers VALUES ($it)", number));
        }

        Assert.Equal([2L, 3L], Read("SELECT it FROM numbers WHERE it > $it ORDER BY it", 1));
        Assert.Equal([3L], Read("SELECT it FROM numbers WHERE it > $it ORDER BY it", 2));
    }

    [Fact]
    public void A_statement_runs_within_itself()
    {
        const string All = "SELECT it FROM numbers WHERE it > $it ORDER BY it";
        Run("INSERT INTO numbers VALUES (1), (2)");
        using var outer = Command(All, 0);
        using var rows = outer.ExecuteReader();
        Assert.True(rows.Read());

        Assert.Equal([2L], Read(All, 1));
        Assert.True(rows.Read());
        Assert.Equal(2L, rows.GetInt64(0));
    }

    [Fact]
    public void After_a_failure_the_same_statement_works()
    {
        const string Add = "INSERT INTO numbers VALUES ($it)";
        Run(Add, 1);

        Assert.Throws<SqliteException>(() => Run(Add, 1));
        Assert.Equal(1, Run(Add, 2));
    }

    [Fact]
    public void A_changed_table_is_planned_anew()
    {
        const string All = "SELECT * FROM numbers";
        Run("INSERT INTO numbers VALUES (1)");
        Assert.Equal([1L], Read(All));

        Run("ALTER TABLE numbers ADD COLUMN other INTEGER DEFAULT 7");

        using var command = Command(All);
        using var rows = command.ExecuteReader();
        Assert.True(rows.Read());
        Assert.Equal(7L, rows.GetInt64(1));
    }

    public void Dispose() => _connection.Dispose();

    private int Run(string text, params ReadOnlySpan<int> values)
    {
        using var command = Command(text, values);
        return command.ExecuteNonQuery();
    }

    private List<long> Read(string text, params ReadOnlySpan<int> values)
    {
        using var command = Command(text, values);
        using var rows = command.ExecuteReader();
        var read = new List<long>();
        while (rows.Read())
        {
            read.Add(rows.GetInt64(0));
        }

        return read;
    }

    private DbCommand Command(string text, params ReadOnlySpan<int> values)
    {
        // Create the command through the base class, as EF Core does.
        var command = ((DbConnection)_connection).CreateCommand();
        command.CommandText = text;
        foreach (var value in values)
        {
            command.Parameters.Add(new SqliteParameter("$it", value));
        }

        return command;
    }
}
