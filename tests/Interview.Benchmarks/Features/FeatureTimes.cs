using System.Diagnostics;

namespace Interview.Benchmarks.Features;

/// <summary>The times of a group of features on one size of input.</summary>
internal sealed class FeatureTimes
{
    private const int Repeats = 3;

    public List<FeatureTime> All { get; } = [];

    /// <summary>Times the first call, which fills the caches, and then the median of a few more.</summary>
    public async Task Add(string name, Func<Task> call)
    {
        var first = await Time(call);
        var later = new List<double>();
        for (var repeat = 0; repeat < Repeats; repeat++)
        {
            later.Add(await Time(call));
        }

        All.Add(new FeatureTime(name, first, later.Quantile(0.5)));
    }

    /// <summary>Times a command, or a change that can't be repeated.</summary>
    public async Task AddOnce(string name, Func<Task> call) =>
        All.Add(new FeatureTime(name, await Time(call), LaterMs: null));

    private static async Task<double> Time(Func<Task> call)
    {
        var start = Stopwatch.GetTimestamp();
        await call();
        return Stopwatch.GetElapsedTime(start).TotalMilliseconds;
    }
}

internal sealed record FeatureTime(string Name, double FirstMs, double? LaterMs)
{
    public override string ToString() => LaterMs is { } later ? $"{later:N0} ms ({FirstMs:N0})" : $"{FirstMs:N0} ms";
}
