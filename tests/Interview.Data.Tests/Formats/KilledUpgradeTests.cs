using System.Diagnostics;
using System.Globalization;
using System.Runtime.CompilerServices;
using Interview.Data.Crash;
using Interview.Data.Model;
using Interview.Data.Tests.Databases;
using Interview.Data.Upgrades;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Tests.Formats;

/// <summary>An upgrade that's killed finishes at the next start, with the rows of one that wasn't.</summary>
[Trait("Category", "Slow")]
public abstract class KilledUpgradeTests
{
    private static readonly Lazy<QuestionBank> Bank = new(() => QuestionBank.Load(GetContentFolder()));

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory, MemberData(nameof(DataFormat.Names), MemberType = typeof(DataFormat))]
    public async Task An_upgrade_that_is_stopped_at_each_write_of_each_step_ends_with_the_same_rows(string format)
    {
        await using var database = await Copy(new(format), Bank.Value);
        await Use(database, Migrate);

        // A database of format 9 or later has already been through the steps of its own release.
        var applied = await CountAppliedSteps(database);
        Assert.InRange(applied, 0, UpgradeRunner.Steps.Count - 1);
        foreach (var (index, _) in UpgradeRunner.Steps.Index().Skip(applied))
        {
            // Each start gets one write further into the step than the one before.
            var starts = 0;
            while (await CountAppliedSteps(database) == index)
            {
                await StartAndKill(database, allowedWrites: starts++);
            }

            Assert.True(starts > 1, $"Step {index + 1} was never stopped.");
        }

        await AssertUpgraded(database, format);
    }

    [Theory, InlineData("3"), InlineData("7")]
    public async Task An_upgrade_whose_process_is_killed_halfway_ends_with_the_same_rows(string format)
    {
        await using var database = await Copy(new(format), Bank.Value);
        await Use(database, Migrate);
        var options = await database.Options();
        var (_, writes) = await UpgradeUninterrupted(format);
        string[] arguments =
        [
            Path.Combine(AppContext.BaseDirectory, "Interview.Data.Crash.dll"),
            $"{options.Provider}",
            options.ConnectionString,
            "upgrade",
            GetContentFolder(),
            database.Clock.Now.ToString("O", CultureInfo.InvariantCulture),
            (writes / 2).ToString(CultureInfo.InvariantCulture),
        ];

        using var process = Process.Start(
            new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true, UseShellExecute = false })!;
        Assert.Equal("killed", await process.StandardOutput.ReadToEndAsync(Cancel));
        await process.WaitForExitAsync(Cancel);

        Assert.InRange(await CountAppliedSteps(database), 1, UpgradeRunner.Steps.Count - 1);
        await Start(database);
        await AssertUpgraded(database, format);
    }

    /// <summary>Copies a data format's database, without upgrading it.</summary>
    private protected abstract Task<Database> Copy(DataFormat format, QuestionBank bank);

    private static string GetContentFolder([CallerFilePath] string thisFile = "") =>
        Path.GetFullPath("../../../../content", thisFile);

    private static Task<int> CountAppliedSteps(Database database) =>
        Use(database, db => db.AppliedUpgrades.CountAsync(Cancel));

    private static async Task<bool> Migrate(InterviewDb db)
    {
        await db.Database.MigrateAsync(Cancel);
        return true;
    }

    private static async Task<T> Use<T>(Database database, Func<InterviewDb, Task<T>> work)
    {
        await using var services = await database.Start();
        await using var db =
            await services.GetRequiredService<IDbContextFactory<InterviewDb>>().CreateDbContextAsync(Cancel);
        return await work(db);
    }

    /// <summary>Starts a new node, and returns the number of its writes.</summary>
    private static async Task<int> Start(Database database)
    {
        var counter = new KillSwitch(_ => false, kill: () => { });
        await using var node = await database.Start(services => counter.AddTo(services.AddSingleton(Bank.Value)));
        await node.PrepareInterviewDatabase(Cancel);
        return counter.Writes;
    }

    /// <summary>Starts a new node, and stops it after some writes, or once it gets to a second step.</summary>
    private static async Task StartAndKill(Database database, int allowedWrites)
    {
        var startedSteps = new LogLines<UpgradeRunner>();
        var killSwitch = new KillSwitch(
            writes => writes == allowedWrites || startedSteps.All.Count > 1, () => throw new IOException("Killed"));
        await using var node = await database.Start(services =>
            killSwitch.AddTo(services.AddSingleton(Bank.Value).AddSingleton<ILogger<UpgradeRunner>>(startedSteps)));

        var error = await Record.ExceptionAsync(() => node.PrepareInterviewDatabase(Cancel));

        Assert.True(killSwitch.HasKilled ? error is DatabaseUnavailableException : error is null, $"{error}");
    }

    private async Task<(IReadOnlyList<string> Rows, int Writes)> UpgradeUninterrupted(string format)
    {
        await using var database = await Copy(new(format), Bank.Value);
        await Use(database, Migrate);
        var writes = await Start(database);
        return (await Use(database, db => StoredRows.Read(db, Cancel)), writes);
    }

    private async Task AssertUpgraded(Database database, string format)
    {
        var (expected, _) = await UpgradeUninterrupted(format);
        var (repeated, _) = await UpgradeUninterrupted(format);

        // New IDs and keys are random, so their columns differ between any two upgrades.
        var random = ListValues(expected).Except(ListValues(repeated))
            .Select(value => (value.Table, GetColumn(value.Line)))
            .ToHashSet();
        var actual = await Use(database, db => StoredRows.Read(db, Cancel));
        Assert.Equal(Describe(expected), Describe(actual));

        string Describe(IEnumerable<string> rows) => string.Join(
            "\n\n", rows.Select(row => RemoveColumns(row, random)).Order(StringComparer.Ordinal));
    }

    private static IEnumerable<(string Table, string Line)> ListValues(IEnumerable<string> rows) =>
        from row in rows
        let lines = row.Split('\n')
        from line in lines.Skip(1)
        select (lines[0], line);

    private static string RemoveColumns(string row, HashSet<(string Table, string Column)> columns)
    {
        var lines = row.Split('\n');
        return string.Join('\n', lines.Where(line => !columns.Contains((lines[0], GetColumn(line)))));
    }

    private static string GetColumn(string line) => line.Split(':')[0];
}

public sealed class KilledUpgradesOnSqlite : KilledUpgradeTests
{
    private protected override Task<Database> Copy(DataFormat format, QuestionBank bank) =>
        Task.FromResult(Upgrade.CopyToSqlite(format, bank));
}

public sealed class KilledUpgradesOnPostgreSql(OwnServer server) : KilledUpgradeTests
{
    private protected override Task<Database> Copy(DataFormat format, QuestionBank bank) =>
        Upgrade.CopyToPostgreSql(format, bank, server);
}
