using System.Diagnostics;
using System.Net;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;

namespace Interview.Benchmarks.Measurements;

/// <summary>How long small, uncached jobs take while two visitors run heavy ones without a pause.</summary>
internal static class SchedulerLoad
{
    private const string CodePage = "/try/code";
    private const string SmallProgram = "def check():\n    assert 1 + 1 == 2";

    /// <summary>Uses up the judge's whole budget.</summary>
    private const string HeavyProgram = """
        import threading

        def check():
            count = [0]
            def work():
                for _ in range(10):
                    count[0] += 1
            threads = [threading.Thread(target=work) for _ in range(6)]
            for thread in threads:
                thread.start()
            for thread in threads:
                thread.join()
            assert count[0] <= 60
        """;

    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        await using var app = await apps.Interview(cancel);
        using var visitor = new Visitor(app.Address);
        var form = await visitor.Load(CodePage, cancel);
        var rate = 1000;
        (string Name, Func<Task> Send)[] jobs =
        [
            ("a small verdict", () => Judge(visitor, form, SmallProgram, cancel)),
            ("a slider", () => visitor.Load($"/scenarios/stampede/frames?with=rate%3D{++rate}", cancel)),
        ];
        foreach (var (name, send) in jobs)
        {
            await Sample(send, cancel); // warms up
            var idle = await Sample(send, cancel);
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            var heavy = Task.WhenAll(SendHeavy(app.Address, 2, stop.Token), SendHeavy(app.Address, 3, stop.Token));
            var busy = await Sample(send, cancel);
            await stop.CancelAsync();
            await heavy;

            // The mean, because a median would hide one request that waited for seconds.
            yield return new Figure(
                $"{name} while two visitors run the heaviest code",
                $"mean {busy.Average():N1} ms, slowest {busy.Max():N0} ms; idle {idle.Average():N1} ms");
        }
    }

    private static async Task<List<double>> Sample(Func<Task> send, CancellationToken cancel)
    {
        var times = new List<double>();
        var watch = Stopwatch.StartNew();
        while (watch.Elapsed < Duration)
        {
            await Task.Delay(Pause, cancel);
            var start = watch.Elapsed;
            await send();
            times.Add((watch.Elapsed - start).TotalMilliseconds);
        }

        return times;
    }

    private static async Task SendHeavy(Uri site, byte host, CancellationToken stop)
    {
        using var visitor = new Visitor(site, new IPAddress([127, 0, 0, host]));
        var form = await visitor.Load(CodePage, stop);
        try
        {
            while (!stop.IsCancellationRequested)
            {
                await Judge(visitor, form, HeavyProgram, stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The measurement is over.
        }
    }

    private static async Task Judge(Visitor visitor, LivePage form, string program, CancellationToken cancel)
    {
        var unique = $"{program}\n# {Guid.NewGuid()}";
        var page = await visitor.Submit(form, CodePage, new() { ["_handler"] = "judge", ["code"] = unique }, cancel);
        if (!page.Html.Contains("data-state=\"verdict\"", StringComparison.Ordinal))
        {
            throw new NotMeasuredException($"{CodePage} gave no verdict.");
        }
    }
}
