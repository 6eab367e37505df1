using System.Globalization;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Library;
using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Models;

namespace Interview.Benchmarks.Measurements;

/// <summary>Compares the CPU time to check register and string histories with Porcupine's.</summary>
/// <remarks>
/// The variable PORCUPINE names a program that calls it. Its arguments are a number of rounds and files with histories
/// as <see cref="HistoryJson"/> writes them. It prints <c>legal</c> or <c>illegal</c>, and the CPU time of one round
/// in milliseconds, without reading the files. It checks key by key, as texts if there's an append.
/// </remarks>
internal static class PorcupineComparison
{
    private const int Rounds = 5;
    private const long MaxStates = 100_000_000;

    /// <summary>Long enough for the JIT to optimize the hot paths.</summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(1);

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var porcupine = new Peer("PORCUPINE");
        var folder = Directory.CreateDirectory(apps.NewPath("histories")).FullName;
        foreach (var (histories, operations, clients, keys, hasAppends) in Rows())
        {
            var drawn = Enumerable.Range(1, histories)
                .Select(seed => DrawnHistory.Of(operations, clients, keys, (ulong)seed, hasAppends))
                .ToArray();
            var files = drawn.Select((_, i) => Path.Combine(folder, $"{i}.jsonl")).ToArray();
            foreach (var (file, history) in files.Zip(drawn))
            {
                await File.WriteAllTextAsync(file, HistoryJson.Write(history), cancel);
            }

            var theirs = await porcupine.Run([$"{Rounds}", .. files], cancel);
            var ours = Check(hasAppends ? new TextModel() : new RegisterModel(), drawn);
            var name = $"{histories} × {operations:N0} operations, {clients} clients, keys: {keys}"
                + (hasAppends ? ", with append" : "");
            yield return theirs is null
                ? new Figure($"check: {name}", $"{ours:0.0} ms; Porcupine: {porcupine.SkipReason}")
                : Of(name, ours, theirs);
        }
    }

    private static IEnumerable<(int Histories, int Operations, int Clients, int Keys, bool HasAppends)> Rows() =>
        from shape in new[] { (5, 1, false), (10, 1, false), (20, 1, false), (50, 10, false), (50, 10, true) }
        from size in new[] { (100, 100), (1, 3_000), (1, 30_000) }
        select (size.Item1, size.Item2, shape.Item1, shape.Item2, shape.Item3);

    private static Figure Of(string name, double ours, string[] theirs)
    {
        var ms = double.Parse(theirs[1], CultureInfo.InvariantCulture);
        return theirs[0] == "legal"
            ? new Figure(
                $"check: {name}",
                $"{ours:0.0} ms; Porcupine {ms:0.0} ms: {ours / ms:0%}")
            : throw new NotMeasuredException($"Porcupine calls a linearizable history {theirs[0]}.");
    }

    /// <summary>The CPU milliseconds of a round.</summary>
    private static double Check(
        ISequentialModel<string, Request, string> model, Operation<Request, string>[][] histories)
    {
        var began = Environment.CpuUsage.TotalTime;
        while (Environment.CpuUsage.TotalTime - began < WarmUp)
        {
            CheckOnce(model, histories);
        }

        GC.Collect();
        began = Environment.CpuUsage.TotalTime;
        var rounds = 0;
        while (rounds < Rounds || Environment.CpuUsage.TotalTime - began < WarmUp)
        {
            CheckOnce(model, histories);
            rounds++;
        }

        return (Environment.CpuUsage.TotalTime - began).TotalMilliseconds / rounds;
    }

    private static void CheckOnce(
        ISequentialModel<string, Request, string> model, Operation<Request, string>[][] histories)
    {
        foreach (var history in histories)
        {
            var result = Consistency.Linearizable(model, history, request => request.Key, MaxStates);
            if (result.Outcome != Outcome.Legal)
            {
                throw new NotMeasuredException($"A linearizable history is {result.Outcome}.");
            }
        }
    }
}
