using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Learners;
using Interview.Questions;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures the first pages of a ranking of 2,000 candidates with 100 answers, and an exclusion.</summary>
internal static class IntakeLoad
{
    private const int Candidates = 2000;
    private const int Questions = 100;
    private const long HeapBytes = 1L << 30;
    private const int Pages = 8;
    private const int Rounds = 3;

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var bank = QuestionBank.Load(PublishedApps.Content);
        await using var ranking = await LargeRanking.Create(apps, bank, Candidates, cancel, Questions, HeapBytes);
        var alone = new List<double>();
        var together = new List<double>();
        for (var round = 0; round < Rounds; round++)
        {
            alone.Add(await OpenAfterRestart(ranking, pages: 1));
            together.Add(await OpenAfterRestart(ranking, Pages));
        }

        var one = alone.Quantile(0.5);
        var all = together.Quantile(0.5);
        yield return new Figure(
            $"a ranking after a restart, 1 page and {Pages} at once",
            $"p50 {one:0.0} and {all:0.0} s of CPU, {all / one:0.00} times");

        await ranking.Stop();
        yield return await Exclude(ranking.Round, bank);
    }

    /// <summary>Returns the app's CPU time, in seconds. A page that fails ends the measurement.</summary>
    private static async Task<double> OpenAfterRestart(LargeRanking ranking, int pages)
    {
        await ranking.Restart();
        var before = ranking.ProcessorTime;
        await Task.WhenAll(Enumerable.Range(0, pages).Select(_ => ranking.LoadRanking()));
        return (ranking.ProcessorTime - before).TotalSeconds;
    }

    /// <summary>It calls the services in this process, because only a dialog excludes a question.</summary>
    private static async Task<Figure> Exclude(HiringRound round, QuestionBank bank)
    {
        await round.LoadOverview();
        var cpuSeconds = new List<double>();
        var seconds = new List<double>();
        foreach (var question in bank.Questions.OfType<SingleChoiceQuestion>().Take(Rounds))
        {
            var cpuBefore = Environment.CpuUsage.TotalTime;
            var start = Stopwatch.GetTimestamp();
            await round.Exclude(question.ContentHash);
            await round.LoadOverview();
            cpuSeconds.Add((Environment.CpuUsage.TotalTime - cpuBefore).TotalSeconds);
            seconds.Add(Stopwatch.GetElapsedTime(start).TotalSeconds);
        }

        return new Figure(
            "excluding a question: its preview, saving it, and the next ranking",
            $"p50 {seconds.Quantile(0.5):0.0} s, {cpuSeconds.Quantile(0.5):0.0} s of CPU");
    }
}
