using System.Diagnostics;
using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures the latency of sequential searches in a large question bank.</summary>
internal static class SearchTime
{
    private const int Questions = 10_000;
    private const int Rounds = 20;

    // Common and rare words, typos, multiple words, filters, and words with no matches.
    private static readonly string[] Searches =
    [
        "q=quorum", "q=quroum", "q=linearisable+reads", "q=lease+clock+pause&level=3", "q=client+server+request",
        "q=idempotncy&kind=single-choice", "q=what+is+a+fencing+token", "q=replica&topic=replication&page=3",
        "q=zebra+crossing", "q=write", "q=How+would+you+keep+a+cache+consistent+with+the+database",
    ];

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        var content = ManyQuestions.Write(apps.NewPath("content"), Questions);
        await using var app = await apps.Interview(cancel, content);
        using var reader = new HttpClient { BaseAddress = app.Address };
        var watch = Stopwatch.StartNew();
        while (!(await Page(reader, Searches[0], cancel)).Contains("class=\"count\"", StringComparison.Ordinal))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(50), cancel);
        }

        yield return new Figure(
            $"first page to first search, {Questions:N0} questions", $"{watch.ElapsedMilliseconds} ms");

        var times = new List<double>();
        for (var round = 0; round <= Rounds; round++)
        {
            foreach (var search in Searches)
            {
                watch.Restart();
                await Page(reader, search, cancel);
                times.Add(watch.Elapsed.TotalMilliseconds);
            }
        }

        // The first round is a warm-up.
        var warm = times.Skip(Searches.Length).ToList();
        yield return new Figure(
            $"search in {Questions:N0} questions",
            $"median {warm.Quantile(0.5):0.0} ms, p95 {warm.Quantile(0.95):0.0} ms");
    }

    private static Task<string> Page(HttpClient reader, string search, CancellationToken cancel) =>
        reader.GetStringAsync(new Uri($"/search?{search}", UriKind.Relative), cancel);
}
