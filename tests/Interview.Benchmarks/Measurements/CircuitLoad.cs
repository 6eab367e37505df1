using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures memory per circuit, and event latency with many open circuits.</summary>
internal static class CircuitLoad
{
    private const int Some = 500;
    private const int Length = 30;
    private const int MinTurns = 4;

    /// <summary>
    /// The seconds between a user's events. A question takes about five events, and reading it takes longer.
    /// </summary>
    private const int Pause = 10;

    /// <summary>The number of warm-up circuits, so that shared memory isn't attributed to the rest.</summary>
    private const int First = 50;

    private static readonly int[] Crowds = [5000, 10_000];

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var (floorKilobytes, floor) = await MeasureTemplate(apps, Some, cancel);
        await using var app = await apps.Interview(cancel);
        await using (var crowd = new Crowd(app.Address, Walk.Quiz))
        {
            var kilobytes = await Fill(crowd, app, Some, cancel);
            yield return Memory($"memory of each of the first {Some} circuits, quiz", kilobytes, floorKilobytes);
            yield return Events($"{Some} quizzes, new server", 1, await Burden.Measure(app, crowd, 1, cancel), floor);
        }

        yield return await WholeQuiz.Measure("a whole quiz, the first 100", app, cancel);
        yield return await WholeQuiz.Measure("a whole quiz, warm server", app, cancel);

        await using var next = new Crowd(app.Address, Walk.Quiz);
        await next.Grow(Some, cancel);
        yield return Events($"{Some} quizzes, warm server", 1, await Burden.Measure(app, next, 1, cancel), floor);
    }

    /// <summary>Runs the measurement at a single server's target capacity.</summary>
    public static async IAsyncEnumerable<Figure> MeasureCrowd(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var floors = await MeasureLoads(await apps.Template(cancel), Walk.Counter, cancel);
        var burdens = await MeasureLoads(await apps.Interview(cancel), Walk.Quiz, cancel);
        foreach (var (count, burden, floor) in Crowds.Zip(burdens, floors))
        {
            yield return Events($"{count:N0} quizzes", Pause, burden, floor);
            yield return new Figure("memory of the server meanwhile", $"{burden.ServerMegabytes:N0} MB")
            {
                Template = $"{floor.ServerMegabytes:N0} MB",
            };
        }

        // Unlike the first few hundred circuits, these include no compiled code and no shared caches.
        var added = Crowds[1] - Crowds[0];
        var kilobytes = (burdens[1].CollectedBytes - burdens[0].CollectedBytes) / 1e3 / added;
        var floorKilobytes = (floors[1].CollectedBytes - floors[0].CollectedBytes) / 1e3 / added;
        yield return Memory($"memory of each of the last {added:N0} circuits, quiz", kilobytes, floorKilobytes);
    }

    /// <summary>Measures the load at each crowd size, and then stops the server.</summary>
    private static async Task<List<Burden>> MeasureLoads(AppProcess server, Walk walk, CancellationToken cancel)
    {
        await using var app = server;
        await using var crowd = new Crowd(app.Address, walk);
        var burdens = new List<Burden>();
        foreach (var (before, count) in Crowds.Prepend(0).Zip(Crowds))
        {
            await crowd.Grow(count - before, cancel);
            var burden = await Burden.Measure(app, crowd, Pause, cancel);
            burdens.Add(burden with { CollectedBytes = await app.MeasureMemoryAfterCollection(cancel) });
        }

        return burdens;
    }

    private static async Task<(double Kilobytes, Burden Burden)> MeasureTemplate(
        PublishedApps apps, int count, CancellationToken cancel)
    {
        await using var app = await apps.Template(cancel);
        await using var crowd = new Crowd(app.Address, Walk.Counter);
        return (await Fill(crowd, app, count, cancel), await Burden.Measure(app, crowd, 1, cancel));
    }

    /// <summary>Adds users and returns the memory per user, in kilobytes.</summary>
    private static async Task<double> Fill(Crowd crowd, AppProcess app, int count, CancellationToken cancel)
    {
        await crowd.Grow(First, cancel);
        var before = await app.MeasureMemoryAfterCollection(cancel);
        await crowd.Grow(count - First, cancel);
        return (await app.MeasureMemoryAfterCollection(cancel) - before) / (count - First) / 1e3;
    }

    private static Figure Memory(string name, double kilobytes, double floorKilobytes) => new(
        name,
        $"{kilobytes:0} KB ({kilobytes / floorKilobytes:0.00} times)")
    {
        Template = $"{floorKilobytes:0} KB",
    };

    private static Figure Events(string name, int pause, Burden burden, Burden floor) => new(
        $"{name}, a click every {(pause == 1 ? "second" : $"{pause} seconds")} each",
        $"{burden.Summary}, {burden.MissesWithRun:N0} of {burden.Events.Ms.Count:N0} show a miss with its run")
    {
        Template = floor.Summary,
    };

    /// <summary>The server load caused by events from many circuits.</summary>
    /// <param name="ServerMegabytes">The server's memory under load.</param>
    /// <param name="Events">The time of each event.</param>
    /// <param name="WorkMicroseconds">The server's CPU time per event, across all cores.</param>
    /// <param name="MissesWithRun">How many of the events showed a wrong answer with its run.</param>
    private sealed record Burden(double ServerMegabytes, Timed Events, double WorkMicroseconds, int MissesWithRun)
    {
        /// <summary>The server's memory afterward, without garbage. Only the crowds measure it.</summary>
        public long CollectedBytes { get; init; }

        public double P99Ms => Events.Ms.Quantile(0.99);

        public string Summary =>
            $"p50 {Events.Ms.Quantile(0.5):0.0} ms, p99 {P99Ms:0.0} ms, {Events.Errors} errors, "
            + $"server's work {WorkMicroseconds:0} µs an event";

        public static async Task<Burden> Measure(AppProcess app, Crowd crowd, int pause, CancellationToken cancel)
        {
            var turns = Math.Max(Length / pause, MinTurns);
            var earlierMisses = crowd.MissesWithRun;
            var work = app.ProcessorTime;
            var events = await crowd.Act(pause, turns, cancel);
            work = app.ProcessorTime - work;
            return new Burden(
                app.ResidentBytes / 1e6,
                events,
                work.TotalMicroseconds / events.Ms.Count,
                crowd.MissesWithRun - earlierMisses);
        }
    }
}
