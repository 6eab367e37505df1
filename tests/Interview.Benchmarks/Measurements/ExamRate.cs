using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;
using Interview.Benchmarks.Learners;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures answers per second, from circuit to disk, while learners answer without pausing.</summary>
internal static class ExamRate
{
    private const int Learners = 64;
    private const int Questions = 30;

    /// <summary>The number of exams needed for the JIT to fully optimize the page.</summary>
    private const int WarmUps = 8;

    /// <summary>Two events (answer and advance) per remaining question, with no advance after the last.</summary>
    private const int Turns = (2 * Questions) - Crowd.WarmUpEvents - 1;

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var database = apps.NewDatabase();
        await using var app = await apps.Interview(cancel, database: database);
        await using var saved = new BulkSqlite(database.ConnectionString);
        for (var i = 0; i < WarmUps; i++)
        {
            await Exam(app, saved, cancel);
        }

        yield return await Exam(app, saved, cancel);
    }

    private static async Task<Figure> Exam(AppProcess app, BulkSqlite saved, CancellationToken cancel)
    {
        await using var crowd = new Crowd(app.Address, Walk.Exam);
        await crowd.Grow(Learners, cancel);
        var before = await Count(saved, cancel);
        var watch = Stopwatch.StartNew();
        var events = await crowd.Rush(Turns, cancel);
        var seconds = watch.Elapsed.TotalSeconds;
        var answers = await Count(saved, cancel) - before;
        var (late, worst) = (events.Ms.Quantile(0.99), events.Ms.Quantile(1));
        return new Figure(
            $"durable answers, {Learners} live exams, SQLite",
            $"{answers / seconds:N0} a second; an event p99 {late:0.0} ms, worst {worst:0.0} ms, "
                + $"{events.Errors} errors");
    }

    private static async Task<long> Count(BulkSqlite saved, CancellationToken cancel) =>
        (await saved.Read<long>("SELECT COUNT(*) FROM attempts", cancel)).Single();
}
