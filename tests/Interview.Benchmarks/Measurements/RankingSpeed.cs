using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;
using Interview.Benchmarks.Learners;
using Interview.Questions;

namespace Interview.Benchmarks.Measurements;

/// <summary>Compares a page of the ranking and of the results API for 1,000 and 10,000 candidates.</summary>
internal static class RankingSpeed
{
    private const int PlayedCandidates = 50;
    private const int Warmups = 5;
    private const int Rounds = 7;

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var bank = QuestionBank.Load(PublishedApps.Content);
        var small = await MeasurePages(apps, bank, 1000, cancel);
        var large = await MeasurePages(apps, bank, 10_000, cancel);
        foreach (var ((name, smallMs), (_, largeMs)) in small.Zip(large))
        {
            yield return new Figure(
                $"{name}, with 1,000 and 10,000 candidates",
                $"p50 {smallMs:0} and {largeMs:0} ms, {largeMs / smallMs:0.0} times",
                Goal.AtMost(largeMs / smallMs, 1.5, "times"));
        }
    }

    private static async Task<List<(string Name, double MedianMs)>> MeasurePages(
        PublishedApps apps, QuestionBank bank, int candidates, CancellationToken cancel)
    {
        var database = apps.NewDatabase();
        await using var services = await AppServices.Create(database, bank, cancel);
        var round = new HiringRound(services, cancel);
        var ranking = await round.Play(bank, PlayedCandidates);
        await CandidateCopier.Copy(database.ConnectionString, PlayedCandidates, candidates, cancel);
        await using var app = await apps.Interview(cancel, database: database);
        using var owner = new Visitor(app.Address);
        await owner.Submit(
            await owner.Load("/account/sign-in", cancel),
            "/account/sign-in",
            new() { ["_handler"] = "sign-in", ["email"] = HiringTeam.Owner, ["password"] = HiringTeam.Password },
            cancel);
        using var api = new HttpClient { BaseAddress = app.Address };
        api.DefaultRequestHeaders.Authorization = new("Bearer", await round.CreateApiKey());
        return
        [
            ("a page of the ranking", await Time(LoadRanking)),
            ("a page of the results API", await Time(LoadResults)),
            ("the ranking after one more result", await Time(LoadRanking, AddCandidate)),
            ("the results API after one more result", await Time(LoadResults, AddCandidate)),
        ];

        Task LoadResults() => api.GetStringAsync(new Uri(round.ResultsUrl, UriKind.Relative), cancel);

        async Task LoadRanking()
        {
            var page = await owner.Client.GetStringAsync(new Uri(ranking, UriKind.Relative), cancel);
            if (!page.Contains(FormattableString.Invariant($"{candidates:N0} finished"), StringComparison.Ordinal))
            {
                throw new NotMeasuredException("The page isn't the ranking of all candidates.");
            }
        }

        Task AddCandidate()
        {
            candidates++;
            return round.AddCandidates(1);
        }
    }

    private static async Task<double> Time(Func<Task> load, Func<Task>? prepare = null)
    {
        var times = new List<double>();
        for (var round = 0; round < Warmups + Rounds; round++)
        {
            await (prepare?.Invoke() ?? Task.CompletedTask);
            var start = Stopwatch.GetTimestamp();
            await load();
            times.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
        }

        return times.Skip(Warmups).Quantile(0.5);
    }
}
