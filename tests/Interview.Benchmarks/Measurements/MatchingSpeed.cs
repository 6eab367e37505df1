using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Questions;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures the interviewer's time to match a question, and its memory use for all mocks.</summary>
internal static class MatchingSpeed
{
    private const int QuestionsEach = 100;

    public static async IAsyncEnumerable<Figure> Measure([EnumeratorCancellation] CancellationToken cancel)
    {
        var bank = QuestionBank.Load(PublishedApps.Content);
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var learning = bank.Mocks.Select(mock => Timed(() => bank.Scripts.GetScript(mock).Learn())).ToList();
        var megabytes = (GC.GetTotalMemory(forceFullCollection: true) - before) / 1e6;
        yield return new Figure(
            $"memory for {bank.Mocks.Length} mocks", $"{megabytes:0.0} MB");
        yield return new Figure(
            "learning a mock, once for each process",
            $"median {learning.Quantile(0.5):0} ms, slowest {learning.Max():0} ms");

        var times = new List<double>();
        foreach (var mock in bank.Mocks)
        {
            var file = Path.Combine(PublishedApps.Content, "interviewer", "questions", $"{mock.Slug}.tsv");
            var rows = (await File.ReadAllLinesAsync(file, cancel))[2..];
            times.AddRange(rows.Chunk(Math.Max(1, rows.Length / QuestionsEach))
                .Select(some => Timed(() => bank.Scripts.GetScript(mock).Understand(some[0].Split('\t')[1]))));
        }

        yield return new Figure(
            $"an answer, of {times.Count:N0}",
            $"median {times.Quantile(0.5):0.0} ms, p99 {times.Quantile(0.99):0.0} ms, slowest {times.Max():0.0} ms");
    }

    private static double Timed(Action work)
    {
        var start = Stopwatch.GetTimestamp();
        work();
        return Stopwatch.GetElapsedTime(start).TotalMilliseconds;
    }
}
