using System.Diagnostics;
using System.Globalization;
using Interview.Data.Tests.Databases;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Writing;

/// <summary>Kills a process that's saving answers at full speed, CRASH_ROUNDS times (once by default).</summary>
public abstract class KillTests
{
    private const int EnoughAnswers = 2000;

    private static int Rounds =>
        int.TryParse(Environment.GetEnvironmentVariable("CRASH_ROUNDS"), CultureInfo.InvariantCulture, out var rounds)
            ? rounds
            : 1;

    [Fact]
    public async Task Every_answer_that_was_acknowledged_is_there_after_kill_9()
    {
        var cancel = TestContext.Current.CancellationToken;
        for (var round = 0; round < Rounds; round++)
        {
            await using var database = Create();
            var acknowledged = await AnswerUntilKilled(await database.Options(), cancel);
            Assert.InRange(acknowledged.Count, EnoughAnswers, int.MaxValue);

            await database.InitializeAsync();
            await using var db = database.Context();
            var stored = await db.Attempts.ToListAsync(cancel);
            var there = stored
                .Select(attempt => string.Create(
                    CultureInfo.InvariantCulture, $"{attempt.SessionId} {attempt.Index} {attempt.Try}"))
                .ToHashSet(StringComparer.Ordinal);

            Assert.Subset(there, acknowledged.ToHashSet(StringComparer.Ordinal));
            Assert.All(stored, attempt =>
                Assert.Equal(double.Parse(attempt.Response, CultureInfo.InvariantCulture), attempt.Score));
        }
    }

    /// <summary>A database that nobody has opened yet.</summary>
    private protected abstract Database Create();

    /// <summary>Kills the process under load, and returns the complete lines that it printed.</summary>
    private static async Task<List<string>> AnswerUntilKilled(DatabaseOptions database, CancellationToken cancel)
    {
        var program = Path.Combine(AppContext.BaseDirectory, "Interview.Data.Crash.dll");
        string[] arguments = [program, $"{database.Provider}", database.ConnectionString];
        using var process = Process.Start(new ProcessStartInfo("dotnet", arguments)
        {
            RedirectStandardOutput = true,
            UseShellExecute = false,
        })!;
        var lines = new List<string>();
        while (lines.Count < EnoughAnswers && await process.StandardOutput.ReadLineAsync(cancel) is { } line)
        {
            lines.Add(line);
        }

        process.Kill();
        var rest = (await process.StandardOutput.ReadToEndAsync(cancel)).ReplaceLineEndings("\n");
        await process.WaitForExitAsync(cancel);

        // The last line may be cut short.
        lines.AddRange(rest[..(rest.LastIndexOf('\n') + 1)].Split('\n', StringSplitOptions.RemoveEmptyEntries));
        return lines;
    }
}

public sealed class KillsOnSqlite : KillTests
{
    private protected override Database Create() => new SqliteDatabase();
}

public sealed class KillsOnPostgreSql(OwnServer server) : KillTests
{
    private protected override Database Create() => new PostgreSqlDatabase(server);
}
