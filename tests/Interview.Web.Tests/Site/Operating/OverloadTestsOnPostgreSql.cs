using System.Net;
using Interview.Data.Tests.Databases;
using Interview.Web.Tests.Hosting;
using Npgsql;

namespace Interview.Web.Tests.Site.Operating;

public sealed class OverloadTestsOnPostgreSql(OwnServer server)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_full_pool_is_reported_as_overload()
    {
        var connectionString = $"{await server.CreateDatabase()};Maximum Pool Size=2;Timeout=3";
        await using var app = new OperatedApp();
        app.Settings["Database:Provider"] = "PostgreSQL";
        app.Settings["ConnectionStrings:Interview"] = connectionString;
        var browser = await app.SignUp();

        // The same connection string shares the app's pool.
        await using var first = new NpgsqlConnection(connectionString);
        await using var second = new NpgsqlConnection(connectionString);
        await first.OpenAsync(Cancel);
        await using var confirm = new NpgsqlCommand("UPDATE accounts SET email_confirmed = true", first);
        await confirm.ExecuteNonQueryAsync(Cancel);
        await app.RefreshMonitor();
        await second.OpenAsync(Cancel);

        var during = await Task.WhenAll(
            browser.Page("/progress", HttpStatusCode.ServiceUnavailable), browser.Page("/operating"));
        await first.CloseAsync();
        await second.CloseAsync();
        var after = (await browser.Page("/operating")).QuerySelector(".troubles")!;

        Assert.Equal("The server is busy", during[0].QuerySelector("h1")!.TextContent);
        Assert.NotNull(during[0].QuerySelector("reload-when-ready"));
        Assert.Equal("The site is overloaded", during[1].QuerySelector(".troubles strong")!.TextContent);
        Assert.Contains("while the site was overloaded", after.TextContent, StringComparison.Ordinal);
        Assert.DoesNotContain("down", after.TextContent, StringComparison.Ordinal);
        Assert.NotNull(after.QuerySelector("a[href$='#doc-the-site-is-overloaded']"));
    }
}
