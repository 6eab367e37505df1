using System.Diagnostics;
using Interview.Data.Accounts;
using Interview.Data.Backups;
using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Hiring.Messages;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Startup;

public abstract partial class RestoreTests
{
    public static TheoryData<string> Steps => [.. Enum.GetNames<RestoreStep>()];

    [Theory, MemberData(nameof(Steps))]
    [Trait("Category", "Slow")]
    public async Task A_killed_restore_leaves_the_old_database_or_the_restored_one_and_can_be_repeated(string step)
    {
        var (team, assessment, _) = await CreateAssessment();
        var deletedCandidate = await team.Invites(assessment);
        var deletedUser = await TestTeam.Account(database);
        await database.Emails.Add(new Email("ann@example.org", "Hi", ""), null, EmailQueue.MaxLifetime, Cancel);
        var backup = await BackUp();
        await database.Delivers();
        await database.CandidateData.Delete(team.Owner, team.Id, deletedCandidate.Candidate, Cancel);
        await database.Data.Delete(deletedUser, Cancel);
        await Actions.Perform(UserAction.Block, team.Viewer, by: null, Cancel);
        await team.Invites(assessment);
        var old = new Contents(Candidates: 1, Accounts: 4, Blocked: 1, Emails: 0, LoggedLosses: 0, Restores: 0);
        var restored = old with { Candidates = 0, LoggedLosses = 1, Restores = 1 };

        await KillRestore(backup, step);

        Assert.Equal(step == nameof(RestoreStep.Swapped) ? restored : old, await ReadContents());
        Assert.Empty(ListLeftovers(await database.Options()));

        var result = await Restore(backup);

        Assert.Equal(restored, await ReadContents());
        Assert.Empty(result.Warnings);
    }

    [Fact]
    public async Task A_restore_that_fails_at_its_last_step_changes_nothing()
    {
        var backup = await BackUp();
        var user = await TestTeam.Account(database);
        var options = await Stop();

        await Assert.ThrowsAsync<DatabaseUnavailableException>(
            () => DatabaseBackup.Restore(options, backup, database.Clock, FailBeforeSwap, Cancel));

        Assert.Empty(ListLeftovers(options));
        await database.InitializeAsync();
        Assert.True(await database.Visitors.Exists(user, Cancel));

        static void FailBeforeSwap(RestoreStep step)
        {
            if (step == RestoreStep.Swapping)
            {
                throw new IOException("No space left on device");
            }
        }
    }

    private static string[] ListLeftovers(DatabaseOptions options) => options.Provider == DatabaseProvider.Sqlite
        ? Directory.GetFiles(Path.GetDirectoryName(options.DescribeLocation())!, "*.part*")
        : [];

    /// <summary>Stops the app, restores in another process that's killed at a step, and starts the app again.</summary>
    private async Task KillRestore(string backup, string step)
    {
        var options = await Stop();
        var program = Path.Combine(AppContext.BaseDirectory, "Interview.Data.Crash.dll");
        string[] arguments = [program, $"{options.Provider}", options.ConnectionString, "restore", backup, step];
        var temp = _folder.CreateSubdirectory("temp");
        using var process = Process.Start(new ProcessStartInfo("dotnet", arguments)
        {
            RedirectStandardOutput = true,
            UseShellExecute = false,
            Environment = { ["TMPDIR"] = temp.FullName, ["TMP"] = temp.FullName },
        })!;
        Assert.Equal(step, await process.StandardOutput.ReadToEndAsync(Cancel));
        await process.WaitForExitAsync(Cancel);
        Assert.NotEqual(0, process.ExitCode);
        Assert.Empty(temp.GetFileSystemInfos("interview*"));
        await database.InitializeAsync();
    }

    private async Task<Contents> ReadContents()
    {
        await using var db = database.Context();
        return new Contents(
            await db.Candidates.CountAsync(Cancel),
            await db.Accounts.CountAsync(Cancel),
            await db.Accounts.CountAsync(account => account.BlockedAt != null, Cancel),
            await db.Emails.CountAsync(Cancel),
            await db.AuditEntries.CountAsync(entry => entry.Action == TeamAction.LostInvitation, Cancel),
            await RestoreLog.QueryTimes(db).CountAsync(Cancel));
    }

    private sealed record Contents(
        int Candidates, int Accounts, int Blocked, int Emails, int LoggedLosses, int Restores);
}
