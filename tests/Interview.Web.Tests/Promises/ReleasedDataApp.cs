using Interview.Architecture.Tests;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Hosting;

namespace Interview.Web.Tests.Promises;

/// <summary>The app with a copy of the latest release's database, which has rows in every table.</summary>
public sealed class ReleasedDataApp : App
{
    public ReleasedDataApp()
    {
        var latest = Repository.Files("tests/Interview.Data.Tests/Formats", "*.sqlite").Last();
        File.Copy(latest, new SqliteConnectionStringBuilder(Connection).DataSource, overwrite: true);
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);

        // Background work would send the database's pending webhooks and emails, and delete its expired rows.
        builder.ConfigureTestServices(services =>
        {
            foreach (var service in services.Where(service => service.ServiceType == typeof(IHostedService)).ToArray())
            {
                var type = service.ImplementationType ?? service.ImplementationFactory!.Method.ReturnType;
                if (type.IsSubclassOf(typeof(BackgroundService)))
                {
                    services.Remove(service);
                }
            }
        });
    }
}
