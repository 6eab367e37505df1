using Interview.Web.Library.Search;
using Interview.Web.Site.Hosting.Warmup;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Interview.Web.Tests.Site.Startup;

public sealed class WarmupTests
{
    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_warm_up_makes_search_ready_without_storing_or_logging_anything()
    {
        using var log = new KeptLog();
        await using var small = new SmallApp();
        await using var app = small.WithWebHostBuilder(
            host => host.ConfigureLogging(logging => logging.AddProvider(log)));
        var steps = app.Services.GetRequiredService<WarmupSteps>().ListAll(yieldToRequests: () => { });
        await using var connection = new SqliteConnection(small.Connection);
        await connection.OpenAsync(Cancel);

        // SQLite changes this number whenever another connection commits a change.
        await using var version = new SqliteCommand("PRAGMA data_version", connection);
        var before = (await version.ExecuteScalarAsync(Cancel), log.Text);

        await Task.Run(() => steps.ToList().ForEach(step => step()), Cancel);

        Assert.True(app.Services.GetRequiredService<BankSearch>().IsReady);
        Assert.Equal(before, (await version.ExecuteScalarAsync(Cancel), log.Text));
    }

    [Fact]
    public async Task The_warm_up_waits_until_the_last_request_has_ended_even_in_an_error()
    {
        var gate = new WarmupGate(_time);
        var slow = new TaskCompletionSource();
        var request = gate.Track(() => slow.Task);
        await gate.Track(() => Task.CompletedTask);

        var waiting = gate.WaitUntilIdle(Cancel);

        Assert.False(waiting.IsCompleted);
        slow.SetException(new IOException());
        await Assert.ThrowsAsync<IOException>(() => request);
        await waiting;
    }

    [Fact]
    public async Task A_server_that_is_never_idle_still_warms_up()
    {
        var gate = new WarmupGate(_time);
        _ = gate.Track(() => new TaskCompletionSource().Task);
        var waiting = gate.WaitUntilIdle(Cancel);

        _time.Advance(WarmupGate.MaxTotalWait);
        await waiting;

        Assert.True(gate.WaitUntilIdle(Cancel).IsCompletedSuccessfully);
    }
}
