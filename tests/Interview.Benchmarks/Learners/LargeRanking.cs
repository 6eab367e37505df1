using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Benchmarks.Learners;

/// <summary>A running app with one test that many candidates have finished, and the clients that read it.</summary>
internal sealed class LargeRanking(
    ServiceProvider services,
    HiringRound round,
    Func<Task<AppProcess>> startApp,
    int candidates,
    CancellationToken cancel) : IAsyncDisposable
{
    private const int PlayedCandidates = 50;

    private AppProcess? _app;
    private Visitor _owner = null!;
    private HttpClient _api = null!;
    private int _finished = candidates;

    /// <summary>The round in this process, which shares the app's database.</summary>
    public HiringRound Round => round;

    public Visitor Owner => _owner;

    public TimeSpan ProcessorTime => _app!.ProcessorTime;

    /// <summary>Fills the database. <see cref="Restart"/> starts the app.</summary>
    /// <param name="heapBytes">The limit of the app's managed heap, or null for none.</param>
    public static async Task<LargeRanking> Create(
        PublishedApps apps,
        QuestionBank bank,
        int candidates,
        CancellationToken cancel,
        int questions = HiringRound.DefaultQuestions,
        long? heapBytes = null)
    {
        var database = apps.NewDatabase();
        var services = await AppServices.Create(database, bank, cancel);
        var round = new HiringRound(services, cancel, questions);
        await round.Play(bank, PlayedCandidates);
        await CandidateCopier.Copy(database.ConnectionString, PlayedCandidates, candidates, cancel);
        return new LargeRanking(services, round, StartApp, candidates, cancel);

        Task<AppProcess> StartApp() => apps.Interview(cancel, database: database, heapBytes: heapBytes);
    }

    /// <summary>Starts the app with empty caches, and signs in.</summary>
    public async Task Restart()
    {
        await Stop();
        _app = await startApp();
        _owner = new Visitor(_app.Address);

        // On a busy machine, a first page can take longer than the default timeout.
        _owner.Client.Timeout = Timeout.InfiniteTimeSpan;
        _api = new HttpClient { BaseAddress = _app.Address };
        await _owner.Submit(
            await _owner.Load("/account/sign-in", cancel),
            "/account/sign-in",
            new() { ["_handler"] = "sign-in", ["email"] = HiringTeam.Owner, ["password"] = HiringTeam.Password },
            cancel);
        _api.DefaultRequestHeaders.Authorization = new("Bearer", await round.CreateApiKey());
    }

    public Task LoadResults() => _api.GetStringAsync(new Uri(round.ResultsUrl, UriKind.Relative), cancel);

    public Task LoadRanking() => LoadPage(round.RankingUrl, FormattableString.Invariant($"{_finished:N0} finished"));

    public Task LoadCandidates() => LoadPage(round.CandidatesUrl, "Candidate ");

    /// <summary>Adds a graded result from this process, as another node would.</summary>
    public Task AddResult()
    {
        _finished++;
        return round.AddCandidates(1);
    }

    public async ValueTask DisposeAsync()
    {
        await Stop();
        await services.DisposeAsync();
    }

    public async Task Stop()
    {
        if (_app is not null)
        {
            _api.Dispose();
            _owner.Dispose();
            await _app.DisposeAsync();
            _app = null;
        }
    }

    private async Task LoadPage(string url, string expected)
    {
        var page = await _owner.Client.GetStringAsync(new Uri(url, UriKind.Relative), cancel);
        if (!page.Contains(expected, StringComparison.Ordinal))
        {
            throw new NotMeasuredException($"The page {url} doesn't say '{expected}'.");
        }
    }
}
