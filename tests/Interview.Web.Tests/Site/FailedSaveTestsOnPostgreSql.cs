using System.Net;
using Interview.Architecture.Tests;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Web.Tests.Hiring;
using Interview.Web.Tests.Hiring.Assessing;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Site.Operating;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Interview.Web.Tests.Site;

/// <summary>A typed answer needs a new page on a full disk, while every other write still fits.</summary>
public sealed class FailedSaveTestsOnPostgreSql(OwnServer server)
{
    private const string Error = "could not extend file \"base/16384/16500\": No space left on device";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Readiness_and_the_status_page_name_the_error_until_the_node_has_saved_the_answer_by_itself()
    {
        var clock = new FastForwardClock();
        await using var app = new RetryingApp(clock);
        app.Settings["Database:Provider"] = "PostgreSQL";
        app.Settings["ConnectionStrings:Interview"] = await server.CreateDatabase();
        await using var database = NpgsqlDataSource.Create(app.Settings["ConnectionStrings:Interview"]);
        var browser = await app.SignUp();
        var seat = await StartAttempt(app, browser);
        await using var fill = database.CreateCommand(
            $"""
            UPDATE accounts SET email_confirmed = true;
            CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS
                $$ BEGIN RAISE disk_full USING MESSAGE = '{Error}'; END $$;
            CREATE TRIGGER full_disk BEFORE INSERT ON attempts EXECUTE FUNCTION fail()
            """);
        await fill.ExecuteNonQueryAsync(Cancel);

        for (var retry = 0; retry < 6; retry++)
        {
            clock.Advance(TimeSpan.FromSeconds(3));
            var draft = new { fields = new { answer = (string[])["By votes."] }, number = 0 };
            using var saved = await browser.PutAsJsonAsync($"/drafts/answers/{seat.Session}/0", draft, Cancel);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, saved.StatusCode);
        }

        using var ready = await browser.GetAsync("/healthz/ready", Cancel);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, ready.StatusCode);
        Assert.Equal(
            "Unhealthy\nAnswers can't be saved. The database's disk is full.",
            await ready.Content.ReadAsStringAsync(Cancel));
        var problems = (await browser.Page("/operating")).QuerySelector(".troubles")!;
        Assert.Contains(Error, problems.TextContent, StringComparison.Ordinal);
        Assert.Null(problems.QuerySelector("a[href$='the-database-is-gone']"));

        await using var free = database.CreateCommand("DROP FUNCTION fail CASCADE");
        await free.ExecuteNonQueryAsync(Cancel);

        var change = await WaitForClockChange(app, seat);
        Assert.Equal(EvidenceKind.Outage, change.Kind);
        Assert.InRange(change.Size, 15, 60);
        await browser.Page("/healthz/pages"); // readiness without the warm-up, which tests leave out
    }

    private static async Task<Seat> StartAttempt(OperatedApp app, HttpClient browser)
    {
        var written = ShippedContent.Bank.Questions.OfType<Questions.Kinds.Open.OpenQuestion>().First();
        var terms = HiringTeam.GetTerms(app.Services.GetRequiredService<TimeProvider>().GetUtcNow());
        var team = await HiringTeam.Create(app.Services, terms, written.Id);
        var link = await team.Invite();
        var user = await Member.FindByEmail(app, browser, OperatedApp.Operator);
        var seats = app.Services.GetRequiredService<AssessmentSeats>();
        await seats.Start(link.Key, user.Id, Cancel);
        return (await seats.Find(user.Id, link.Candidate, Cancel))!;
    }

    private static async Task<Data.Hiring.Reports.Evidence> WaitForClockChange(OperatedApp app, Seat seat)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (true)
        {
            var clock = await app.Services.GetRequiredService<AssessmentSeats>().FindClock(seat, known: null, Cancel);
            if (clock?.LastChange is { } change)
            {
                return change;
            }

            await poll.WaitForNextTickAsync(timeout.Token);
        }
    }

    /// <summary>The app with the services that retry a save, and give back the time that it took.</summary>
    private sealed class RetryingApp(TimeProvider time) : OperatedApp
    {
        protected override bool Starts(Type service) =>
            service.Name is "PendingAnswers" or "SaveDelayService" or "SiteHeartbeatService" || base.Starts(service);

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.ConfigureTestServices(services => services.AddSingleton(time));
        }
    }

    private sealed class FastForwardClock : TimeProvider
    {
        private TimeSpan _ahead;

        public void Advance(TimeSpan time) => _ahead += time;

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + _ahead;

        public override long GetTimestamp() => base.GetTimestamp() + (long)(_ahead.TotalSeconds * TimestampFrequency);
    }
}
