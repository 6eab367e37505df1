using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Web.Library.Search;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http.Features;

namespace Interview.Web.Site.Hosting.Warmup;

/// <summary>
/// In a cluster, a node listens only after warming up. Until then, connections are refused, so every proxy tries
/// another node, even for a form post, which it wouldn't retry after a 503.
/// </summary>
internal sealed class PrewarmedServer(IServer server, IServiceProvider services) : IServer
{
    /// <inheritdoc/>
    public IFeatureCollection Features => server.Features;

    /// <summary>Wraps the registered server.</summary>
    public static void Decorate(IServiceCollection services)
    {
        var inner = services.Last(service => service.ServiceType == typeof(IServer)).ImplementationType!;
        services.AddSingleton<IServer>(provider =>
            new PrewarmedServer((IServer)ActivatorUtilities.CreateInstance(provider, inner), provider));
    }

    /// <inheritdoc/>
    public async Task StartAsync<TContext>(IHttpApplication<TContext> application, CancellationToken cancellationToken)
        where TContext : notnull
    {
        var indexTask = Task.Run(() => services.GetRequiredService<BankSearch>().Build(), cancellationToken);
        var bank = services.GetRequiredService<QuestionBank>();
        string[] pages =
        [
            "/", "/practice", "/questions", "/guides", "/account/sign-in",
            .. bank.Questions.Take(1).Select(question => $"/questions/{question.Id}"),
            .. bank.Guides.Take(1).Select(guide => $"/guides/{guide.Topic}"),
        ];
        foreach (var page in pages)
        {
            await services.GetRequiredService<WarmupClient>().GetAsLearner(page);
        }

        // Query a nonexistent learner, to compile the queries that the first requests need.
        await services.GetRequiredService<QuizSessions>().Find(Guid.Empty, Guid.Empty, cancellationToken);
        await indexTask;
        await server.StartAsync(application, cancellationToken);
    }

    /// <inheritdoc/>
    public Task StopAsync(CancellationToken cancellationToken) => server.StopAsync(cancellationToken);

    /// <inheritdoc/>
    public void Dispose() => server.Dispose();
}
