using System.Data.Common;
using System.Net;
using Interview.Web.Site.Operating;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Site.Operating;

public sealed class FullDiskLogTests
{
    private const string Error = "database or disk is full";

    [Fact]
    public async Task A_full_disk_is_logged_once_for_each_outage_and_every_failed_request_is_counted()
    {
        await using var app = new FullDiskApp();

        await FailRequests(app, count: 6, TimeSpan.FromMinutes(5));
        Assert.Equal(1, app.Log.Text.AsSpan().Count(Error));

        app.Clock.Offset += TimeSpan.FromHours(1);
        await FailRequests(app, count: 2, TimeSpan.FromSeconds(3));
        Assert.Equal(2, app.Log.Text.AsSpan().Count(Error));
        Assert.Equal(8, app.Services.GetRequiredService<RecentErrors>().CountSinceStart()[RecentErrors.FullDisk]);
    }

    private static async Task FailRequests(FullDiskApp app, int count, TimeSpan interval)
    {
        var browser = app.CreateClient();
        app.Disk.IsFull = true;
        for (var request = 0; request < count; request++)
        {
            using var response = await browser.Submit("/quiz/distributed-systems-30", "form.ways", ("mode", "exam"));
            Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
            app.Clock.Offset += interval;
        }

        app.Disk.IsFull = false;
    }

    private sealed class FullDiskApp : OperatedApp
    {
        public KeptLog Log { get; } = new();

        public Disk Disk { get; } = new();

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.ConfigureLogging(logging => logging.AddProvider(Log));
            builder.ConfigureTestServices(services => services.AddSingleton<IInterceptor>(Disk));
        }
    }

    /// <summary>Fails the writer's inserts as SQLite does on a full disk.</summary>
    private sealed class Disk : DbCommandInterceptor
    {
        public bool IsFull { get; set; }

        public override DbCommand CommandInitialized(CommandEndEventData eventData, DbCommand result)
        {
            if (IsFull && result.CommandText.Contains("INSERT", StringComparison.Ordinal))
            {
                throw new SqliteException(Error, errorCode: 13);
            }

            return result;
        }
    }
}
