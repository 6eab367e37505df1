using System.Data.Common;
using Interview.Data;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Tests.Databases;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Web.Tests.Hiring.Assessing;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Npgsql;

namespace Interview.EndToEnd.Tests.Assessing;

/// <summary>Something fails shortly before a candidate's deadline, and recovers only after it.</summary>
public abstract class IncidentTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    protected const string Choice = "replication/quorum-overlap";
    private const string Typed = "concurrency/redlock-validity";

    private ServiceProvider _services = null!;

    protected abstract DatabaseOptions Options { get; }

    /// <summary>SQL for a deadline that leaves time to load the pages, and for a ten-second outage.</summary>
    protected abstract string NearDeadline { get; }

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        await App.Start();
        _services = new ServiceCollection().AddSingleton(Repository.Bank).AddInterviewData(Options)
            .BuildServiceProvider();
    }

    public override async ValueTask DisposeAsync()
    {
        await _services.DisposeAsync();
        await base.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task Answers_count_and_the_time_comes_back_after_the_database_was_stopped()
    {
        var choosing = await Start(Choice, App.Address);
        var typing = await Start(Typed, App.Address);
        var leaving = await Start(Typed, App.Address);
        await ShortenClocks(choosing, typing, leaving);

        await WhileDatabaseIsStopped(async () =>
        {
            await choosing.Quiz.Pick(0);
            await typing.Field.FillAsync("7.5");
            await leaving.Field.FillAsync("8.5");
            await Expect(choosing.Page.NotSavedYet()).ToBeVisibleAsync();
            await choosing.Quiz.Primary.ClickAsync();
            await choosing.Quiz.Pick(1);
            await Expect(leaving.Page.Locator("saved-draft")).ToHaveAttributeAsync("data-state", "slow");
            await Expect(leaving.Page.GetByText("We can't save right now")).ToBeVisibleAsync();
            await leaving.Page.CloseAsync();
            await Expect(typing.Field).Not.ToBeEditableAsync(new() { Timeout = 60_000 });
        });

        await choosing.Quiz.IsSaved();
        await Expect(choosing.Page.Locator("saving-note")).ToBeEmptyAsync();
        await Expect(typing.Field).ToBeEditableAsync();
        await Task.WhenAll(SubmitAfterOutage(choosing), SubmitAfterOutage(typing));
        Assert.Equal(1L, await Query("SELECT count(*) FROM attempts WHERE try = 2")); // the choice made after Next
        Assert.Equal(1L, await Query(
            "SELECT count(*) FROM attempts JOIN session_items USING (session_id, place) WHERE draft = '8.5'"));
    }

    [Fact]
    public async Task Answers_count_and_the_time_comes_back_after_the_app_was_killed()
    {
        var choosing = await Start(Choice, App.Address);
        var typing = await Start(Typed, App.Address);
        await ShortenClocks(choosing, typing);

        await App.Kill();
        await choosing.Quiz.Inputs.Nth(1).CheckAsync(new() { Force = true });
        await typing.Field.FillAsync("7.5");
        await Expect(typing.Field).Not.ToBeEditableAsync(new() { Timeout = 60_000 });
        await App.Start();

        await Task.WhenAll(SubmitAfterOutage(choosing), SubmitAfterOutage(typing));
    }

    protected abstract DbConnection Connect();

    protected abstract Task WhileDatabaseIsStopped(Func<Task> action);

    private protected async Task<Attempt> Start(string question, Uri site)
    {
        var team = await HiringTeam.Create(_services, TeamSetup.Terms, question, "replication/quorum-two-down");
        var link = await team.Invite();
        var visitor = await CreateVisitor();
        visitor.ExpectLostServer();
        var attempt = new Attempt(team, link.Candidate, visitor.Page);
        await attempt.Page.GotoAsync($"{site}assess/{link.Key}");
        await attempt.Page.GetByText("Start the clock").ClickAsync();
        await attempt.Quiz.IsAt(1);
        return attempt;
    }

    private protected async Task ShortenClocks(params Attempt[] attempts)
    {
        await Query($"UPDATE sessions SET deadline = {NearDeadline} WHERE finished_at IS NULL");
        await Task.WhenAll(attempts.Select(attempt => attempt.Page.ReloadAsync()));
        await Task.WhenAll(attempts.Select(attempt => attempt.Quiz.IsAt(1)));
    }

    private static async Task SubmitAfterOutage(Attempt attempt)
    {
        await Expect(attempt.Page.Locator("main")).ToContainTextAsync("You got that time back");
        await Expect(attempt.Page.GetByText("We can't save right now")).ToBeHiddenAsync();
        await attempt.Quiz.Finish();

        await Expect(attempt.Page.Locator("main")).ToContainTextAsync("1 of 2 questions. You can close this page.");
        var report = await attempt.Team.Report(attempt.Candidate);
        Assert.NotNull(report.Items[0].Response);
        Assert.Contains(report.Evidence, evidence => evidence.Kind == EvidenceKind.Outage);
    }

    private async Task<object?> Query(string sql)
    {
        await using var connection = Connect();
        await connection.OpenAsync(TestContext.Current.CancellationToken);
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        return await command.ExecuteScalarAsync(TestContext.Current.CancellationToken);
    }

    private protected sealed record Attempt(HiringTeam Team, Guid Candidate, IPage Page)
    {
        public QuizPage Quiz => new(Page);

        public ILocator Field => Page.GetByRole(AriaRole.Textbox);
    }
}

