using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Learners;
using Interview.Questions;

namespace Interview.Benchmarks.Measurements;

/// <summary>Compares a page of the candidates table and of the results API for 1,000 and 10,000 candidates.</summary>
internal static class RankingSpeed
{
    private const int Warmups = 5;
    private const int Rounds = 15;

    private static readonly (string Name, Func<LargeRanking, Task> Load)[] Requests =
    [
        ("the ranking", app => app.LoadRanking()),
        ("the results API", app => app.LoadResults()),
        ("all candidates", app => app.LoadCandidates()),
    ];

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var bank = QuestionBank.Load(PublishedApps.Content);
        await using var small = await LargeRanking.Create(apps, bank, 1000, cancel);
        await using var large = await LargeRanking.Create(apps, bank, 10_000, cancel);
        await small.Restart();
        await large.Restart();
        foreach (var (name, load) in Requests)
        {
            yield return await Compare($"a page of {name}", small, large, app => Time(app, load));
        }

        foreach (var (name, load) in Requests)
        {
            yield return await Compare($"{name} after one more result", small, large, async app =>
            {
                await app.AddResult();
                return await Time(app, load);
            });
        }
    }

    /// <summary>Alternates between the two sizes, so that other load on the machine affects both alike.</summary>
    private static async Task<Figure> Compare(
        string name, LargeRanking small, LargeRanking large, Func<LargeRanking, Task<double>> measure)
    {
        var smallTimes = new List<double>();
        var largeTimes = new List<double>();
        for (var round = 0; round < Warmups + Rounds; round++)
        {
            smallTimes.Add(await measure(small));
            largeTimes.Add(await measure(large));
        }

        var smallMs = smallTimes.Skip(Warmups).Quantile(0.5);
        var largeMs = largeTimes.Skip(Warmups).Quantile(0.5);
        return new Figure(
            $"{name}, with 1,000 and 10,000 candidates",
            $"p50 {smallMs:0} and {largeMs:0} ms, {largeMs / smallMs:0.0} times");
    }

    private static async Task<double> Time(LargeRanking app, Func<LargeRanking, Task> load)
    {
        var start = Stopwatch.GetTimestamp();
        await load(app);
        return Stopwatch.GetElapsedTime(start).TotalMilliseconds;
    }
}
