using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Judge;
using Interview.Questions;
using Interview.Questions.Kinds.Code;

namespace Interview.Benchmarks.Measurements;

/// <summary>The CPU time of a verdict: for the exercises, many threads, and code that uses up the budget.</summary>
internal static class JudgeSpeed
{
    private const string Threads = "for _ in range(3): Thread(target=work).start()\nEvent().wait()";

    private static readonly (string Name, string Lines)[] Endless =
    [
        ("a loop that counts forever", "n = 0\nwhile True: n += 1"),
        ("three threads that count forever", $"def work():\n  while True: n[0] += 1\nn = [0]\n{Threads}"),
        ("a list that grows forever", "items = None\nwhile True: items = [items]"),
        ("endless recursion", "def again(): again()\nagain()"),
        ("10,000 threads", "for _ in range(10_000): Thread(target=Event().wait).start()"),
        ("\"a\" * 10**10", "'a' * 10**10"),
    ];

    public static async IAsyncEnumerable<Figure> Measure([EnumeratorCancellation] CancellationToken cancel)
    {
        var exercises = QuestionBank.Load(PublishedApps.Content).Questions.OfType<CodeQuestion>();
        var cases = exercises.SelectMany(exercise => exercise.Solutions.Select(each => each.Code)
            .Concat(exercise.Mistakes.Select(each => each.Code)).Select(code => (exercise, code))).ToList();
        foreach (var round in new[] { "in a new process", "again" })
        {
            var runs = cases.ConvertAll(each => (each.exercise.Name, Run: Timed(() => each.exercise.Judge(each.code))));
            var (median, slowest) = (runs.Select(each => each.Run.Ms).Quantile(0.5), runs.MaxBy(each => each.Run.Ms));
            yield return new Figure(
                $"{cases.Count} solutions and mistakes, {round}",
                $"median {median:0} ms, slowest {slowest.Run.Ms:0} ms ({slowest.Name}), "
                    + $"up to {runs.Max(each => each.Run.Judgment.States):N0} states");
            var queue = runs.First(each => each.Name == "blocking-queue").Run;
            yield return new($"the blocking queue, {round}", $"{queue.Ms:0} ms, {queue.Judgment.States:N0} states");
        }

        yield return Memory("peak memory of the process");
        foreach (var figure in MeasureManyThreads(cancel))
        {
            yield return figure;
        }

        yield return Memory("peak memory after many threads");
        foreach (var (name, lines) in Endless)
        {
            var file = "def check():\n" + string.Concat(lines.Split('\n').Select(line => $"  {line}\n"));
            var (judgment, ms) = Timed(() => CodeJudge.JudgeFile(file, cancel));
            yield return new Figure(name, $"{judgment.Verdict.Word()} after {ms:0} ms");
        }

        yield return Memory("peak memory after those");
        await Task.CompletedTask;
    }

    private static IEnumerable<Figure> MeasureManyThreads(CancellationToken cancel)
    {
        var path = Path.Combine(PublishedApps.Content, "..", "tests", "Interview.Judge.Tests", "ManyThreads.md");
        var check = "";
        foreach (var section in File.ReadAllText(path).Split("\n## ").Skip(1))
        {
            var parts = section.Split(["```python", "```"], StringSplitOptions.TrimEntries);
            var title = parts[0];
            var code = parts[1];
            if (title.StartsWith("Check", StringComparison.Ordinal))
            {
                check = code;
                continue;
            }

            var (judgment, ms) = Timed(() => CodeJudge.Judge(code, new(check), cancel));
            yield return judgment.Verdict == Verdict.Holds
                ? new Figure(title, $"{ms:0} ms, {judgment.States:N0} states")
                : throw new InvalidOperationException($"{title}: {judgment.Message}");
        }
    }

    private static (Judgment Judgment, double Ms) Timed(Func<Judgment> judge)
    {
        var start = Environment.CpuUsage.TotalTime;
        return (judge(), (Environment.CpuUsage.TotalTime - start).TotalMilliseconds);
    }

    private static Figure Memory(string name)
    {
        using var process = Process.GetCurrentProcess();
        var megabytes = process.PeakWorkingSet64 / 1e6;
        return new(name, $"{megabytes:0} MB");
    }
}
