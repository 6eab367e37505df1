using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Rooms;

namespace Interview.Benchmarks.Measurements;

/// <summary>
/// Measures concurrent mock interviews: the cost of each, and the delay until a partner sees an update.
/// </summary>
internal static class MockRoomLoad
{
    private const int Count = 120;
    private const int Seconds = 15;

    /// <summary>A new server spends a third of its time on optimizing its code.</summary>
    private const int WarmUpSeconds = 30;

    /// <summary>The number of warm-up rooms.</summary>
    private const int First = 20;

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        await using var app = await apps.Interview(cancel);
        var rooms = new List<MockRoom>();
        try
        {
            await Open(rooms, app, First, cancel);
            var before = await app.MeasureMemoryAfterCollection(cancel);
            await Open(rooms, app, Count, cancel);
            var each = (await app.MeasureMemoryAfterCollection(cancel) - before) / (Count - First);
            yield return new Figure("memory an open mock interview, two pages", $"{each / 1e3:0} KB");

            Func<int, Task>[] says = [.. rooms.Select<MockRoom, Func<int, Task>>(room => _ => room.Say(cancel))];
            await Pace.Every(1, says, WarmUpSeconds, cancel);
            var watch = Stopwatch.StartNew();
            var lines = await Pace.Every(1, says, Seconds, cancel);
            var rate = lines.Ms.Count / watch.Elapsed.TotalSeconds;
            yield return new Figure(
                $"{Count} mock interviews, a line a second each, until both pages show it",
                $"{rate:0} lines a second, p50 {lines.Ms.Quantile(0.5):0.0} ms, p99 {lines.Ms.Quantile(0.99):0.0} ms, "
                    + $"{lines.Errors} errors");
        }
        finally
        {
            foreach (var room in rooms)
            {
                await room.DisposeAsync();
            }
        }
    }

    private static async Task Open(List<MockRoom> rooms, AppProcess app, int count, CancellationToken cancel)
    {
        while (rooms.Count < count)
        {
            rooms.Add(await MockRoom.Open(app.Address, cancel));
        }
    }
}
