using Interview.Data.Accounts;
using Interview.Data.Model;
using Interview.Data.Tests.Databases;
using Interview.Mocks.Designs;
using Interview.Mocks.Sessions;
using Interview.Mocks.Whiteboards;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Formats;

/// <summary>What format 10 converts, or no longer accepts in content, opens as it did.</summary>
public abstract class Format10UpgradeTests
{
    private const string Drawing = """
        {"boxes":[{"id":"a","text":"API"},{"id":"b","text":"Database"}],
         "arrows":[{"from":"a","to":"b","text":"reads"}]}
        """;

    /// <summary>The hash of that drawing by the rules of release 1.2.0, which left out the arrow's label.</summary>
    private const string Format7Hash = "952B7C622E226A3773914F08BC3A67AEA4512B5ABE4FFDB5A23B4B813F42BDC9";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_empty_scorecard_is_deleted_and_the_submitted_one_stays()
    {
        await using var database = await Open("5", async db =>
        {
            var submitted = await db.Scorecards.SingleAsync(Cancel);
            var member = await db.Accounts.FirstAsync(account => account.Id != submitted.MemberId, Cancel);
            db.Scorecards.Add(new() { InterviewId = submitted.InterviewId, MemberId = member.Id, At = submitted.At });
        });
        await using var upgraded = database.Context();

        var scorecard = await upgraded.Scorecards.SingleAsync(Cancel);

        Assert.Equal([scorecard.MemberId], await upgraded.PanelMembers.Select(row => row.MemberId).ToListAsync(Cancel));
        new DataFormat("5").Check(await StoredRows.Read(upgraded, Cancel));
    }

    [Fact]
    public async Task An_account_was_last_seen_when_its_latest_sign_in_was()
    {
        await using var database = await Open("2");

        var users = await database.Services.GetRequiredService<UserDirectory>().Search(new(), 0, 10, Cancel);

        long?[] expected = [1_798_228_614_218, 1_798_228_611_458, null];
        Assert.Equal(expected, users.Select(user => user.SeenAt?.ToUnixTimeMilliseconds()));
    }

    [Theory]
    [InlineData(Drawing, true)]
    [InlineData("""{"boxes":[{"id":"a","text":"API"}]}""", false)]
    public async Task A_run_is_of_the_current_drawing_only_if_it_was_before(string drawing, bool isCurrent)
    {
        const string Ending = "%2Bfailed The database is overloaded.";
        await using var database = await Open("7", async db =>
        {
            var session = await db.MockSessions.OrderBy(row => row.Id).FirstAsync(Cancel);
            await db.MockPapers.Where(row => row.SessionId == session.Id).ExecuteDeleteAsync(Cancel);
            db.MockPapers.Add(new() { SessionId = session.Id, Paper = MockDocument.Board, Text = drawing, Number = 1 });
            db.MockEvents.Add(new()
            {
                SessionId = session.Id,
                Number = 1000,
                At = DateTimeOffset.UnixEpoch,
                By = MockRole.Interviewer,
                Kind = MockEventKind.Remarked,
                Text = $"DesignRun:{Format7Hash}{Ending}",
            });
        });
        await using var upgraded = database.Context();

        var run = await upgraded.MockEvents.SingleAsync(row => row.Number == 1000, Cancel);

        var hash = isCurrent ? RecordedRun.Hash(Whiteboard.Parse(drawing)) : Format7Hash;
        Assert.Equal($"DesignRun:{hash}{Ending}", run.Text);
    }

    [Theory, InlineData("4", 11), InlineData("8", 12)]
    public async Task A_stored_script_with_keys_that_lint_rejects_is_read_whole(string format, int modelAnswers)
    {
        await using var database = await Open(format);
        await using var db = database.Context();
        var stored = await db.Contents.SingleAsync(row => row.QuestionId == "url-shortener", Cancel);
        var scripts = ((QuestionBank)database.Questions).Scripts;

        var script = scripts.GetScript(scripts.FindMock("url-shortener", stored.Source)!);

        Assert.Contains("unheard:", stored.Source, StringComparison.Ordinal);
        Assert.Equal(Count("- flag:"), script.Flags.Length);
        Assert.Equal(modelAnswers, script.Points.Count(point => point.Model is not null));
        Assert.Equal(Count("- curveball:"), script.Drills.Count(drill => drill.ModelCause is not null));

        int Count(string key) => stored.Source.AsSpan().Count(key);
    }

    /// <summary>Copies a data format's database, without upgrading it.</summary>
    private protected abstract Task<Database> Copy(DataFormat format);

    /// <summary>Upgrades a copy of a released database.</summary>
    /// <param name="addRows">Adds what the released database lacks, before the upgrade steps run.</param>
    private async Task<Database> Open(string format, Func<InterviewDb, Task>? addRows = null)
    {
        var database = await Copy(new(format));
        if (addRows is not null)
        {
            await using var services = await database.Start();
            await using var db =
                await services.GetRequiredService<IDbContextFactory<InterviewDb>>().CreateDbContextAsync(Cancel);
            await db.Database.MigrateAsync(Cancel);
            await addRows(db);
            await db.SaveChangesAsync(Cancel);
        }

        await database.InitializeAsync();
        return database;
    }
}

public sealed class Format10UpgradesOnSqlite : Format10UpgradeTests
{
    private protected override Task<Database> Copy(DataFormat format) =>
        Task.FromResult(Upgrade.CopyToSqlite(format, DataFormat.NoQuestions()));
}

public sealed class Format10UpgradesOnPostgreSql(OwnServer server) : Format10UpgradeTests
{
    private protected override Task<Database> Copy(DataFormat format) =>
        Upgrade.CopyToPostgreSql(format, DataFormat.NoQuestions(), server);
}
