using System.Diagnostics;
using System.Globalization;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Library;
using Interview.Simulation.Kernel.Search;

namespace Interview.Benchmarks.Measurements;

/// <summary>Compares the states generated per second with Stateright on the same model.</summary>
/// <remarks>
/// The STATERIGHT variable names a driver program. Its arguments are a <see cref="PeerModel"/> ID, the model's size,
/// and a thread count. It searches the whole space breadth-first with one property, and prints the distinct states, the
/// generated states, and the seconds. On one thread that's CPU time, which is insensitive to other load; on several
/// it's wall-clock time. Each side reports the median of three runs.
/// </remarks>
internal static class StaterightComparison
{
    private const int Runs = 3;

    public static async IAsyncEnumerable<Figure> Measure([EnumeratorCancellation] CancellationToken cancel)
    {
        var stateright = new Peer("STATERIGHT");
        foreach (var model in PeerModel.All)
        {
            var found = model.Search(Environment.ProcessorCount, cancel);
            var alone = 0.0;
            foreach (var threads in new[] { 1, Environment.ProcessorCount })
            {
                var (ours, theirs) = (new List<double>(), new List<double>());
                for (var run = 0; run < Runs; run++)
                {
                    ours.Add(Rate(model, threads, cancel));
                    if (await stateright.Run([model.Id, $"{model.Size}", $"{threads}"], cancel) is { } words)
                    {
                        theirs.Add(Rate(words, found));
                    }
                }

                var rate = ours.Quantile(0.5);
                var figures = $"{found.Generated:N0} states, {rate:N0} a second; Stateright: "
                    + (theirs.Count == 0 ? stateright.SkipReason : $"{theirs.Quantile(0.5):N0}");
                var theirRate = theirs.Count > 0 ? theirs.Quantile(0.5) : double.NaN;
                var times = rate / (threads > 1 ? alone : theirRate);
                var name = $"search: {model.Name}, threads: {threads}";
                alone = rate;
                yield return double.IsNaN(times)
                    ? new Figure(name, figures)
                    : new Figure(
                        name,
                        $"{figures}; {times:0.0} times {(threads > 1 ? "one thread" : "Stateright")}");
            }
        }
    }

    private static double Rate(PeerModel model, int threads, CancellationToken cancel)
    {
        GC.Collect();
        var (cpu, clock) = (Environment.CpuUsage.TotalTime, Stopwatch.GetTimestamp());
        var found = model.Search(threads, cancel);
        var time = threads == 1 ? Environment.CpuUsage.TotalTime - cpu : Stopwatch.GetElapsedTime(clock);
        return found.Generated / time.TotalSeconds;
    }

    private static double Rate(string[] theirs, SearchExtent found)
    {
        var numbers = Array.ConvertAll(theirs, word => double.Parse(word, CultureInfo.InvariantCulture));
        return numbers[0] == found.Distinct
            ? numbers[1] / numbers[2]
            : throw new NotMeasuredException($"Stateright finds {numbers[0]} states, not {found.Distinct}.");
    }
}