public sealed class IncidentsOnSqlite(Chromium chromium, AppProcess app)
    : IncidentTests(chromium, app), IClassFixture<AppProcess>
{
    protected override DatabaseOptions Options => new(DatabaseProvider.Sqlite, $"Data Source={App.Database.File}");

    protected override string NearDeadline => "(unixepoch() + 25) * 1000";

    [Fact]
    public async Task Going_offline_gains_no_time_and_the_page_does_not_claim_the_answer()
    {
        using var line = new CutLine(App.Address);
        var attempt = await Start(Choice, line.Address);
        await ShortenClocks(attempt);

        line.Cut();
        await attempt.Quiz.Inputs.Nth(1).CheckAsync(new() { Force = true });
        await attempt.Page.EvaluateAsync("() => new Promise((end) => addEventListener('timeup', () => end()))");
        line.Restore();

        await Expect(attempt.Page.Locator("main")).ToContainTextAsync("0 of 2 questions. Your last change wasn't");
        Assert.Empty((await attempt.Team.Report(attempt.Candidate)).Evidence);
    }

    protected override DbConnection Connect() => new SqliteConnection(Options.ConnectionString);

    protected override async Task WhileDatabaseIsStopped(Func<Task> action)
    {
        await using var connection = Connect();
        await connection.OpenAsync(TestContext.Current.CancellationToken);
        await using var writeLock = await connection.BeginTransactionAsync(TestContext.Current.CancellationToken);
        await action();
    }
}

public sealed class IncidentsOnPostgreSql(Chromium chromium, IncidentsOnPostgreSql.AppWithOwnServer app)
    : IncidentTests(chromium, app), IClassFixture<IncidentsOnPostgreSql.AppWithOwnServer>
{
    protected override DatabaseOptions Options => new(DatabaseProvider.PostgreSQL, $"{app.Connection};Pooling=false");

    protected override string NearDeadline => "date_trunc('second', now()) + interval '25 seconds'";

    protected override DbConnection Connect() => new NpgsqlConnection(Options.ConnectionString);

    protected override async Task WhileDatabaseIsStopped(Func<Task> action)
    {
        await app.Server.Crash();
        try
        {
            await action();
        }
        finally
        {
            await app.Server.Resume();
        }
    }

    public sealed class AppWithOwnServer : AppProcess
    {
        public OwnServer Server { get; } = new();

        public string Connection { get; private set; } = "";

        protected override IEnumerable<string> Settings =>
            ["--Database:Provider", "PostgreSQL", "--ConnectionStrings:Interview", Connection];

        public override async ValueTask InitializeAsync()
        {
            Connection = await Server.CreateDatabase();
            await base.InitializeAsync();
        }

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            await Server.DisposeAsync();
        }
    }
}
