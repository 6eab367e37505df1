using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;
using Interview.Benchmarks.Features;

namespace Interview.Benchmarks.Measurements;

/// <summary>
/// The first page, search, and mock interview of a process, and its idle memory. Only the first start creates the
/// database.
/// </summary>
internal static class StartTime
{
    private const int Starts = 5;
    private const int IdleSeconds = 30;

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var database = apps.NewDatabase();
        var floor = await Median(() => apps.Template(cancel));
        var own = await Median(() => apps.Interview(cancel, database: database));
        yield return new Figure(
            "start to first page", $"{own:0} ms, {own / floor:0.0} times")
        {
            Template = $"{floor:0} ms",
        };

        await using var app = await apps.Interview(cancel, database: database);
        using var visitor = new Visitor(app.Address);
        var ready = app.StartTime.TotalMilliseconds + await Time(() => WaitUntilReady(visitor, cancel));
        yield return new Figure("start until search is ready", $"{ready:0} ms");

        await Task.Delay(TimeSpan.FromSeconds(IdleSeconds), cancel);
        var megabytes = app.ResidentBytes / 1e6;
        yield return new Figure(
            $"memory after {IdleSeconds} idle seconds", $"{megabytes:0} MB");

        var search = await Time(() => visitor.Load("/search?q=fencing+token", cancel));
        yield return new Figure("first search", $"{search:0} ms");

        var mock = await Time(() => StartMock(visitor, cancel));
        yield return new Figure("first mock: open it, start it, and ask a question", $"{mock:0} ms");
    }

    private static async Task WaitUntilReady(Visitor visitor, CancellationToken cancel)
    {
        while (true)
        {
            using var health = await visitor.Client.GetAsync(new Uri("/healthz/ready", UriKind.Relative), cancel);
            if (health.IsSuccessStatusCode)
            {
                return;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(50), cancel);
        }
    }

    private static async Task StartMock(Visitor visitor, CancellationToken cancel)
    {
        var page = await visitor.Load("/mock/rate-limiter", cancel);
        var room = await visitor.SubmitForm(page, "mock-setup", [], cancel);
        await visitor.SubmitForm(room, "\"step\"", [("text", "How many users?")], cancel);
    }

    private static async Task<double> Time(Func<Task> action)
    {
        var watch = Stopwatch.StartNew();
        await action();
        return watch.Elapsed.TotalMilliseconds;
    }

    private static async Task<double> Median(Func<Task<AppProcess>> start)
    {
        var times = new List<double>();
        for (var i = 0; i < Starts; i++)
        {
            await using var app = await start();
            times.Add(app.StartTime.TotalMilliseconds);
        }

        return times.Quantile(0.5);
    }
}
