using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Benchmarks.Learners;

/// <summary>A running app with one test that many candidates have finished, and the clients that read it.</summary>
internal sealed class LargeRanking(
    ServiceProvider services, HiringRound round, AppProcess app, int candidates, CancellationToken cancel)
    : IAsyncDisposable
{
    private const int PlayedCandidates = 50;

    private readonly Visitor _owner = new(app.Address);
    private readonly HttpClient _api = new() { BaseAddress = app.Address };
    private int _finished = candidates;

    public static async Task<LargeRanking> Start(
        PublishedApps apps, QuestionBank bank, int candidates, CancellationToken cancel)
    {
        var database = apps.NewDatabase();
        var services = await AppServices.Create(database, bank, cancel);
        var round = new HiringRound(services, cancel);
        await round.Play(bank, PlayedCandidates);
        await CandidateCopier.Copy(database.ConnectionString, PlayedCandidates, candidates, cancel);
        return new LargeRanking(services, round, await apps.Interview(cancel, database: database), candidates, cancel);
    }

    public async Task SignIn()
    {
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
        _api.Dispose();
        _owner.Dispose();
        await app.DisposeAsync();
        await services.DisposeAsync();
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
