using System.Diagnostics;
using System.Globalization;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;
using Interview.Benchmarks.Learners;
using Interview.Data;
using Interview.Questions;

namespace Interview.Benchmarks.Measurements;

/// <summary>Today, progress, and practice after a year of practice every day: ten million answers in all.</summary>
/// <remarks>
/// SQLite always; PostgreSQL where the variable <c>BENCHMARK_POSTGRESQL</c> names an empty database. It takes some
/// minutes and 10 GB for each.
/// </remarks>
internal static class YearOfAnswers
{
    private const int Learners = 1000;
    private const int Readers = 40;
    private const int Rounds = 5;
    public const string Variable = "BENCHMARK_POSTGRESQL";

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var sqlite = apps.NewDatabase();
        await foreach (var figure in Measure(apps, sqlite, new BulkSqlite(sqlite.ConnectionString), cancel))
        {
            yield return figure;
        }

        if (Environment.GetEnvironmentVariable(Variable) is not { Length: > 0 } server)
        {
            throw new NotMeasuredException($"PostgreSQL: set {Variable} to the connection of an empty database.");
        }

        var postgreSql = new DatabaseOptions(DatabaseProvider.PostgreSQL, server);
        await foreach (var figure in Measure(apps, postgreSql, new BulkPostgreSql(server), cancel))
        {
            yield return figure;
        }
    }

    /// <summary>Creates a learner whose interview is in 30 days, and returns their cookies.</summary>
    public static async Task<string> StartPlan(AppProcess app, CancellationToken cancel)
    {
        using var visitor = new Visitor(app.Address);
        await StartPlan(visitor, cancel);
        return visitor.CookieHeader;
    }

    public static async Task StartPlan(Visitor visitor, CancellationToken cancel)
    {
        var date = DateTime.UtcNow.AddDays(30).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        var form = await visitor.Load("/plans/interview", cancel);
        await visitor.Submit(form, "/plans/interview", new() { ["_handler"] = "plan", ["date"] = date }, cancel);
    }

    /// <summary>Today's list of learners with a year of answers each, whose interview is in 30 days.</summary>
    public static async IAsyncEnumerable<Figure> MeasureToday(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var sqlite = apps.NewDatabase();
        var cookies = await Fill(apps, sqlite, new BulkSqlite(sqlite.ConnectionString), Readers, cancel);
        await using var app = await apps.Interview(cancel, database: sqlite);
        yield return Of(
            $"today's list, {YearOfPractice.AnswersPerLearner:N0} answers", await Times(app, "/", cookies, cancel));
    }

    private static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps,
        DatabaseOptions options,
        BulkDatabase database,
        [EnumeratorCancellation] CancellationToken cancel)
    {
        var cookies = await Fill(apps, options, database, Learners, cancel);
        await using var app = await apps.Interview(cancel, database: options);
        foreach (var page in new[] { "/progress", "/practice" })
        {
            yield return Of(
                $"{page}, {YearOfPractice.AnswersPerLearner * Learners / 1e6:0.0} million answers, {options.Provider}",
                await Times(app, page, cookies, cancel));
        }
    }

    public static Figure Of(string name, List<double> times) => new(
        name,
        $"median {times.Quantile(0.5):0} ms, p95 {times.Quantile(0.95):0} ms");

    /// <summary>Populates a database and returns the cookies of some of its learners.</summary>
    public static async Task<string[]> Fill(
        PublishedApps apps, DatabaseOptions options, BulkDatabase database, int learners, CancellationToken cancel)
    {
        var cookies = new string[Math.Min(Readers, learners)];
        await using (var app = await apps.Interview(cancel, database: options))
        {
            for (var reader = 0; reader < cookies.Length; reader++)
            {
                cookies[reader] = await StartPlan(app, cancel);
            }
        }

        await using (database)
        {
            var year = new YearOfPractice(QuestionBank.Load(PublishedApps.Content), DateTimeOffset.UtcNow);
            var readers = await database.Read<Guid>("SELECT id FROM users", cancel);
            await year.AddContents(database, await database.Read<string>("SELECT hash FROM contents", cancel), cancel);
            var others = await year.AddLearners(database, learners - cookies.Length, cancel);
            foreach (var (seed, learner) in readers.Concat(others).Order().Index())
            {
                await year.Add(database, learner, seed, cancel);
                await year.AddSavedItems(database, learner, cancel);
            }

            await database.Analyze(cancel);
        }

        return cookies;
    }

    /// <summary>Returns each page load's time in milliseconds. The first half of the rounds is a warm-up.</summary>
    private static async Task<List<double>> Times(
        AppProcess app, string page, string[] cookies, CancellationToken cancel)
    {
        var times = new List<double>();
        foreach (var cookie in Enumerable.Repeat(cookies, 2 * Rounds).SelectMany(round => round))
        {
            times.Add(await Time(app.Address, page, cookie, cancel));
        }

        return times[(times.Count / 2)..];
    }

    private static async Task<double> Time(Uri site, string page, string cookie, CancellationToken cancel)
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseCookies = false }) { BaseAddress = site };
        client.DefaultRequestHeaders.Add("Cookie", cookie);
        var watch = Stopwatch.GetTimestamp();
        await client.GetStringAsync(new Uri(page, UriKind.Relative), cancel);
        return Stopwatch.GetElapsedTime(watch).TotalMilliseconds;
    }
}
