using Interview.Data.Hiring.Reports;
using Interview.Data.Tests.Databases;
using Interview.Data.Upgrades;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Formats;

/// <summary>In format 6's database, someone advanced after a test, and was then interviewed.</summary>
public abstract class DecisionUpgradeTests
{
    private const string CountMessages = """
        SELECT (SELECT count(*) FROM emails) + (SELECT count(*) FROM deliveries) + (SELECT count(*) FROM notices)
        AS "Value"
        """;

    private const string TestRecord = "(SELECT id FROM candidates WHERE email = 'second@example.org')";
    private const string InterviewRecord = "(SELECT candidate_id FROM live_interviews)";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData($"UPDATE candidates SET decision = 'Advance' WHERE id = {InterviewRecord}")]
    [InlineData($"UPDATE live_interviews SET candidate_id = {TestRecord}")]
    public async Task A_decision_from_before_the_interview_stays_with_the_test(string edit)
    {
        await using var database = await UpgradeAfter(edit);
        await using var db = database.Context();

        var interview = await db.LiveInterviews.SingleAsync(row => row.FrozenReport == null, Cancel);
        Assert.Equal(Decision.Open, interview.Decision);
        var tested = await db.Candidates.SingleAsync(row => row.SessionId != null, Cancel);
        Assert.Equal(Decision.Advance, tested.Decision);
        Assert.False(await db.InterviewDecisions.AnyAsync(Cancel));
    }

    [Theory, InlineData(TestRecord), InlineData(InterviewRecord)]
    public async Task A_decision_from_after_the_interview_becomes_its_own(string record)
    {
        await using var database = await UpgradeAfter($"""
            INSERT INTO decisions (candidate_id, id, "by", decision, reason, at)
            SELECT {record}, id, created_by, 'Decline', 'Vague', ended_at + 60000 FROM live_interviews;
            UPDATE candidates SET decision = 'Decline' WHERE id IN ({record}, {InterviewRecord})
            """);
        await using var db = database.Context();
        await database.RunUpgradeStep<Step04InterviewDecisions>(); // as if it hadn't been recorded

        var interview = await db.LiveInterviews.SingleAsync(row => row.FrozenReport == null, Cancel);
        var entry = await db.InterviewDecisions.SingleAsync(Cancel);
        Assert.Equal((Decision.Decline, "Vague"), (interview.Decision, entry.Reason));
        Assert.Equal((interview.CreatedBy!.Value, interview.EndedAt!.Value.AddMinutes(1)), (entry.By, entry.At));
        Assert.Equal(3, await db.Decisions.CountAsync(row => row.IsStageKnown, Cancel));
    }

    private protected abstract Task<Database> Open(DataFormat format);

    /// <summary>Edits a copy of the database, upgrades it, and checks that this queued no message.</summary>
    private async Task<Database> UpgradeAfter(string edit)
    {
        var copy = new DataFormat(Path.Combine(Path.GetTempPath(), $"interview-format-{Guid.NewGuid():n}"));
        File.Copy(new DataFormat("6").File, copy.File);
        try
        {
            await Execute(edit);
            var database = await Open(copy);
            await using var db = database.Context();
            var messageCount = await db.Database.SqlQueryRaw<long>(CountMessages).SingleAsync(Cancel);
            Assert.Equal(await Execute(CountMessages), messageCount);
            return database;
        }
        finally
        {
            File.Delete(copy.File);
        }

        async Task<object?> Execute(string sql)
        {
            await using var file = new SqliteConnection($"Data Source={copy.File};Pooling=False");
            await file.OpenAsync(Cancel);
            await using var command = new SqliteCommand(sql, file);
            return await command.ExecuteScalarAsync(Cancel);
        }
    }
}

public sealed class DecisionUpgradeOnSqlite : DecisionUpgradeTests
{
    private protected override Task<Database> Open(DataFormat format) => Upgrade.OnSqlite(format);
}

public sealed class DecisionUpgradeOnPostgreSql(OwnServer server) : DecisionUpgradeTests
{
    private protected override Task<Database> Open(DataFormat format) => Upgrade.OnPostgreSql(format, server);
}
