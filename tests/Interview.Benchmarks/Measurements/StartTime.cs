using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;

namespace Interview.Benchmarks.Measurements;

/// <summary>From the start of the process to the first page. Only the first start creates the database.</summary>
internal static class StartTime
{
    private const int Starts = 5;

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var database = apps.NewDatabase();
        var floor = await Median(() => apps.Template(cancel));
        var own = await Median(() => apps.Interview(cancel, database: database));
        yield return new Figure("start to first page", $"{own:0} ms", Goal.AtMost(own, 1500, "ms"))
        {
            Template = $"{floor:0} ms",
        };
    }

    private static async Task<double> Median(Func<Task<AppProcess>> start)
    {
        var times = new List<double>();
        for (var i = 0; i < Starts; i++)
        {
            await using var app = await start();
            times.Add(app.StartTime.TotalMilliseconds);
        }

        return times.At(0.5);
    }
}
