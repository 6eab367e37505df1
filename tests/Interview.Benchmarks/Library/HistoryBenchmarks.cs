using BenchmarkDotNet.Attributes;
using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;

namespace Interview.Benchmarks.Library;

/// <summary>Benchmarks the history checker. Each benchmark returns its operation count.</summary>
public class HistoryBenchmarks
{
    private static readonly Operation<Request, string>[] History =
        DrawnHistory.Of(operations: 3_000, clients: 10, keys: 30, seed: 1);

    [Benchmark(Description = "linearizability: 3,000 operations on 30 keys by 10 clients")]
    [Work("operations")]
    public long KeyValue()
    {
        var result = Consistency.Linearizable(new RegisterModel(), History, request => request.Key);
        return result.Outcome == Outcome.Legal
            ? History.Length
            : throw new NotMeasuredException($"The history is {result.Outcome}.");
    }
}
