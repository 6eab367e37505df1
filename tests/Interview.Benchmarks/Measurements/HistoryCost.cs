using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Learners;
using Interview.Data;
using Interview.Questions;

namespace Interview.Benchmarks.Measurements;

/// <summary>Compares pages for learners with 1,000 and 100,000 answers. Every request follows a new answer.</summary>
/// <remarks>Both groups answer equally often per day. All learners of a group load a page at once.</remarks>
internal static class HistoryCost
{
    private const int GroupSize = 8;
    private const int Rounds = 10;
    private const int WarmupRounds = 4;

    private static readonly string[] Pages =
    [
        "/",
        "/practice",
        "/progress",
        "/guides/replication/quorum",
        "/scenarios/quorum",
    ];

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var templateRate = await MeasureTemplate(apps, cancel);
        await foreach (var figure in Measure(apps, apps.NewDatabase(), templateRate, cancel))
        {
            yield return figure;
        }

        if (Environment.GetEnvironmentVariable(YearOfAnswers.Variable) is not { Length: > 0 } server)
        {
            yield return new Figure("history, PostgreSQL", $"not measured: {YearOfAnswers.Variable} isn't set");
            yield break;
        }

        await foreach (var figure in Measure(apps, new(DatabaseProvider.PostgreSQL, server), templateRate, cancel))
        {
            yield return figure;
        }
    }

    private static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps,
        DatabaseOptions options,
        double templateRate,
        [EnumeratorCancellation] CancellationToken cancel)
    {
        await using var app = await apps.Interview(cancel, database: options);
        await using BulkDatabase database = options.Provider == DatabaseProvider.Sqlite
            ? new BulkSqlite(options.ConnectionString)
            : new BulkPostgreSql(options.ConnectionString);
        var practice = new YearOfPractice(QuestionBank.Load(PublishedApps.Content), DateTimeOffset.UtcNow);
        await practice.AddContents(database, await database.Read<string>("SELECT hash FROM contents", cancel), cancel);
        var few = await CreateGroup(app, database, practice, 1000, cancel);
        var many = await CreateGroup(app, database, practice, 100_000, cancel);
        await database.ChangeRevisions(cancel);
        await database.Analyze(cancel);
        using var client = new HttpClient(new SocketsHttpHandler { UseCookies = false }) { BaseAddress = app.Address };
        await Time(client, "/", few, cancel);
        yield return new Figure(
            $"first page on a node, 100,000 answers, {options.Provider}",
            $"{await Time(client, "/", many, cancel):0} ms");
        await WarmUp(app, few.Values.First(), cancel);
        foreach (var path in Pages)
        {
            var times = new List<(double Few, double Many)>();
            for (var round = 0; round < Rounds; round++)
            {
                await practice.AddAnswer(database, few.Keys.Concat(many.Keys), cancel);
                times.Add((await Time(client, path, few, cancel), await Time(client, path, many, cancel)));
            }

            var fewMs = times.Select(time => time.Few).Quantile(0.5);
            var manyMs = times.Select(time => time.Many).Quantile(0.5);
            var share = 1000 / manyMs / templateRate;
            yield return new Figure(
                $"{path} after an answer, 1,000 and 100,000 answers, {options.Provider}",
                $"{fewMs:0.0} and {manyMs:0.0} ms ({manyMs / fewMs:0.0} times, {share:0.000} of the template)")
            {
                Template = $"{templateRate:N0} a second",
            };
        }
    }

    /// <summary>The runtime optimizes code only under sustained load, which the template also gets.</summary>
    private static async Task WarmUp(AppProcess app, string cookie, CancellationToken cancel)
    {
        for (var round = 0; round < WarmupRounds; round++)
        {
            foreach (var path in Pages)
            {
                await PageRate.Load.Measure(new Uri(app.Address, path), cookie, core: null, cancel);
            }
        }
    }

    private static async Task<double> MeasureTemplate(PublishedApps apps, CancellationToken cancel)
    {
        await using var template = await apps.Template(cancel);
        var rate = 0.0;
        for (var round = 0; round < WarmupRounds * Pages.Length; round++)
        {
            rate = Math.Max(rate, (await PageRate.Load.Measure(template.Address, null, null, cancel)).PerSecond);
        }

        return rate;
    }

    /// <summary>Creates learners with a plan and a history. Returns their cookies by ID.</summary>
    private static async Task<Dictionary<Guid, string>> CreateGroup(
        AppProcess app, BulkDatabase database, YearOfPractice practice, int answers, CancellationToken cancel)
    {
        var group = new Dictionary<Guid, string>();
        for (var seed = 0; seed < GroupSize; seed++)
        {
            var cookie = await YearOfAnswers.StartPlan(app, cancel);
            var newest = await database.Read<Guid>("SELECT id FROM users ORDER BY created_at DESC LIMIT 1", cancel);
            await practice.Add(database, newest.Single(), seed, cancel, answers / YearOfPractice.AnswersPerDay);
            await practice.AddSavedItems(database, newest.Single(), cancel);
            group.Add(newest.Single(), cookie);
        }

        return group;
    }

    /// <summary>Loads a page for each learner at once. Returns the milliseconds per page.</summary>
    private static async Task<double> Time(
        HttpClient client, string path, Dictionary<Guid, string> group, CancellationToken cancel)
    {
        var start = Stopwatch.GetTimestamp();
        await Task.WhenAll(group.Values.Select(async cookie =>
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { "Cookie", cookie } } };
            using var response = await client.SendAsync(request, cancel);
            response.EnsureSuccessStatusCode();
        }));
        return Stopwatch.GetElapsedTime(start).TotalMilliseconds / group.Count;
    }
}
