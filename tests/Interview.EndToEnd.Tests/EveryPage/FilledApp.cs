using Interview.Data;
using Interview.Data.Partners;
using Interview.Data.Tests.Databases;
using Interview.EndToEnd.Tests.App;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>The app, seeded with data for every page.</summary>
public class FilledApp : AppProcess
{
    private ServiceProvider? _services;

    internal Tour Tour { get; private set; } = null!;

    /// <inheritdoc/>
    protected override IEnumerable<string> Settings =>
    [
        "--Site:Operators", Tour.EmailOf(Tour.Owner), "--Site:Curators", Tour.EmailOf(Tour.Owner),
        "--Site:Partners", nameof(PartnerScope.Everyone),
    ];

    protected virtual DatabaseOptions Options => new(DatabaseProvider.Sqlite, $"Data Source={Database.File}");

    /// <inheritdoc/>
    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _services = new ServiceCollection()
            .AddLogging()
            .AddSingleton(TimeProvider.System)
            .AddSingleton(Repository.Bank)
            .AddSingleton(new PartnerOptions(PartnerScope.Everyone))
            .AddInterviewData(Options)
            .BuildServiceProvider();
        Tour = await Tour.Prepare(_services);
    }

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        if (_services is not null)
        {
            await _services.DisposeAsync();
        }

        await base.DisposeAsync();
        GC.SuppressFinalize(this);
    }
}

/// <summary>The seeded app on PostgreSQL, which has higher latency than SQLite.</summary>
public sealed class FilledPostgreSqlApp(OwnServer server) : FilledApp
{
    /// <summary>The connection string, or empty before startup.</summary>
    public string Connection { get; private set; } = "";

    /// <inheritdoc/>
    protected override IEnumerable<string> Settings =>
        [.. base.Settings, "--Database:Provider", "PostgreSQL", "--ConnectionStrings:Interview", Connection];

    /// <inheritdoc/>
    protected override DatabaseOptions Options => new(DatabaseProvider.PostgreSQL, Connection);

    /// <inheritdoc/>
    public override async ValueTask InitializeAsync()
    {
        Connection = await server.CreateDatabase();
        await base.InitializeAsync();
    }
}
