using Interview.Data;
using Interview.Data.Partners;
using Interview.Data.Tests.Databases;
using Interview.EndToEnd.Tests.App;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>The app with something to show on every page.</summary>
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

    /// <summary>Where the app keeps its data.</summary>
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

/// <summary>The same on PostgreSQL, which answers later than SQLite.</summary>
public sealed class FilledPostgreSqlApp(OwnServer server) : FilledApp
{
    /// <summary>How to reach the database; empty before the start.</summary>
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
