using System.Diagnostics;
using System.Net;
using Interview.Data.Outages;
using Interview.Data.Tests.Databases;
using Interview.Data.Visitors;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Site.Operating;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Interview.Web.Tests.Site;

/// <summary>The app reaches a primary and its streaming standby through one address.</summary>
public sealed class FailoverTestsOnPostgreSql : IAsyncLifetime
{
    private const int PoolSize = 4;

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(2);

    private readonly OwnServer _primary = new();
    private readonly OwnServer _standby = new();
    private readonly TcpForwarder _address = new();
    private readonly OperatedApp _app = new();
    private HttpClient _learner = null!;
    private string _earlierQuiz = "";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private DatabaseStatus Status => _app.Services.GetRequiredService<DatabaseStatus>();

    public async ValueTask InitializeAsync()
    {
        _app.Settings["Database:Provider"] = "PostgreSQL";
        _app.Settings["ConnectionStrings:Interview"] =
            $"{await _primary.CreateDatabase()};Port={_address.Port};Maximum Pool Size={PoolSize}";
        _address.TargetPort = _primary.Port;
        _learner = _app.CreateClient();
        _earlierQuiz = await _learner.StartQuiz();
        await _standby.StartAsStandbyOf(_primary);
    }

    public async ValueTask DisposeAsync()
    {
        _address.Dispose();
        await _standby.DisposeAsync();
        await _primary.DisposeAsync();
        await _app.DisposeAsync();
    }

    [Fact]
    public async Task The_site_recovers_after_its_address_led_to_the_demoted_primary()
    {
        await _primary.Crash();
        await WaitUntil(() => Status.IsDown);
        await _standby.Promote();
        await _primary.ResumeAsStandby();
        await WaitUntil(() => Status.Failure?.Contains("read-only", StringComparison.Ordinal) != false);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await StartQuiz());
        Assert.True(Status.IsDown);

        _address.TargetPort = _standby.Port;

        await AssertRecovers();
    }

    [Fact]
    public async Task The_site_recovers_while_every_pooled_connection_waits_for_a_silent_primary()
    {
        await _standby.Promote();
        _address.SilentPort = _primary.Port;
        var visitors = _app.Services.GetRequiredService<VisitorAccounts>();
        var stuck = Task.WhenAll(Enumerable.Range(0, PoolSize).Select(_ => visitors.Exists(Guid.Empty, Cancel)));
        await WaitUntil(() => Status.IsDown);

        _address.TargetPort = _standby.Port;

        await AssertRecovers();
        Assert.False(stuck.IsCompleted);
    }

    [Fact]
    public async Task Connections_to_a_standby_are_dropped_even_if_the_heartbeat_reaches_the_primary()
    {
        _address.TargetPort = _standby.Port;
        var settings = new NpgsqlConnectionStringBuilder(_app.Settings["ConnectionStrings:Interview"]);
        await using var pooled = new NpgsqlConnection(settings.ConnectionString);
        NpgsqlConnection.ClearPool(pooled);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await StartQuiz());

        _address.TargetPort = _primary.Port;

        // Background work may have opened another connection to the standby, and a heartbeat may have reached it.
        await StartQuiz();
        await WaitUntil(() => !Status.IsDown);
        Assert.Equal(HttpStatusCode.Redirect, await StartQuiz());
    }

    private static async Task WaitUntil(Func<bool> condition)
    {
        var watch = Stopwatch.StartNew();
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (!condition())
        {
            Assert.True(watch.Elapsed < WaitTimeout, "The condition was never met.");
            await poll.WaitForNextTickAsync(Cancel);
        }
    }

    private bool IsListeningToStandby()
    {
        using var connection = new NpgsqlConnection(_standby.Connection("postgres"));
        connection.Open();
        using var listeners = new NpgsqlCommand("SELECT 1 FROM pg_stat_activity WHERE query ^@ 'LISTEN'", connection);
        return listeners.ExecuteScalar() is not null;
    }

    private async Task AssertRecovers()
    {
        var watch = Stopwatch.StartNew();
        await WaitUntil(() => !Status.IsDown && IsListeningToStandby());
        var starts = await Task.WhenAll(Enumerable.Range(0, PoolSize).Select(_ => StartQuiz()));
        TestContext.Current.TestOutputHelper?.WriteLine($"Recovered in {watch.Elapsed}.");

        Assert.All(starts, status => Assert.Equal(HttpStatusCode.Redirect, status));
        await _learner.Page("/healthz");
        await _learner.Page(_earlierQuiz);
    }

    private async Task<HttpStatusCode> StartQuiz()
    {
        using var response = await _app.CreateClient()
            .Submit("/quiz/distributed-systems-30", "form.ways", ("mode", "practice"));
        return response.StatusCode;
    }
}
