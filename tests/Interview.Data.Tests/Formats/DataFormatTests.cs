using System.Buffers.Text;
using System.Globalization;
using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Data.Mocks;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Upgrades;
using Interview.Data.Upgrades.FrozenReports;
using Interview.Practice;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Order;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Interview.Data.Tests.Formats;

/// <summary>Data stored by an earlier release is intact and usable in the current version.</summary>
[Trait("Category", "Sampled")]
public abstract class DataFormatTests
{
    /// <summary>The data protection purposes for ASP.NET Core's authentication cookies.</summary>
    private static readonly string[] CookiePurpose =
        ["Microsoft.AspNetCore.Authentication.Cookies.CookieAuthenticationMiddleware", "Cookies", "v2"];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory, MemberData(nameof(DataFormat.Names), MemberType = typeof(DataFormat))]
    public async Task Every_stored_value_is_still_there(string format)
    {
        await using var database = await Open(new(format));
        await using var db = database.Context();

        new DataFormat(format).Check(await StoredRows.Read(db, Cancel));
    }

    [Theory, MemberData(nameof(DataFormat.Sample), MemberType = typeof(DataFormat))]
    public async Task A_quiz_that_was_half_done_continues_at_its_question_in_its_order(string format)
    {
        await using var database = await Open(new(format));
        var (shown, owner) = await Owner(database, format);

        var run = await database.Sessions.Find(owner, shown.Run.Session, Cancel);

        Assert.Equal(run!.Id, await database.Sessions.FindRunning(owner, run.Quiz, Cancel));
        Assert.Equal(shown.Run.Number, run.Position + 1);
        Assert.All(run.Items, item => Assert.True(item.CanBeAnswered));
        var item = run.Items[run.Position];
        Assert.Equal(shown.Run.Choices, item.OptionOrder.Select(index => item.Question switch
        {
            OrderQuestion order => order.Steps[index].Text.Plain,
            var choice => ((ChoiceQuestion)choice).Options[index].Text.Plain,
        }));
    }

    [Theory, MemberData(nameof(DataFormat.Sample), MemberType = typeof(DataFormat))]
    public async Task An_exam_has_the_score_and_the_confidence_that_its_result_page_showed(string format)
    {
        await using var database = await Open(new(format));
        var (shown, owner) = await Owner(database, format);

        var exam = await database.Sessions.Find(owner, shown.Exam.Session, Cancel);

        Assert.NotNull(exam!.FinishedAt);
        var answers = exam.Items.Select(item => item.Answer).OfType<GivenAnswer>().ToList();

        // From format 5 on, the page's heading counts correct answers, without partial credit.
        var showsPoints = int.Parse(format, CultureInfo.InvariantCulture) < 5;
        var score = showsPoints ? answers.Sum(answer => answer.Score) : answers.Count(answer => answer.Score >= 1);
        Assert.Equal(
            shown.Exam.Score, string.Create(CultureInfo.InvariantCulture, $"{score:0.##} of {exam.Items.Length}"));

        // From format 6 on, so does its table of confidence levels.
        var levelsShowPoints = int.Parse(format, CultureInfo.InvariantCulture) < 6;
        var confidence = ConfidenceScoring.Summarize(answers.Select(answer =>
            (levelsShowPoints ? answer.Score : Math.Floor(answer.Score), answer.Confidence!.Value)));
        Assert.Equal(shown.Exam.Confidence, confidence!.Levels.Select(level => string.Create(
            CultureInfo.InvariantCulture, $"{(int)level.Level} {level.Count} {level.Share:0.#%}")));
    }

    [Theory, MemberData(nameof(DataFormat.Sample), MemberType = typeof(DataFormat))]
    public async Task Settings_and_a_study_plan_are_as_they_were_left(string format)
    {
        await using var database = await Open(new(format));
        var (shown, owner) = await Owner(database, format);

        var plan = await database.Plans.FindLatest(owner, Cancel);

        Assert.Equal(shown.Settings, await database.Settings.Get(owner, Cancel));
        Assert.Equal((shown.Plan.Slug, shown.Plan.Dates), (plan!.Plan, plan.Dates));
        Assert.Subset(ListSubjects(plan.Ticks.Keys), ListSubjects(shown.Plan.Ticks));
        Assert.Equal(owner, await database.Calendars.FindOwner(shown.Plan.CalendarKey, Cancel));

        static HashSet<string> ListSubjects(IEnumerable<string> entries) =>
            entries.Select(entry => entry.Split(' ')[^1]).ToHashSet(StringComparer.Ordinal);
    }

    [Fact]
    public async Task What_was_checked_off_in_a_plan_gets_its_date_and_its_read_marks()
    {
        await using var database = await Open(new("3"));
        var (_, owner) = await Owner(database, "3");

        var plan = await database.Plans.FindLatest(owner, Cancel);

        // The bank is empty, so the day's topics are unknown.
        string[] expected =
        [
            "Closed 2026-12-28 replication/why", "Ran 2026-12-28 quorum", "Read 2026-12-28 replication/why",
            "day Partitioning", $"round {plan!.Dates.First:O} Design",
        ];
        Assert.Equal(expected, plan.Ticks.Keys.Order(StringComparer.Ordinal));
        var read = await database.Kept.GetReadTimes(owner, Cancel);
        Assert.Equal(plan.Ticks["Ran 2026-12-28 quorum"], read["scenario/quorum"]);
        Assert.Contains("guide/replication/why", read);
    }

    [Theory, MemberData(nameof(DataFormat.Sample), MemberType = typeof(DataFormat))]
    public async Task An_account_opens_with_all_that_opened_it(string format)
    {
        await using var database = await Open(new(format));
        var shown = new DataFormat(format).Shown.Account;
        await using var scope = database.Services.CreateAsyncScope();
        var accounts = scope.ServiceProvider.GetRequiredService<UserManager<Account>>();
        var account = await accounts.FindByEmailAsync(shown.Email);

        Assert.True(await accounts.CheckPasswordAsync(account!, shown.Password));
        Assert.Equal(shown.AuthenticatorKey, await accounts.GetAuthenticatorKeyAsync(account!));
        Assert.True((await accounts.RedeemTwoFactorRecoveryCodeAsync(account!, shown.RecoveryCode)).Succeeded);
        Assert.Equal(account, await accounts.FindByLoginAsync(shown.Provider[0], shown.Provider[1]));
        var passkey = Base64Url.DecodeFromChars(shown.Passkey);
        Assert.Equal(account, await accounts.FindByPasskeyIdAsync(passkey));
        Assert.NotEmpty((await accounts.GetPasskeyAsync(account!, passkey))!.PublicKey);
    }

    [Theory, MemberData(nameof(DataFormat.Sample), MemberType = typeof(DataFormat))]
    public async Task A_browser_stays_signed_in(string format)
    {
        await using var database = await Open(new(format));
        var (shown, owner) = await Owner(database, format);
        var tickets = new TicketDataFormat(
            database.Services.GetRequiredService<IDataProtectionProvider>().CreateProtector(CookiePurpose));

        var ticket = tickets.Unprotect(string.Concat(shown.Account.Cookie));

        Assert.Equal(owner.ToString(), ticket?.Principal.FindFirstValue(ClaimTypes.NameIdentifier));
    }

    [Theory, MemberData(nameof(DataFormat.Names), MemberType = typeof(DataFormat))]
    public async Task An_upgraded_database_has_the_schema_of_a_new_one(string format)
    {
        await using var upgraded = await Open(new(format));
        await using var created = CreateEmpty();
        await created.InitializeAsync();

        Assert.Equal(await ReadSchema(created), await ReadSchema(upgraded));
    }

    [Fact]
    public async Task Started_rounds_get_a_snapshot_and_a_solo_conversation_is_frozen_even_without_its_content()
    {
        await using var database = await Open(new("3"));
        var bank = (QuestionBank)database.Questions;
        await using var db = database.Context();

        await new Step10MockSnapshots(bank).Run(db, Cancel);
        await new Step11FrozenReports(NullLogger<Step11FrozenReports>.Instance, bank).Run(db, Cancel);

        var started = await db.MockSessions.Where(row => row.ContentHash != null).ToListAsync(Cancel);
        var frozen = Assert.Single(started, row => row.FrozenReport is not null);
        var session = await database.Mocks.Find(frozen.CandidateId, frozen.Id, Cancel);
        Assert.Equal(2, started.Count);
        Assert.Equal((true, true), (session!.IsAlone, session.IsEnded));
        Assert.Equal("Nothing was tested", session.FrozenReport!.Headline);
    }

    [Fact]
    public async Task Released_practice_keeps_its_scores_and_revealed_answers_get_no_further_try()
    {
        await using var database = await Open(new("3"));
        var (shown, owner) = await Owner(database, "3");

        var running = await database.Sessions.Find(owner, shown.Run.Session, Cancel);
        await database.Sessions.Finish(owner, shown.Run.Session, Cancel);
        var sessions = await new Learner(database, owner, shown.Run.Session).ListSessions();
        var scores = sessions.Where(session => session.Mode != QuizMode.Exam)
            .Select(session => session.Questions.Count(item => item.IsCorrect));

        Assert.Equal([true, true, true], running!.Items.Where(item => item.WasMissed).Select(item => item.IsSettled));
        Assert.Equal([0, 1], scores);
    }

    [Fact]
    public async Task Ten_minute_interviews_move_out_of_the_drafts()
    {
        await using var database = await Open(new("5"));
        await using var db = database.Context();
        var visitor = await db.ShortMocks.Select(row => row.UserId).Distinct().SingleAsync(Cancel);

        var interviews = await database.Services.GetRequiredService<ShortMocks>().ListForUser(visitor, Cancel);

        Assert.Equal(
            [("replication/lag", 1, false), ("replication/quorum", 7, true)],
            interviews.Select(item => (item.Topic, item.Answers.Length, item.FinishedOn is not null)));
        Assert.All(interviews, item => Assert.Equal("Write to two, and read from two.", item.Answers[0].Text));
        Assert.NotNull(interviews[1].Drill);
        Assert.Equal(
            ["Opening question", "Short question", "Follow-up", "Drill"],
            interviews[1].Report!.Sections.Select(section => section.Title));
        Assert.DoesNotContain(
            await db.Drafts.ToListAsync(Cancel), row => row.Name.StartsWith("interview:", StringComparison.Ordinal));
    }

    /// <summary>Opens and upgrades a data format's database.</summary>
    private protected abstract Task<Database> Open(DataFormat format);

    private protected abstract Database CreateEmpty();

    private static async Task<List<string>> ReadSchema(Database database)
    {
        await using var db = database.Context();
        var sql = database is SqliteDatabase
            ? "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL AND name != '__EFMigrationsLock' ORDER BY name"
            : """
              SELECT concat_ws(' ', table_name, column_name, udt_name, is_nullable, column_default)
              FROM information_schema.columns WHERE table_schema = 'public'
              UNION SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'
              UNION SELECT conname || pg_get_constraintdef(oid) FROM pg_constraint
              UNION SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal
              ORDER BY 1
              """;
        var definitions = await db.Database.SqlQueryRaw<string>(sql).ToListAsync(Cancel);
        return definitions.ConvertAll(definition => definition.ReplaceLineEndings());
    }

    private static async Task<(Shown Shown, Guid Owner)> Owner(Database database, string format)
    {
        var shown = new DataFormat(format).Shown;
        await using var scope = database.Services.CreateAsyncScope();
        var accounts = scope.ServiceProvider.GetRequiredService<UserManager<Account>>();
        return (shown, (await accounts.FindByEmailAsync(shown.Account.Email))!.Id);
    }
}

public sealed class DataFormatsOnSqlite : DataFormatTests
{
    private protected override Task<Database> Open(DataFormat format) => Upgrade.OnSqlite(format);

    private protected override Database CreateEmpty() => new SqliteDatabase();
}

public sealed class DataFormatsOnPostgreSql(OwnServer server) : DataFormatTests
{
    private protected override Task<Database> Open(DataFormat format) => Upgrade.OnPostgreSql(format, server);

    private protected override Database CreateEmpty() => new PostgreSqlDatabase(server);
}
