using Interview.Data.Hiring;
using Interview.Data.Hiring.Reports;
using Interview.Data.Tests.Databases;
using Interview.Data.Upgrades;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Formats;

/// <summary>
/// In format 7's database, Ann picked the correct option, and Bob a wrong one. An update swapped their scores, and the
/// team decided by those. Cy picked the correct option afterward.
/// </summary>
public abstract class SwappedAnswerTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("Ann", "Send an idempotency key", 1)]
    [InlineData("Bob", "Raise the timeuot", 0)]
    [InlineData("Cy", "Send the same idempotency key", 1)]
    public async Task An_upgrade_restores_each_answer_and_its_score(string name, string answer, double score)
    {
        await using var database = await Open(new("7"));
        await using var db = database.Context();
        var candidate = await db.Candidates.SingleAsync(row => row.Name == name, Cancel);
        var owner = await db.Members.SingleAsync(row => row.Role == TeamRole.Owner, Cancel);

        var report = await database.Services.GetRequiredService<AssessmentReports>()
            .GetReport(owner.UserId, owner.TeamId, candidate.Id, Cancel);

        var item = Assert.Single(report!.Items);
        Assert.Equal((answer, score), (item.Question.Describe(item.Response!).Plain, item.Score));
    }

    [Fact]
    public async Task An_upgrade_reopens_the_decisions_that_swapped_scores_led_to_once()
    {
        await using var database = await Open(new("7"));
        await using var db = database.Context();
        var decisions = await db.Decisions.CountAsync(Cancel);

        await database.RunUpgradeStep<Step05SwappedAnswers>();

        var swapped = await db.Candidates.Where(row => row.Name == "Ann" || row.Name == "Bob").ToListAsync(Cancel);
        Assert.Equal([Decision.Open, Decision.Open], swapped.Select(row => row.Decision));
        Assert.Equal(decisions, await db.Decisions.CountAsync(Cancel));
        var repairs = db.AuditEntries.Where(row => row.Action == TeamAction.UpdatedTest && row.By == Guid.Empty);
        var repair = await repairs.SingleAsync(Cancel);
        Assert.Equal(2, repair.Affected);

        var owner = await db.Members.SingleAsync(row => row.Role == TeamRole.Owner, Cancel);
        var history = await database.Services.GetRequiredService<CandidateDecisions>()
            .ListForCandidate(owner.UserId, repair.TeamId, swapped[0].Id, Cancel);
        Assert.Equal([true, false], history!.Select(entry => entry.IsAutomatic));
    }

    private protected abstract Task<Database> Open(DataFormat format);
}

public sealed class SwappedAnswersOnSqlite : SwappedAnswerTests
{
    [Theory]
    [InlineData("[x] Send a key|[ ] Wait longr", "[ ] Wait longer|[x] Send the same key", "1,0", false)]
    [InlineData("[x] 10ms|[ ] 20ms", "[ ] 10 ms|[x] 20 ms", "0,1", true)]
    [InlineData("[x] Send a key|[ ] Wait longr", "[ ] Send a key.|[x] Wait longer.", "0,1", true)]
    [InlineData("[x] Send a key|[ ] Wait longr", "[ ] Send a key|[x] Wait longer", "0,1", true)]
    [InlineData("[x] Send a key|[ ] Wait longer", "[ ] Send a key|[x] Wait longer", "0,1", false)]
    [InlineData("[x] Send a key|[ ] Wait longr", "[x] Send one key|[ ] Wait longer", "0,1", false)]
    public void Only_a_swap_is_undone_and_any_other_guess_that_affects_scores_is_marked(
        string before, string after, string expected, bool isUncertain)
    {
        var bank = DataFormat.NoQuestions();

        var moves = GuessedPairs.UndoSwaps(Parse(before), Parse(after), [0, 1]);

        Assert.Equal(expected, string.Join(',', moves));
        Assert.Equal(isUncertain, GuessedPairs.AffectScores(Parse(before), Parse(after), moves));

        Question Parse(string options) => bank.Restore(
            "a/b",
            "---\nid: a/b\ntitle: T\nkind: single-choice\ntopic: a/b\nlevel: 1\n---\n\nWhich?\n\n"
            + string.Concat(options.Split('|').Select(option => $"- {option}\n")));
    }

    private protected override Task<Database> Open(DataFormat format) => Upgrade.OnSqlite(format);
}

public sealed class SwappedAnswersOnPostgreSql(OwnServer server) : SwappedAnswerTests
{
    private protected override Task<Database> Open(DataFormat format) => Upgrade.OnPostgreSql(format, server);
}
